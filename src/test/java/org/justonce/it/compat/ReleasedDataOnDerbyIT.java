package org.justonce.it.compat;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestBed;

/** Runs the upgrade tests on schema 15 data in embedded Derby. */
@Tag("not-per-server")
@OwnServers
@Tag("landing")
class ReleasedDataOnDerbyIT extends ReleasedDataContract {

  ReleasedDataOnDerbyIT(TestBed bed) {
    super(bed, ReleasedData.onDerby("schema-15"), "released-derby");
  }
}
