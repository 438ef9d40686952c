package org.justonce.it.messaging;

import org.justonce.it.rig.TestBed;

/** Runs the outbound webhook tests on PostgreSQL. */
class OutboundWebhooksOnPostgresIT extends OutboundWebhooksContract {

  OutboundWebhooksOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
