package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Runs the refund tests on one node with the embedded database and broker. */
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("Derby")
@Tag("proof")
class RefundsOnDerbyIT extends RefundsContract {

  RefundsOnDerbyIT(TestBed bed) {
    super(bed, bed.onDerby());
  }
}
