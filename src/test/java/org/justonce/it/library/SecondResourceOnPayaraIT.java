package org.justonce.it.library;

import java.io.IOException;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

class SecondResourceOnPayaraIT extends SecondResourceContract {

  SecondResourceOnPayaraIT(TestBed bed) throws IOException {
    super(bed, ServerKind.PAYARA);
    launch(bed, ServerKind.PAYARA);
  }
}
