package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** One node with everything embedded. */
@OnLibertyOnly("Derby")
@Tag("proof")
class PaymentRequestsOnDerbyIT extends PaymentRequestsContract {

  PaymentRequestsOnDerbyIT(TestBed bed) {
    super(bed, bed.onDerby());
  }
}
