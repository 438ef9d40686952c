package org.justonce.it;

@OnLibertyOnly("Derby")
class ConsoleSearchOnDerbyIT extends ConsoleSearchContract {

  ConsoleSearchOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
