package org.justonce.idempotency.claim;

import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.justonce.fixture.OnEachDatabase;

/** Runs the store's tests over JDBC, as used when a persistence unit lacks the record entity. */
@OnEachDatabase
class IdempotencyStoreByJdbcTest extends IdempotencyStoreTest {

  @Override
  IdempotencyStore storeUnderTest(EntityManager entityManager) {
    return new JpaIdempotencyStore(entityManager, false, Optional.empty());
  }
}
