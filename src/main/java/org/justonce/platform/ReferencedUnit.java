package org.justonce.platform;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The only persistence unit in sight, or the one that {@code web.xml} gives this reference. */
@Dependent
class ReferencedUnit {

  @PersistenceContext(name = "justonce/EntityManager")
  private EntityManager entityManager;

  /** Null on an Open Liberty that has found none. */
  @Produces
  @LayersUnit
  EntityManager entityManager() {
    return entityManager;
  }
}
