package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Tests the upgrade from a Derby snapshot of the release with schema version 15. */
@Tag("not-per-server")
@OwnServers
@Tag("landing")
class ReleasedDataOnDerbyIT extends ReleasedDataContract {

  ReleasedDataOnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-15"), "released-derby");
  }
}
