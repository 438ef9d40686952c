package org.justonce.it.messaging;

import org.justonce.it.rig.TestBed;

/** Runs the outbound webhook tests on PostgreSQL. */
class EndpointsOnPostgresIT extends EndpointsContract {

  EndpointsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
