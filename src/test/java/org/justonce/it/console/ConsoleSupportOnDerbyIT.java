package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** Tests the admin console as a support agent uses it, on Derby. */
@OnLibertyOnly("Derby")
@Tag("proof")
class ConsoleSupportOnDerbyIT extends ConsoleSupportContract {

  ConsoleSupportOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
