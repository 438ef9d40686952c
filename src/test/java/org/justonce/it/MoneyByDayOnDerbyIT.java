package org.justonce.it;

import org.junit.jupiter.api.extension.ExtendWith;

/** One node with everything embedded. */
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("Derby")
class MoneyByDayOnDerbyIT extends MoneyByDayContract {

  MoneyByDayOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
