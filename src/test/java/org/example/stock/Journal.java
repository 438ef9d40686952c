package org.example.stock;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** Observes CDI events, and writes a journal row for each event whose transaction has committed. */
@ApplicationScoped
public class Journal {

  /** An event that is fired inside a transaction. */
  public record Added(String shelf, String name, Item item) {}

  /** An event whose observer begins no new transaction itself. */
  public record Seen(String shelf, String name) {}

  @PersistenceContext(unitName = "stock")
  private EntityManager entityManager;

  @Inject private Items items;

  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void writeRow(@Observes(during = TransactionPhase.AFTER_SUCCESS) Added added) {
    entityManager.persist(new Item(added.shelf(), "journal " + added.name()));
  }

  public void writeRow(@Observes(during = TransactionPhase.AFTER_SUCCESS) Seen seen) {
    items.add(seen.shelf(), "journal " + seen.name());
  }
}
