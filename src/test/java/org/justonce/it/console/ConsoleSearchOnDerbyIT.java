package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** Tests the admin console's search, filters and exports, on Derby. */
@OnLibertyOnly("Derby")
@Tag("proof")
class ConsoleSearchOnDerbyIT extends ConsoleSearchContract {

  ConsoleSearchOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
