package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Runs the outbound webhook tests on Derby. */
@Tag("proof")
class EndpointsOnDerbyIT extends EndpointsContract {

  EndpointsOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
