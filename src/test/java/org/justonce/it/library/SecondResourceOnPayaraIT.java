package org.justonce.it.library;

import java.io.IOException;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Tests transactions that span the database and JMS on Payara. */
class SecondResourceOnPayaraIT extends SecondResourceContract {

  SecondResourceOnPayaraIT(TestBed bed) throws IOException {
    super(bed, ServerKind.PAYARA);
    launch(bed, ServerKind.PAYARA);
  }
}
