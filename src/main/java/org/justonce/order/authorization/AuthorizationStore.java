package org.justonce.order.authorization;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.justonce.order.value.AuthorizationFact;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * The authorization rows. All methods join the caller's transaction, which has locked the order.
 */
@ApplicationScoped
public class AuthorizationStore {

  /** How far apart a capture and the release of its rest may be dated. */
  public static final Duration AT_ONCE = Duration.ofSeconds(30);

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  AuthorizationStore() {}

  public AuthorizationStore(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /** The same after a restore, so that a capture has its old idempotency key. */
  private static String idOf(PaymentFact money) {
    String name = money.provider() + "\n" + money.providerRef();
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Records it as held. */
  public PaymentAuthorization add(AuthorizationFact fact, Instant now) {
    PaymentAuthorization added = new PaymentAuthorization(idOf(fact.money()), fact, now);
    entityManager.persist(added);
    entityManager.flush();
    return added;
  }

  /** The first ones first. */
  public List<PaymentAuthorization> ofOrder(String orderId) {
    return entityManager
        .createQuery(
            "SELECT a FROM PaymentAuthorization a WHERE a.orderId = :order ORDER BY a.recordedAt, a.id",
            PaymentAuthorization.class)
        .setParameter("order", orderId)
        .getResultList();
  }

  /** The order of the authorization with this provider and reference. It needs no lock. */
  public Optional<String> orderOf(PaymentFact money) {
    String sql =
        "SELECT order_id FROM payment_authorization WHERE id = ?" + database.withoutWaiting();
    return database.read(new SqlQuery<>(sql, row -> row.getString(1)), idOf(money)).stream()
        .findFirst();
  }

  /**
   * Whether a refund only stands for the part of an ended hold that was not captured. Before API
   * version 2025-03-31, Stripe makes one for that part, at the moment when the hold ends.
   */
  public boolean isRelease(PaymentAuthorization hold, PaymentReversalFact refund) {
    take(hold, refund.reference(), refund.payment().amountMinor(), refund.details().occurredAt());
    return refund.reference().equals(hold.releaseRef());
  }

  /** A refund of more than was captured cannot be real, whenever it was made. */
  private static void take(
      PaymentAuthorization hold, String reference, long minor, Instant madeAt) {
    boolean isRest = hold.releaseRef() == null && minor == hold.releasedMinor();
    if (isRest
        && (minor > hold.money().amountMinor() - minor
            || Duration.between(madeAt, hold.endedAt()).abs().compareTo(AT_ONCE) <= 0)) {
      hold.isReleasedAs(reference);
    }
  }

  /** Deletes such a refund if it came before the end of its hold, and so belongs to no order. */
  public void forgetRelease(PaymentAuthorization hold) {
    PaymentFact money = hold.money();
    String early =
        """
        SELECT back_ref, amount_minor, provider_time FROM money_back
        WHERE provider = ? AND provider_ref = ? AND kind = 'REFUND' AND order_id IS NULL AND provider_time IS NOT NULL
        ORDER BY provider_time""";
    database
        .read(
            new SqlQuery<>(
                early + database.withoutWaiting(),
                row ->
                    new EarlyRefund(
                        row.getString(1), row.getLong(2), StoredInstant.of(row.getTimestamp(3)))),
            money.provider(),
            money.providerRef())
        .forEach(refund -> take(hold, refund.reference(), refund.minor(), refund.madeAt()));
    for (String table :
        hold.releaseRef() == null ? List.<String>of() : List.of("money_back", "pending_refund")) {
      database.execute(
          "DELETE FROM " + table + " WHERE provider = ? AND provider_ref = ? AND back_ref = ?",
          money.provider(),
          money.providerRef(),
          hold.releaseRef());
    }
  }

  private record EarlyRefund(String reference, long minor, Instant madeAt) {}
}
