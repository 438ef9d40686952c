package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** Runs the tests of reported refunds and disputes with the embedded database and broker. */
@OnLibertyOnly("Derby")
@Tag("landing")
class PaymentReversalOnDerbyIT extends PaymentReversalContract {

  PaymentReversalOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
