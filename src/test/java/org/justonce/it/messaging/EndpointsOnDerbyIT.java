package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

@Tag("proof")
class EndpointsOnDerbyIT extends EndpointsContract {

  EndpointsOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
