package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests the upgrade from a Derby snapshot of the release with schema version 39. */
@Tag("landing")
@OwnServers
@OnLibertyOnly("the embedded broker's folder")
class Schema39OnDerbyIT extends Schema39Contract {

  Schema39OnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-39"), "schema-39-derby");
  }
}
