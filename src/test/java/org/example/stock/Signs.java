package org.example.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** Reads and saves signs, with and without a transaction. */
@ApplicationScoped
public class Signs {

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  public Sign find(String shelf) {
    return entityManager.find(Sign.class, shelf);
  }

  public void merge(Sign sign) {
    entityManager.merge(sign);
  }

  @Transactional
  public Sign findInATransaction(String shelf) {
    return find(shelf);
  }

  @Transactional
  public void mergeInATransaction(Sign sign) {
    merge(sign);
  }
}
