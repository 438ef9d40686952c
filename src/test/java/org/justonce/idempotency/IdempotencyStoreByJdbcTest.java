package org.justonce.idempotency;

import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.justonce.platform.OnEachDatabase;

/** The store's contract when it bypasses the entity's mapping, as in another application. */
@OnEachDatabase
class IdempotencyStoreByJdbcTest extends IdempotencyStoreTest {

  @Override
  IdempotencyStore storeUnderTest(EntityManager entityManager) {
    return new JpaIdempotencyStore(entityManager, false, Optional.empty());
  }
}
