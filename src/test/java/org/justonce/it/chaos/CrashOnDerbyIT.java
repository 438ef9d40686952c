package org.justonce.it.chaos;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** The crash with everything embedded: database and broker die with the server. */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("proof")
@Tag("not-per-server")
class CrashOnDerbyIT extends CrashContract {

  CrashOnDerbyIT(TestBed bed) {
    super(bed, Site.onDerby(bed.start(ServerSetup.derby("crash-derby", bed.testArchive()))));
  }
}
