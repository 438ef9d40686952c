package org.justonce.it.servers;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Tests the shipped WAR on Payara. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class PayaraIT extends OtherServerContract {
  PayaraIT(TestBed bed) {
    super(bed, ServerKind.PAYARA);
  }

  @Override
  int portCount() {
    return 1;
  }
}
