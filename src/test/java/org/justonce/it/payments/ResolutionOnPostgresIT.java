package org.justonce.it.payments;

import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** One node of two. */
@ExtendWith(TestBedExtension.class)
class ResolutionOnPostgresIT extends ResolutionContract {

  ResolutionOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
