package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** One node on PostgreSQL. */
class PaymentReversalOnPostgresIT extends PaymentReversalContract {

  PaymentReversalOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
