package org.justonce.order.query;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.Payment;
import org.justonce.order.PaymentLedger;
import org.justonce.order.PaymentReversalLedger;
import org.justonce.order.PaymentView;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ListQuery;
import org.justonce.platform.SqlQuery;

/** What there is to read of payments, of all tenants: for operators. Changes and locks nothing. */
@Stateless
public class PaymentQueries {

  private static final Comparator<ListCursor> OLDEST_FIRST =
      Comparator.comparing(ListCursor::createdAt).thenComparing(ListCursor::id);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private PaymentLedger payments;
  @Inject private PaymentReversalLedger reversals;
  @Inject private Database database;

  /** For the container. */
  public PaymentQueries() {}

  public PaymentQueries(
      EntityManager entityManager,
      PaymentLedger payments,
      PaymentReversalLedger reversals,
      Database database) {
    this.entityManager = entityManager;
    this.payments = payments;
    this.reversals = reversals;
    this.database = database;
  }

  /**
   * How much of a payment was given back or is disputed, in minor units; 0 for one that is unknown.
   * Transaction: required.
   */
  public long missingMinor(String paymentId) {
    database.connect();
    return payments.find(paymentId).filter(Payment::isReadable).map(reversals::missing).orElse(0L);
  }

  /** The payment with this id, with the event that was received. Transaction: required. */
  public Optional<PaymentView> find(String paymentId) {
    database.connect();
    return payments.find(paymentId).map(PaymentView::withEvent);
  }

  /**
   * A page of payments, those that were recorded first, and so wait longest, first: whoever walks
   * through the pages sees also what arrives meanwhile. What was recorded just before and commits
   * just after may stand behind him; the next walk shows it.
   *
   * <p>Transaction: required.
   *
   * @param status null for any
   * @param after the last payment of the page before; null for the first page
   * @param limit at least 1
   */
  public List<PaymentView> list(
      TenantScope tenant, Payment.Status status, ListCursor after, int limit) {
    database.limitStatements();
    // two queries: for one with OR, PostgreSQL reads all orders of the tenant first
    return Stream.of(
            "EXISTS (SELECT o FROM Order o WHERE o.tenant = ? AND o.id = COALESCE(p.orderId, p.claimedOrderId))",
            "p.tenant = ? AND p.orderId IS NULL")
        .limit(tenant.isAll() ? 1 : 2)
        .flatMap(
            ofTenant ->
                new ListQuery("SELECT p FROM Payment p")
                        .and(ofTenant, tenant.only())
                        .and("p.status = ?", status)
                        .orderBy("p.recordedAt", "p.id")
                        .after(after, ListCursor::keys)
                        .entities(entityManager, Payment.class, limit)
                        .stream())
        .distinct()
        .map(PaymentView::of)
        .sorted(Comparator.comparing(PaymentView::cursor, OLDEST_FIRST))
        .limit(limit)
        .toList();
  }

  /**
   * The payments that have settled the order or claim it, those that were recorded first first.
   *
   * <p>Transaction: required.
   *
   * @param limit at least 1
   */
  public List<PaymentView> ofOrder(String orderId, int limit) {
    database.connect();
    return payments.ofOrder(orderId, limit).stream().map(PaymentView::of).toList();
  }

  /** The shares into which a payment was split. Transaction: required. */
  public List<PaymentView> sharesOf(String paymentId) {
    database.connect();
    return payments.find(paymentId).map(payments::splitInto).orElse(List.of()).stream()
        .map(PaymentView::of)
        .toList();
  }

  /** The name of a payment's provider, if there is such a payment. Transaction: required. */
  public Optional<String> providerOf(String paymentId) {
    return Identifiers.isWellFormed(paymentId)
        ? database
            .read(
                new SqlQuery<>(
                    "SELECT provider FROM payment WHERE id = ?", row -> row.getString(1)),
                paymentId)
            .stream()
            .findFirst()
        : Optional.empty();
  }
}
