package org.justonce.idempotency.claim;

import org.justonce.container.NodeSingleton;

/**
 * Says whether the persistence unit lists the entity {@code IdempotencyRecord}, and uses
 * EclipseLink, whose {@code SQL()} function the store's JPQL needs. The store then uses the entity.
 * Otherwise it uses JDBC, with the same result, so a host need not change its {@code
 * persistence.xml}.
 *
 * <p>The default suits every host. A host that lists the entity can have its records persisted
 * through JPA by replacing this bean with an {@code @Alternative}.
 */
@NodeSingleton
public class RecordMapping {

  public boolean isAvailable() {
    return false;
  }
}
