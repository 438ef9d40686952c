package org.justonce.platform;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Produces the libraries' entity manager. With several persistence units, web.xml names one. */
@Dependent
class EntityManagerProducer {

  @PersistenceContext(name = "justonce/EntityManager")
  private EntityManager entityManager;

  /** Returns null if Open Liberty has found no persistence unit. */
  @Produces
  @LayersUnit
  EntityManager entityManager() {
    return entityManager;
  }
}
