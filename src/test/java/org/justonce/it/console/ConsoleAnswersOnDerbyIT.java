package org.justonce.it.console;

import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

@OnLibertyOnly("Derby")
class ConsoleAnswersOnDerbyIT extends ConsoleAnswersContract {

  ConsoleAnswersOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
