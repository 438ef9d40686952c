package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** One node with everything embedded. */
@OnLibertyOnly("Derby")
@Tag("proof")
class ResolutionOnDerbyIT extends ResolutionContract {

  ResolutionOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
