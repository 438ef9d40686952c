package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.application.json.Nfc;
import org.justonce.order.journal.Journal;
import org.justonce.order.receipt.ReceiptStore;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.ProviderTenants;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Inserted;
import org.justonce.platform.ProblemType;
import org.justonce.platform.SqlChange;

/** The payment rows, one for each settled fact. All methods join the caller's transaction. */
@ApplicationScoped
public class PaymentStore {

  /** Why an event without readable data is unapplied. */
  static final String UNREADABLE_DATA = "unreadable-data";

  /** Up to the list of the reference's forms. */
  private static final String MONEY_BACK =
      "SELECT 1 FROM money_back WHERE provider = ? AND provider_ref IN ";

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private ProviderTenants accounts;

  /** For the container. */
  PaymentStore() {}

  /** On the given entity manager. */
  PaymentStore(EntityManager entityManager, ProviderTenants accounts) {
    this.accounts = accounts;
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /** The fact, if any door has recorded it, as committed or as this transaction wrote it. */
  public Optional<Payment> find(PaymentFact fact) {
    return find(fact.provider(), fact.providerRef());
  }

  /** As {@link #find(PaymentFact)}. */
  public Optional<Payment> find(String provider, String providerRef) {
    return entityManager
        .createQuery(
            "SELECT p FROM Payment p WHERE p.provider = :provider AND p.providerRef IN :references",
            Payment.class)
        .setParameter("provider", provider)
        .setParameter("references", Nfc.storedForms(providerRef))
        .getResultStream()
        .findFirst();
  }

  /** The payment with this id, as committed or as this transaction wrote it. */
  public Optional<Payment> find(String paymentId) {
    if (!Identifiers.isWellFormed(paymentId)) {
      return Optional.empty();
    }
    return Optional.ofNullable(entityManager.find(Payment.class, paymentId));
  }

  /** The payments that have settled the order or claim it, oldest first. */
  public List<Payment> ofOrder(String orderId, int limit) {
    return entityManager
        .createQuery(
            "SELECT p FROM Payment p WHERE p.orderId = :order OR p.claimedOrderId = :order"
                + " ORDER BY p.recordedAt, p.id",
            Payment.class)
        .setParameter("order", orderId)
        .setMaxResults(limit)
        .getResultList();
  }

  /** Locks a payment until the transaction ends; a rival that holds it is waited for. */
  public Optional<Payment> lock(String paymentId) {
    if (!Identifiers.isWellFormed(paymentId)) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        entityManager.find(Payment.class, paymentId, LockModeType.PESSIMISTIC_WRITE));
  }

  /** The payments that were applied to these orders, the first ones first, by order id. */
  public Map<String, List<Payment>> applied(Collection<String> orderIds) {
    if (orderIds.isEmpty()) {
      return Map.of();
    }
    List<Payment> payments =
        entityManager
            .createQuery(
                "SELECT p FROM Payment p WHERE p.orderId IN :ids ORDER BY p.recordedAt, p.id",
                Payment.class)
            .setParameter("ids", orderIds)
            .getResultList();
    return payments.stream().collect(Collectors.groupingBy(Payment::orderId));
  }

  /** The order's applied payments, oldest first. It needs no query while nothing is paid. */
  public List<Payment> of(Order order) {
    return order.paidMinor() > 0
        ? applied(List.of(order.id())).getOrDefault(order.id(), List.of())
        : List.of();
  }

  /** Whether another provider's payment with this reference was applied to the order. */
  boolean hasReference(String orderId, String providerRef) {
    return !entityManager
        .createQuery(
            "SELECT p.id FROM Payment p WHERE p.orderId = :order AND p.providerRef IN :references",
            String.class)
        .setParameter("order", orderId)
        .setParameter("references", Nfc.storedForms(providerRef))
        .getResultList()
        .isEmpty();
  }

  /**
   * A fact that was just recorded as applied.
   *
   * @param payment a copy of which JPA knows nothing
   * @param hasMoneyBack whether the provider has told of a refund or dispute of it before
   */
  record Recorded(Payment payment, boolean hasMoneyBack) {}

  /** Records the fact as applied; empty if it is recorded already. */
  Optional<Recorded> recordNew(PaymentFact fact, Door door, Instant now) {
    if (isKnownInAnotherForm(fact)) {
      return Optional.empty();
    }
    String id = Identifiers.next();
    List<String> forms = Nfc.storedForms(fact.providerRef());
    Inserted row =
        database.insertAndLook(
            PaymentInserts.applied(id, fact, door, now),
            MONEY_BACK + (forms.size() == 1 ? "(?)" : "(?, ?)"),
            Stream.concat(Stream.of(fact.provider()), forms.stream()).toArray());
    return row.isNew()
        ? Optional.of(new Recorded(new Payment(id, fact, door, now), row.hasFound()))
        : Optional.empty();
  }

  /** Records the fact as unapplied, unless it is recorded already. */
  public boolean recordUnapplied(
      PaymentFact fact, Arrival arrival, Instant now, ProblemType reason) {
    return recordUnapplied(fact, arrival, now, reason.code());
  }

  public boolean recordUnapplied(PaymentFact fact, Arrival arrival, Instant now, String reason) {
    boolean isOfOthers =
        reason.equals(Payment.OTHER_APPLICATION)
            || reason.equals(OrderProblem.PROVIDER_NOT_ALLOWED.code());
    String tenant = isOfOthers ? null : accounts.soleTenant(fact.provider()).orElse(null);
    SqlChange insert = PaymentInserts.unapplied(fact, reason, arrival, now, tenant);
    return !isKnownInAnotherForm(fact)
        && database.insertIfAbsent(insert.sql(), insert.values().toArray());
  }

  /** The shares into which an operator has split a payment, and what was left over. */
  public List<Payment> splitInto(Payment payment) {
    return payment.isSplit()
        ? ofReceipt(payment.id()).stream()
            .filter(share -> payment.id().equals(share.splitFrom()))
            .toList()
        : List.of();
  }

  /** All rows of the payment's receipt, oldest first. */
  List<Payment> ofReceipt(String paymentId) {
    return entityManager
        .createQuery(
            "SELECT p FROM Payment p WHERE p.id IN :ids ORDER BY p.recordedAt, p.id", Payment.class)
        .setParameter("ids", receipts().membersOf(paymentId).paymentIds())
        .getResultList();
  }

  /** Writes pending changes, and returns the store that reads them as receipts. */
  public ReceiptStore receipts() {
    entityManager.flush();
    return new ReceiptStore(database);
  }

  /** Writes pending changes, and returns the journal that records them. */
  public Journal journal() {
    entityManager.flush();
    return new Journal(database);
  }

  public PaymentShareStore shared() {
    return new PaymentShareStore(this, database);
  }

  /** The unique index takes other forms of Unicode, which earlier releases stored, for others. */
  private boolean isKnownInAnotherForm(PaymentFact fact) {
    return Nfc.storedForms(fact.providerRef()).size() > 1 && find(fact).isPresent();
  }

  /**
   * Records an event of which only the provider is known for sure, each time it is called: without
   * a reference nothing tells it from others.
   *
   * @param claimedOrderId null when it names no order
   */
  void recordUnreadable(String provider, String claimedOrderId, Arrival arrival, Instant now) {
    SqlChange insert =
        PaymentInserts.unreadable(
            provider, claimedOrderId, arrival, now, accounts.soleTenant(provider).orElse(null));
    database.execute(insert.sql(), insert.values().toArray());
  }
}
