package org.justonce.it;

import org.junit.jupiter.api.extension.ExtendWith;

/** With everything embedded. */
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("Derby")
class RefundsOnDerbyIT extends RefundsContract {

  RefundsOnDerbyIT(TestBed bed) {
    super(bed, bed.onDerby());
  }
}
