package org.justonce.it;

class ConsoleAnswersOnPostgresIT extends ConsoleAnswersContract {

  ConsoleAnswersOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
