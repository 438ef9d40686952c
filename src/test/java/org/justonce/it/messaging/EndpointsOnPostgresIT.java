package org.justonce.it.messaging;

import org.justonce.it.rig.TestBed;

class EndpointsOnPostgresIT extends EndpointsContract {

  EndpointsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
