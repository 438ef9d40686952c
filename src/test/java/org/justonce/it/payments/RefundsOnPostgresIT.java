package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Two nodes on one PostgreSQL. */
@ExtendWith(TestBedExtension.class)
@Tag("landing")
class RefundsOnPostgresIT extends RefundsContract {

  RefundsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres(), bed.secondNode());
  }
}
