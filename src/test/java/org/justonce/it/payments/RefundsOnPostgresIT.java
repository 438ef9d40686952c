package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Runs the refund tests on two nodes that share a PostgreSQL database. */
@Tag("landing")
class RefundsOnPostgresIT extends RefundsContract {

  RefundsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres(), bed.secondNode());
  }
}
