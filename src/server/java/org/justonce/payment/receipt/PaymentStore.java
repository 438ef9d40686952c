package org.justonce.payment.receipt;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.Inserted;
import org.justonce.node.json.Nfc;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.LayersUnit;

/** Finds, locks and inserts payment rows. All methods join the caller's transaction. */
@NodeSingleton
public record PaymentStore(
    @LayersUnit EntityManager entityManager, Database database, ProviderTenants providerTenants) {

  /**
   * A payment that was just inserted as applied.
   *
   * @param payment a copy that JPA does not manage
   * @param hasReversals whether the provider has reported a refund or dispute of it already
   */
  public record NewPayment(Payment payment, boolean hasReversals) {}

  private static final String IS_BOOKED = "status IN ('APPLIED', 'REFUNDED')";

  @Inject
  public PaymentStore {}

  /** Finds the row that has the fact's provider and reference. */
  public Optional<Payment> find(PaymentFact fact) {
    List<String> forms = Nfc.storedForms(fact.providerRef());
    return query("p.provider = ?1 AND p.providerRef IN ?2", fact.provider(), forms)
        .getResultStream()
        .findFirst();
  }

  public Optional<Payment> find(String paymentId) {
    return Optional.ofNullable(paymentId)
        .filter(Identifiers::isWellFormed)
        .map(id -> entityManager.find(Payment.class, id));
  }

  /** Locks a payment until the transaction ends, and waits for any transaction that holds it. */
  Payment lock(String paymentId) {
    return entityManager.find(Payment.class, paymentId, LockModeType.PESSIMISTIC_WRITE);
  }

  /** The payments that pay the order or were meant for it, oldest first. */
  public List<Payment> ofOrder(String orderId, int limit) {
    String condition = "p.orderId = ?1 OR p.intendedOrderId = ?1 ORDER BY p.recordedAt, p.id";
    return query(condition, orderId).setMaxResults(limit).getResultList();
  }

  /** The payments that are applied to these orders, oldest first, by order id. */
  public Map<String, List<Payment>> applied(Collection<String> orderIds) {
    if (orderIds.isEmpty()) {
      return Map.of();
    }
    return query("p.orderId IN ?1 ORDER BY p.recordedAt, p.id", orderIds).getResultList().stream()
        .collect(Collectors.groupingBy(Payment::orderId));
  }

  /** Whether a payment of any provider with this reference is applied to the order. */
  boolean hasReference(String orderId, String providerRef) {
    String condition = "p.orderId = ?1 AND p.providerRef IN ?2";
    return !query(condition, orderId, Nfc.storedForms(providerRef)).getResultList().isEmpty();
  }

  private TypedQuery<Payment> query(String condition, Object... values) {
    String jpql = "SELECT p FROM Payment p WHERE " + condition;
    TypedQuery<Payment> query = entityManager.createQuery(jpql, Payment.class);
    IntStream.range(0, values.length).forEach(i -> query.setParameter(i + 1, values[i]));
    return query;
  }

  /**
   * Whether another provider has booked this Stripe payment, also if it was split since, or merged
   * with a third payment. Stripe's ids are globally unique.
   */
  public boolean isBookedAtOtherProvider(Payment payment) {
    return existsAtOtherProvider(
        payment, IS_BOOKED + " OR split_id IS NOT NULL OR settled_as IS NOT NULL");
  }

  private boolean existsAtOtherProvider(Payment payment, String condition) {
    String sql =
        "SELECT COALESCE(receipt_id, id) FROM payment WHERE provider_ref = ? AND provider <> ? AND (%s)"
            .formatted(condition);
    String ownReceipt = Objects.requireNonNullElse(payment.receiptId(), payment.id());
    return payment.providerRef().startsWith("pi_")
        && database
            .readWithoutWaiting(
                sql, row -> row.getString(1), payment.providerRef(), payment.provider())
            .stream()
            .anyMatch(receipt -> !receipt.equals(ownReceipt));
  }

  /** Whether the payment is readable, and belongs to no other application or provider. */
  public boolean isOurs(Payment payment) {
    return payment.isReadable()
        && !payment.isOfOtherApplication()
        && !existsAtOtherProvider(payment, IS_BOOKED);
  }

  /**
   * Inserts a payment that is applied to the fact's order. The caller journals it.
   *
   * @return empty if the unique index on (order_id, provider_ref), or that on (provider,
   *     provider_ref), rejects it
   */
  public Optional<NewPayment> tryInsertApplied(PaymentFact fact, Door channel, Instant now) {
    if (isKnownInAnotherForm(fact)) {
      return Optional.empty();
    }
    Payment payment = new Payment(fact, null, channel, now);
    List<String> forms = Nfc.storedForms(fact.providerRef());
    Inserted row =
        database.insertAndLook(
            payment.insert(null, null),
            "SELECT 1 FROM money_back WHERE provider = ? AND provider_ref IN "
                + (forms.size() == 1 ? "(?)" : "(?, ?)"),
            Stream.concat(Stream.of(fact.provider()), forms.stream()).toArray());
    return row.isNew() ? Optional.of(new NewPayment(payment, row.hasFound())) : Optional.empty();
  }

  /** Inserts a payment that no order takes; false if its provider and reference are recorded. */
  public boolean tryInsertUnapplied(PaymentFact fact, String reason, Arrival arrival, Instant now) {
    boolean isOfOthers =
        reason.equals(Payment.OTHER_APPLICATION)
            || reason.equals(PaymentProblem.PROVIDER_NOT_ALLOWED.code());
    return tryInsert(
        new Payment(fact, reason, arrival.door(), now),
        isOfOthers ? null : soleTenant(fact.provider()),
        arrival.rawEvent());
  }

  /** Inserts an operator's payment without an order; false if its reference is recorded. */
  public boolean tryInsertRecorded(PaymentFact fact, String tenant) {
    return tryInsert(Payment.recordedWithoutOrder(fact), tenant, null);
  }

  /**
   * Inserts an event of which only the provider is known for sure. Each call inserts a row, because
   * without a reference a repeat cannot be recognised.
   *
   * @param intendedOrderId null if the event names no order
   */
  public void insertUnreadable(
      String provider, String intendedOrderId, Arrival arrival, Instant now) {
    PaymentFact known = new PaymentFact(provider, null, intendedOrderId, 0, null);
    SqlChange insert =
        new Payment(known, Payment.UNREADABLE_DATA, arrival.door(), now)
            .insert(soleTenant(provider), arrival.rawEvent());
    database.execute(insert.sql(), insert.values().toArray());
  }

  /**
   * Inserts a further row of a receipt. The unique indexes need a reference of its own for each
   * row, so it gets the next free one, such as {@code tx-1#share-2}.
   *
   * @param earlierRows how many further rows are known to have this provider and reference
   */
  Payment insertFurther(Payment row, long earlierRows, String tenant, String event) {
    int number = 2 + (int) earlierRows;
    while (!tryInsert(row.numbered(number), tenant, event)) {
      number++;
    }
    return lock(row.id());
  }

  private boolean tryInsert(Payment payment, String tenant, String event) {
    SqlChange insert = payment.insert(tenant, event);
    return !isKnownInAnotherForm(payment.factFor(null))
        && database.insertIfAbsent(insert.sql(), insert.values().toArray());
  }

  /** Earlier releases stored references in any Unicode form, which the indexes tell apart. */
  private boolean isKnownInAnotherForm(PaymentFact fact) {
    return Nfc.storedForms(fact.providerRef()).size() > 1 && find(fact).isPresent();
  }

  public String soleTenant(String provider) {
    return providerTenants.soleTenant(provider).orElse(null);
  }

  /**
   * Notes that a payment which a shop has reported is so far only a hold. This is the one change
   * that needs no {@link LockedReceipt}. It moves no money, and the caller has locked the order
   * that the payment pays, which a command locks before the receipt.
   */
  public void markHeld(Payment appliedPayment) {
    appliedPayment.setConfirmation(PaymentConfirmation.HELD);
  }

  /** Replaces the stored copy of the provider's event, to erase personal data from it. */
  public static void replaceEvent(Database database, String paymentId, String event) {
    database.execute("UPDATE payment SET raw_event = ? WHERE id = ?", event, paymentId);
  }

  /** Writes pending changes of entities, so that JDBC reads them. */
  public void flush() {
    entityManager.flush();
  }
}
