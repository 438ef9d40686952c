package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

@OnLibertyOnly("Derby")
@Tag("proof")
class ConsoleSupportOnDerbyIT extends ConsoleSupportContract {

  ConsoleSupportOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
