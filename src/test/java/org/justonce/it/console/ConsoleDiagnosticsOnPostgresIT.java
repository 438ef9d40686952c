package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Tests how the admin console explains problems, on PostgreSQL. */
@Tag("proof")
class ConsoleDiagnosticsOnPostgresIT extends ConsoleDiagnosticsContract {

  ConsoleDiagnosticsOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
