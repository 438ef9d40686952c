package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** Runs the tests of reported refunds and disputes on PostgreSQL. */
class PaymentReversalOnPostgresIT extends PaymentReversalContract {

  PaymentReversalOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
