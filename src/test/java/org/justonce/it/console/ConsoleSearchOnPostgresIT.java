package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

@Tag("proof")
class ConsoleSearchOnPostgresIT extends ConsoleSearchContract {

  ConsoleSearchOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
