package org.justonce.it.console;

import org.justonce.it.rig.TestBed;

class ConsoleSearchOnPostgresIT extends ConsoleSearchContract {

  ConsoleSearchOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
