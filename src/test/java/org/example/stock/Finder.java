package org.example.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Reads items without a transaction. */
@ApplicationScoped
public class Finder {

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  public Item find(long id) {
    return entityManager.find(Item.class, id);
  }

  public long count(String shelf) {
    return entityManager
        .createQuery(
            "SELECT COUNT(i) FROM Item i WHERE i.shelf = :shelf AND i.name NOT LIKE 'journal%'",
            Long.class)
        .setParameter("shelf", shelf)
        .getSingleResult();
  }

  /** Fails unless its caller has a transaction. */
  public void persist(Item item) {
    entityManager.persist(item);
  }

  /** Fails unless its caller has a transaction. */
  public void flush() {
    entityManager.flush();
  }
}
