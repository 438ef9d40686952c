package org.justonce.it.servers;

import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** The proofs on PostgreSQL, as production runs it. */
@ExtendWith(TestBedExtension.class)
class ProofsOnPostgresIT extends ProofsOnPostgres {

  ProofsOnPostgresIT(TestBed bed) {
    super(bed, bed.onPostgres());
  }
}
