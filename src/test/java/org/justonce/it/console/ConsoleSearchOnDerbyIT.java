package org.justonce.it.console;

import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

@OnLibertyOnly("Derby")
class ConsoleSearchOnDerbyIT extends ConsoleSearchContract {

  ConsoleSearchOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
