package org.justonce.payment.hold;

import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.StoredInstant;

/** Stores authorization holds in the caller's transaction, which must have locked the order. */
@NodeSingleton
public record AuthorizationStore(@LayersUnit EntityManager entityManager, Database database) {

  /** The maximum time between a capture and the release of the uncaptured amount. */
  public static final Duration RELEASE_WINDOW = Duration.ofSeconds(30);

  /** A refund that was reported together with an untracked hold's end has committed by then. */
  private static final Duration UNTRACKED_CHECK_DELAY = Duration.ofMinutes(2);

  @Inject
  public AuthorizationStore {}

  /** The id is the same after a database restore, so a capture keeps its idempotency key. */
  private static String idOf(PaymentFact payment) {
    return payment.derivedId();
  }

  /** Whether the payment's reference is that of a hold, of any order, that was not captured. */
  public static boolean isUncaptured(Database database, PaymentFact payment) {
    String sql = "SELECT 1 FROM payment_authorization WHERE id = ? AND status <> 'CAPTURED'";
    return !database.readWithoutWaiting(sql, row -> true, idOf(payment)).isEmpty();
  }

  public static boolean hasCapture(Database database, String orderId) {
    String sql = "SELECT 1 FROM payment_authorization WHERE order_id = ? AND status = 'CAPTURED'";
    return !database.readWithoutWaiting(sql, row -> true, orderId).isEmpty();
  }

  /** Stores a new authorization with the status {@code HELD}, in place of an untracked one. */
  public PaymentAuthorization add(AuthorizationFact fact, Instant now) {
    database.execute(
        "DELETE FROM payment_authorization WHERE id = ? AND order_id = ''", idOf(fact.payment()));
    PaymentAuthorization added = new PaymentAuthorization(idOf(fact.payment()), fact, now);
    entityManager.persist(added);
    entityManager.flush();
    return added;
  }

  /** Stores the end of an untracked hold, unless the hold is stored already. It needs no lock. */
  public void addUntracked(PaymentFact payment, AuthorizationStatus finalStatus) {
    if (findOrderId(payment).isEmpty()) {
      database.insertIfAbsent(
          """
          INSERT INTO payment_authorization (id, provider, provider_ref, payment_ref, status, amount_minor, currency,
          order_id, failed_captures, key_number, announced, recorded_at, ended_at, due_at)
          VALUES (?, ?, ?, ?, ?, ?, ?, '', 0, 0, 0, %1$s, %1$s, %2$s)"""
              .formatted(database.now(), database.nowPlus(UNTRACKED_CHECK_DELAY)),
          idOf(payment),
          payment.provider(),
          payment.providerRef(),
          payment.providerRef(),
          finalStatus.name(),
          payment.amountMinor(),
          payment.currency());
    }
  }

  /** Locks the untracked hold with the payment's reference. Call it before locking any order. */
  public Optional<PaymentAuthorization> lockUntracked(PaymentFact payment) {
    return findOrderId(payment)
        .filter(String::isEmpty)
        .flatMap(noOrder -> lockUntracked(idOf(payment)));
  }

  /** Locks the untracked hold with this id. Call it before locking any order. */
  public Optional<PaymentAuthorization> lockUntracked(String id) {
    return Optional.ofNullable(
            entityManager.find(PaymentAuthorization.class, id, LockModeType.PESSIMISTIC_WRITE))
        .filter(PaymentAuthorization::isUntracked);
  }

  /** Whether a refund of the hold's payment is booked that Justonce has not requested. */
  public boolean hasPossibleRelease(PaymentAuthorization hold) {
    PaymentFact payment = hold.asPayment();
    String sql =
        "SELECT 1 FROM money_back WHERE provider = ? AND provider_ref = ? AND kind = 'REFUND' AND provider_time IS NOT NULL";
    return !database
        .readWithoutWaiting(sql, row -> true, payment.provider(), payment.providerRef())
        .isEmpty();
  }

  /** The authorizations of an order, oldest first. */
  public List<PaymentAuthorization> ofOrder(String orderId) {
    return entityManager
        .createQuery(
            "SELECT a FROM PaymentAuthorization a WHERE a.orderId = :order ORDER BY a.recordedAt, a.id",
            PaymentAuthorization.class)
        .setParameter("order", orderId)
        .getResultList();
  }

  /** The order of the hold with this provider and reference, or the empty id. It needs no lock. */
  public Optional<String> findOrderId(PaymentFact payment) {
    String sql = "SELECT order_id FROM payment_authorization WHERE id = ?";
    return database.readWithoutWaiting(sql, row -> row.getString(1), idOf(payment)).stream()
        .findFirst();
  }

  /**
   * Records a refund as the release of an ended hold's uncaptured amount, if it matches, and
   * returns whether it is that release. Before API version 2025-03-31, Stripe reports releases as
   * refunds.
   */
  public boolean tryMatchRelease(PaymentAuthorization hold, PaymentReversalFact refund) {
    if (!refund.mayBeRelease() || isBookedWithoutCapture(hold)) {
      return false;
    }
    hold.matchRelease(
        refund.reference(), refund.payment().amountMinor(), refund.details().occurredAt());
    return refund.reference().equals(hold.releaseRef());
  }

  /**
   * Deletes a stored refund that was really the hold's release, reported before the hold ended.
   *
   * @return the id of the deleted refund, which the caller journals
   */
  public Optional<String> deleteReleaseRefund(PaymentAuthorization hold) {
    if (isBookedWithoutCapture(hold)) {
      return Optional.empty();
    }
    PaymentFact payment = hold.asPayment();
    String earlyRefundsSql =
        """
        SELECT back_ref, amount_minor, provider_time FROM money_back
        WHERE provider = ? AND provider_ref = ? AND kind = 'REFUND' AND order_id IS NULL AND provider_time IS NOT NULL
        ORDER BY provider_time""";
    database
        .readWithoutWaiting(
            earlyRefundsSql,
            row ->
                new EarlyRefund(
                    row.getString(1), row.getLong(2), StoredInstant.of(row.getTimestamp(3))),
            payment.provider(),
            payment.providerRef())
        .forEach(
            refund ->
                hold.matchRelease(refund.reference(), refund.amountMinor(), refund.refundedAt()));
    if (hold.releaseRef() == null) {
      return Optional.empty();
    }
    String isRelease = " WHERE provider = ? AND provider_ref = ? AND back_ref = ?";
    Object[] values = {payment.provider(), payment.providerRef(), hold.releaseRef()};
    List<String> refundIds =
        database.readWithoutWaiting(
            "SELECT id FROM money_back" + isRelease, row -> row.getString(1), values);
    database.execute("DELETE FROM money_back" + isRelease, values);
    database.execute("DELETE FROM pending_refund" + isRelease, values);
    return refundIds.stream().findFirst();
  }

  /**
   * Whether a shop has booked an untracked hold as a payment, although nothing was captured. The
   * release then stays a refund, because only that takes the money off the shop's order.
   */
  private boolean isBookedWithoutCapture(PaymentAuthorization hold) {
    PaymentFact payment = hold.asPayment();
    String sql =
        "SELECT 1 FROM payment WHERE provider = ? AND provider_ref = ? AND status <> 'DISMISSED'";
    return hold.isUntracked()
        && !hold.is(AuthorizationStatus.CAPTURED)
        && !database
            .readWithoutWaiting(sql, row -> true, payment.provider(), payment.providerRef())
            .isEmpty();
  }

  private record EarlyRefund(String reference, long amountMinor, Instant refundedAt) {}
}
