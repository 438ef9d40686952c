package org.justonce.it.library;

import java.io.IOException;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

class SecondResourceOnWildFlyIT extends SecondResourceContract {

  SecondResourceOnWildFlyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.WILDFLY);
    launch(bed, ServerKind.WILDFLY);
  }
}
