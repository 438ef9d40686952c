package org.justonce.it.servers;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Tests the shipped WAR on WildFly. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class WildFlyIT extends OtherServerContract {
  WildFlyIT(TestBed bed) {
    super(bed, ServerKind.WILDFLY);
  }

  /** HTTP and management. */
  @Override
  int portCount() {
    return 2;
  }
}
