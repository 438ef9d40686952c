package org.justonce.idempotency.claim;

import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.Optional;

/** Creates the package-private idempotency store for the tests of other packages. */
public final class TestStoreFactory {

  private TestStoreFactory() {}

  public static IdempotencyStore on(EntityManager entityManager, Duration tombstoneLifetime) {
    return new JpaIdempotencyStore(entityManager, true, Optional.of(tombstoneLifetime));
  }
}
