package org.justonce.it.console;

import org.justonce.it.rig.TestBed;

class ConsoleAnswersOnPostgresIT extends ConsoleAnswersContract {

  ConsoleAnswersOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
