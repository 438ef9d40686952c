package org.justonce.it.chaos;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** The crash with everything embedded: database and broker die with the server. */
@OwnServers
@Order(RunOrder.LONG)
@ExtendWith(TestBedExtension.class)
@Tag("proof")
@Tag("not-per-server")
class CrashOnDerbyIT extends CrashContract {

  CrashOnDerbyIT(TestBed bed) {
    super(bed, Site.onDerby(bed.start(ServerSetup.derby("crash-derby", bed.testArchive()))));
  }
}
