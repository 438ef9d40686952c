package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests the upgrade from a Derby snapshot of the release with schema version 30. */
@Tag("proof")
@OwnServers
@OnLibertyOnly("the embedded broker's folder")
class Schema30OnDerbyIT extends Schema30Contract {

  Schema30OnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-30"), "schema-30-derby");
  }
}
