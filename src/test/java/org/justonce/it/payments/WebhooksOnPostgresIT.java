package org.justonce.it.payments;

import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** On PostgreSQL. */
@ExtendWith(TestBedExtension.class)
class WebhooksOnPostgresIT extends WebhooksContract {

  WebhooksOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres());
  }
}
