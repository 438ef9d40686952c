package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Two nodes on one PostgreSQL. */
@Tag("landing")
class RefundsOnPostgresIT extends RefundsContract {

  RefundsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres(), bed.secondNode());
  }
}
