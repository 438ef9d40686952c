package org.justonce.it.operations;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Runs the tenant isolation tests on Derby. */
@Tag("landing")
class TenantsOnDerbyIT extends TenantsContract {
  TenantsOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
