package org.justonce.gateway;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.justonce.idempotency.IdempotencyStore;
import org.justonce.idempotency.TestedStores;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.TestDatabase;

/** The contract on a database, with transactions that the test ends as the server would. */
@OnEachDatabase
class DatabaseStoreTest extends GatewayStoreContract {

  private TestDatabase database;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
  }

  @Override
  GatewayStore open(Duration tombstones) {
    return new DatabaseStore(
        new DatabaseStore.Transactions() {
          @Override
          public <T> T run(Function<IdempotencyStore, T> step, Predicate<T> isKept) {
            return database.rollBack(
                entityManager -> {
                  T result = step.apply(TestedStores.on(entityManager, tombstones));
                  if (isKept.test(result)) {
                    entityManager.getTransaction().commit();
                  }
                  return result;
                });
          }
        });
  }
}
