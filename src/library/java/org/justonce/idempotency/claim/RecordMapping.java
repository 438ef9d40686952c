package org.justonce.idempotency.claim;

import org.justonce.container.NodeSingleton;

/**
 * Says whether the persistence unit maps {@code IdempotencyRecord} on EclipseLink, so that the
 * store can use JPQL. An application need not list the entity, so the store uses JDBC unless the
 * application supplies an alternative.
 */
@NodeSingleton
public class RecordMapping {

  public boolean isAvailable() {
    return false;
  }
}
