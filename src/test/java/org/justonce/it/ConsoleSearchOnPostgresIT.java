package org.justonce.it;

class ConsoleSearchOnPostgresIT extends ConsoleSearchContract {

  ConsoleSearchOnPostgresIT(TestBed bed) {
    super(bed.onPostgres());
  }
}
