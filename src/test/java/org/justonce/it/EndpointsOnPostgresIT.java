package org.justonce.it;

import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestBedExtension.class)
class EndpointsOnPostgresIT extends EndpointsContract {

  EndpointsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
