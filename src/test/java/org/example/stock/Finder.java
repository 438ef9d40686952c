package org.example.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Reads and writes items without starting a transaction. Writes need the caller's transaction. */
@ApplicationScoped
public class Finder {

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  public Item find(long id) {
    return entityManager.find(Item.class, id);
  }

  /** Counts the shelf's items, without the audit ("journal") rows that share their table. */
  public long count(String shelf) {
    return entityManager
        .createQuery(
            "SELECT COUNT(i) FROM Item i WHERE i.shelf = :shelf AND i.name NOT LIKE 'journal%'",
            Long.class)
        .setParameter("shelf", shelf)
        .getSingleResult();
  }

  public void persist(Item item) {
    entityManager.persist(item);
  }

  public void flush() {
    entityManager.flush();
  }
}
