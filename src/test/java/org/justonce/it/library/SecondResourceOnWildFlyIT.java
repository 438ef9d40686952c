package org.justonce.it.library;

import java.io.IOException;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Tests transactions that span the database and JMS on WildFly. */
class SecondResourceOnWildFlyIT extends SecondResourceContract {

  SecondResourceOnWildFlyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.WILDFLY);
    launch(bed, ServerKind.WILDFLY);
  }
}
