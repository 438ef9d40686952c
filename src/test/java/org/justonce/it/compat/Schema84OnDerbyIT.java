package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Tests the upgrade from a Derby snapshot of the release with schema version 84. */
@Tag("proof")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema84OnDerbyIT extends Schema84Contract {

  Schema84OnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-84"), "schema-84-derby");
  }
}
