package org.justonce.sql;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Produces the entity manager for the idempotency and messaging tables. */
@Dependent
class EntityManagerProducer {

  /** An application with several persistence units binds this name to one of them in web.xml. */
  @PersistenceContext(name = "justonce/EntityManager")
  private EntityManager entityManager;

  /** Returns null if Open Liberty has found no persistence unit. */
  @Produces
  @LayersUnit
  EntityManager entityManager() {
    return entityManager;
  }
}
