package org.justonce.it.messaging;

import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

@ExtendWith(TestBedExtension.class)
class EndpointsOnPostgresIT extends EndpointsContract {

  EndpointsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
