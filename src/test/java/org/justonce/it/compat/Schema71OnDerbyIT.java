package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the upgrade from a Derby snapshot of the release with schema version 71. */
@Tag("proof")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema71OnDerbyIT extends Schema71Contract {

  Schema71OnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-71"), "schema-71-derby");
  }
}
