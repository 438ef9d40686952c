package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** One node of two. */
class ResolutionOnPostgresIT extends ResolutionContract {

  ResolutionOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
