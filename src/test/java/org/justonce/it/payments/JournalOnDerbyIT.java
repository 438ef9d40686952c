package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** Runs the tests of the journal's API with the embedded database and broker. */
@OnLibertyOnly("Derby")
@Tag("proof")
class JournalOnDerbyIT extends JournalContract {

  JournalOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
