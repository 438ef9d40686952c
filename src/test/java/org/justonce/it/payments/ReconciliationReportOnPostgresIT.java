package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** Runs the tests of the reconciliation report on PostgreSQL. */
class ReconciliationReportOnPostgresIT extends ReconciliationReportContract {

  ReconciliationReportOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
