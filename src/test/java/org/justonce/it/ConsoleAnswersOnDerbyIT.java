package org.justonce.it;

@OnLibertyOnly("Derby")
class ConsoleAnswersOnDerbyIT extends ConsoleAnswersContract {

  ConsoleAnswersOnDerbyIT(TestBed bed) {
    super(bed.onDerby());
  }
}
