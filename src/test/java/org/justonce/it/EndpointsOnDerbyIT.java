package org.justonce.it;

import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestBedExtension.class)
class EndpointsOnDerbyIT extends EndpointsContract {

  EndpointsOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
