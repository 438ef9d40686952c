package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Runs the outbound webhook tests on Derby. */
@Tag("proof")
class OutboundWebhooksOnDerbyIT extends OutboundWebhooksContract {

  OutboundWebhooksOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
