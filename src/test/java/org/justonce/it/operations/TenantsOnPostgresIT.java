package org.justonce.it.operations;

import org.justonce.it.rig.TestBed;

/** Runs the tenant isolation tests on PostgreSQL. */
class TenantsOnPostgresIT extends TenantsContract {
  TenantsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
