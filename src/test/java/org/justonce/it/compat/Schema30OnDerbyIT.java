package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

@Tag("proof")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("the embedded broker's folder")
class Schema30OnDerbyIT extends Schema30Contract {

  Schema30OnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-30"), "schema-30-derby");
  }
}
