package org.justonce.gateway;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.idempotency.claim.TestStoreFactory;

/** Runs the gateway's idempotency store tests on a database, with local transactions, not JTA. */
@OnEachDatabase
@Tag("landing")
class DatabaseStoreTest extends GatewayStoreContract {

  private TestDatabase database;

  @BeforeEach
  void setUp(TestDatabase testDatabase) {
    database = testDatabase;
  }

  @Override
  GatewayStore open(Duration tombstoneLifetime) {
    return new DatabaseStore(
        new DatabaseStore.Transactions() {
          @Override
          public <T> T run(Function<IdempotencyStore, T> step, Predicate<T> shouldCommit) {
            return database.rollBack(
                entityManager -> {
                  T result = step.apply(TestStoreFactory.on(entityManager, tombstoneLifetime));
                  if (shouldCommit.test(result)) {
                    entityManager.getTransaction().commit();
                  }
                  return result;
                });
          }
        },
        Optional.of(tombstoneLifetime));
  }
}
