package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Tests the admin console's search, filters and exports, on PostgreSQL. */
@Tag("proof")
class ConsoleSearchOnPostgresIT extends ConsoleSearchContract {

  ConsoleSearchOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
