package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** Tests how the admin console explains problems, on Derby. */
@OnLibertyOnly("Derby")
@Tag("proof")
class ConsoleDiagnosticsOnDerbyIT extends ConsoleDiagnosticsContract {

  ConsoleDiagnosticsOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
