package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TypedQuery;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.application.ComposedText;
import org.justonce.application.ListCursor;
import org.justonce.platform.Database;

/** The refunds that were asked for here. */
@ApplicationScoped
class RefundStore {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  RefundStore() {}

  RefundStore(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  void add(Refund refund) {
    entityManager.persist(refund);
    entityManager.flush();
  }

  /** All of an order, the first ones first. */
  List<Refund> ofOrder(String orderId) {
    return entityManager
        .createQuery(
            "SELECT r FROM Refund r WHERE r.orderId = :order ORDER BY r.askedAt, r.id",
            Refund.class)
        .setParameter("order", orderId)
        .getResultList();
  }

  /** As it is committed, or as this transaction has changed it. */
  Optional<Refund> find(String id) {
    return Optional.ofNullable(entityManager.find(Refund.class, id));
  }

  /** Reads it as it is committed now. */
  void refresh(Refund refund) {
    entityManager.refresh(refund);
  }

  /** The one that a provider tells of, by its own name or by ours. */
  Optional<Refund> told(MoneyBackFact fact) {
    String provider = fact.payment().provider();
    return Optional.ofNullable(fact.refundId())
        .flatMap(this::find)
        .filter(refund -> refund.isOf(provider))
        .or(() -> find(provider, fact.reference()));
  }

  /** The one that a provider calls so. */
  Optional<Refund> find(String provider, String backRef) {
    return entityManager
        .createQuery(
            "SELECT r FROM Refund r WHERE r.provider = :provider AND r.backRef IN :references",
            Refund.class)
        .setParameter("provider", provider)
        .setParameter("references", ComposedText.stored(backRef))
        .getResultStream()
        .findFirst();
  }

  /**
   * A page of them, the first ones first.
   *
   * @param status null for any
   * @param after the last one of the page before; null for the first page
   */
  List<Refund> page(RefundStatus status, ListCursor after, int limit) {
    TypedQuery<Refund> page =
        entityManager
            .createQuery(
                "SELECT r FROM Refund r WHERE (r.askedAt > :at OR (r.askedAt = :at AND r.id > :id))"
                    + (status == null ? "" : " AND r.status = :status")
                    + " ORDER BY r.askedAt, r.id",
                Refund.class)
            .setParameter("at", after == null ? Instant.EPOCH : after.createdAt())
            .setParameter("id", after == null ? "" : after.id())
            .setMaxResults(limit);
    if (status != null) {
      page.setParameter("status", status);
    }
    return page.getResultList();
  }

  /**
   * Claims refunds that are due, those that wait longest first.
   *
   * <p>Transaction: a new one.
   *
   * @param duration after which another node may ask for them; whole seconds
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<RefundRequest> claim(Duration duration, int limit) {
    database.connect();
    List<Refund> due =
        entityManager
            .createQuery(
                "SELECT r FROM Refund r WHERE r.dueAt <= CURRENT_TIMESTAMP ORDER BY r.dueAt",
                Refund.class)
            .setMaxResults(limit)
            .getResultList();
    List<RefundRequest> claimed = new ArrayList<>();
    for (Refund refund : due) {
      int own =
          database.execute(
              """
              UPDATE refund SET due_at = %s, first_tried_at = COALESCE(first_tried_at, %s)
              WHERE %s"""
                  .formatted(
                      database.nowPlus(duration),
                      database.now(),
                      database.unlocked("refund", "id", "id = ? AND due_at <= " + database.now())),
              refund.id());
      if (own == 1) {
        entityManager.refresh(refund);
        claimed.add(refund.request());
      }
    }
    return claimed;
  }

  /**
   * Has a refund asked for again after the pause, if it is still to be asked for.
   *
   * <p>Transaction: a new one.
   *
   * @param withNewKey whether the key that it was asked for with is spent
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void postpone(RefundRequest refund, Duration pause, boolean withNewKey) {
    database.execute(
        """
        UPDATE refund SET due_at = %s, key_number = key_number + ?
        WHERE id = ? AND key_number = ? AND due_at IS NOT NULL"""
            .formatted(database.nowPlus(pause)),
        withNewKey ? 1 : 0,
        refund.id(),
        refund.keyNumber());
  }

  /** Leaves a refund to an operator. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void leaveToOperator(String id) {
    database.execute("UPDATE refund SET due_at = NULL WHERE id = ?", id);
  }
}
