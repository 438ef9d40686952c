package org.justonce.provider.reconcile;

import javax.sql.DataSource;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnEachDatabase;

/** The base of tests that run the real services against simulated providers, on each database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
abstract class ShopFixture {

  TestedShop shop;

  @OnEachDatabase.BeforeDatabase
  void createShop(@Migrated DataSource database) {
    shop = new TestedShop(database);
  }

  @OnEachDatabase.AfterDatabase
  void closeShop() {
    shop.close();
  }
}
