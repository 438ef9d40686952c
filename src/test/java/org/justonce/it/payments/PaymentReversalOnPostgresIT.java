package org.justonce.it.payments;

import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** One node on PostgreSQL. */
@ExtendWith(TestBedExtension.class)
class PaymentReversalOnPostgresIT extends PaymentReversalContract {

  PaymentReversalOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
