package org.justonce.it.payments;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Runs the tests of the reconciliation report with the embedded database and broker. */
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("Derby")
@Tag("proof")
class MoneyByDayOnDerbyIT extends MoneyByDayContract {

  MoneyByDayOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
