package org.justonce.it.operations;

import org.justonce.it.rig.TestBed;

class TenantsOnPostgresIT extends TenantsContract {
  TenantsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
