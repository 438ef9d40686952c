package org.justonce.it.payments;

import org.justonce.it.rig.TestBed;

/** On PostgreSQL. */
class WebhooksOnPostgresIT extends WebhooksContract {

  WebhooksOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres());
  }
}
