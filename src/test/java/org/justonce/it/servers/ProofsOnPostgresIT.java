package org.justonce.it.servers;

import org.justonce.it.rig.TestBed;

/** Runs the exactly-once tests on the shared server with PostgreSQL, the production database. */
class ProofsOnPostgresIT extends ProofsOnPostgres {

  ProofsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres());
  }
}
