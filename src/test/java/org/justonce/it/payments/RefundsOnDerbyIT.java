package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** Runs the refund tests on one node with the embedded database and broker. */
@OnLibertyOnly("Derby")
@Tag("proof")
class RefundsOnDerbyIT extends RefundsContract {

  RefundsOnDerbyIT(TestBed bed) {
    super(bed, bed.onDerby());
  }
}
