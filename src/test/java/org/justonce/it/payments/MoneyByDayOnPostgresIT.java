package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** One node on PostgreSQL. */
class MoneyByDayOnPostgresIT extends MoneyByDayContract {

  MoneyByDayOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
