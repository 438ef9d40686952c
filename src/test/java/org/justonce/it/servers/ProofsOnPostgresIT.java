package org.justonce.it.servers;

import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Runs the exactly-once tests on the shared server with PostgreSQL, the production database. */
@ExtendWith(TestBedExtension.class)
class ProofsOnPostgresIT extends ProofsOnPostgres {

  ProofsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres());
  }
}
