package org.example.bookshop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Records what the shop has done, in the caller's transaction. */
@ApplicationScoped
public class Ledger {

  @PersistenceContext private EntityManager entityManager;

  /** Adds a line, and returns its number. */
  public long add(String customer, String text) {
    Entry entry = new Entry();
    entry.customer = customer;
    entry.text = text;
    entityManager.persist(entry);
    entityManager.flush();
    return entry.id;
  }
}
