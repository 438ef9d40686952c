package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** Runs the tests of the journal's API on PostgreSQL. */
class JournalOnPostgresIT extends JournalContract {

  JournalOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
