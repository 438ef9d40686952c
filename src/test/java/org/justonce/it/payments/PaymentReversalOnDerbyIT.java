package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Runs the tests of reported refunds and disputes with the embedded database and broker. */
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("Derby")
@Tag("landing")
class PaymentReversalOnDerbyIT extends PaymentReversalContract {

  PaymentReversalOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
