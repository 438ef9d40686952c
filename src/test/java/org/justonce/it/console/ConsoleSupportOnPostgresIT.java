package org.justonce.it.console;

import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.TestBed;

/** Tests the admin console as a support agent uses it, on PostgreSQL. */
@Tag("proof")
class ConsoleSupportOnPostgresIT extends ConsoleSupportContract {

  ConsoleSupportOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
