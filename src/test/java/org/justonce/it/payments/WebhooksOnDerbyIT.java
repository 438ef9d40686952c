package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** With everything embedded. */
@OnLibertyOnly("Derby")
@Tag("landing")
class WebhooksOnDerbyIT extends WebhooksContract {

  WebhooksOnDerbyIT(TestBed bed) {
    super(bed, bed.onDerby());
  }
}
