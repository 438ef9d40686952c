package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** Two nodes on one PostgreSQL. */
class PaymentRequestsOnPostgresIT extends PaymentRequestsContract {

  PaymentRequestsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres(), bed.secondNode());
  }
}
