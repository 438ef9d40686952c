package org.justonce.it.messaging;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

@ExtendWith(TestBedExtension.class)
@Tag("proof")
class EndpointsOnDerbyIT extends EndpointsContract {

  EndpointsOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
