package org.justonce.idempotency;

import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.Optional;

/** Opens the store of records to the tests of other packages. */
public final class TestedStores {

  private TestedStores() {}

  /** On the entity manager, with tombstones of this lifetime. */
  public static IdempotencyStore on(EntityManager entityManager, Duration tombstones) {
    return new JpaIdempotencyStore(entityManager, true, Optional.of(tombstones));
  }
}
