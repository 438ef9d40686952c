package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.justonce.order.value.FoundData;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/**
 * How much money operators move by their word alone. Each method locks the order, so its count
 * holds until the transaction ends.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class ManualAmounts {
  @Inject private OrderStore orders;
  @Inject private PaymentLedger payments;
  @Inject private Refundables refundables;
  @Inject private Database database;

  /** For the container. */
  public ManualAmounts() {}

  @Inject
  ManualAmounts(
      OrderStore orders, PaymentLedger payments, Refundables refundables, Database database) {
    this.orders = orders;
    this.payments = payments;
    this.refundables = refundables;
    this.database = database;
  }

  /**
   * What a command would move.
   *
   * @param orderId null for none, as the tenant
   * @param earlierMinor what operators have moved in the same direction for this order
   */
  public record Amount(
      String orderId, String tenant, long minor, long earlierMinor, String currency) {}

  /** Of a refund that the order allows. */
  public Amount ofRefund(String orderId, long amountMinor) {
    Order order = orders.lock(null, orderId).orElseThrow();
    return amount(
        order,
        amountMinor,
        "refund WHERE order_id = ? AND asked_by IS NOT NULL AND status <> 'FAILED'");
  }

  /** Empty if the order would not take it, or has it. */
  public Optional<Amount> ofPayment(PaymentFact fact) {
    database.connect();
    return orders
        .lock(null, fact.orderId())
        .filter(order -> order.refusalToPay(fact).isEmpty() && payments.find(fact).isEmpty())
        .map(order -> paid(order, fact.amountMinor()));
  }

  /**
   * What would count as paid without a provider's word: an amount that was typed in, or a
   * shortfall. Empty for nothing.
   */
  public Optional<Amount> ofApplying(
      String paymentId, String orderId, FoundData found, boolean acceptsDifference) {
    database.connect();
    return orders
        .lock(null, orderId)
        .filter(order -> order.refusalUnlessWaiting().isEmpty())
        .flatMap(
            order ->
                unapplied(paymentId)
                    .map(
                        payment -> {
                          long typed = found == null ? 0 : found.amountMinor();
                          long real =
                              payment.isReadable() ? refundables.of(payment).leftMinor() : 0;
                          return paid(
                              order,
                              acceptsDifference ? Math.max(typed, order.dueMinor() - real) : typed);
                        }))
        .filter(amount -> amount.minor() > 0);
  }

  /**
   * The whole payment, since a dispute that is won makes more of it refundable. Empty if nothing is
   * left.
   */
  public Optional<Amount> ofUnappliedRefund(String paymentId) {
    database.connect();
    Optional<Order> order =
        orders.lock(
            null,
            Optional.of(paymentId)
                .filter(Identifiers::isWellFormed)
                .flatMap(payments::claimedOrderId)
                .orElse(null));
    return unapplied(paymentId)
        .filter(payment -> payment.isReadable() && refundables.of(payment).leftMinor() > 0)
        .map(
            payment ->
                new Amount(
                    order.map(Order::id).orElse(null),
                    order.map(Order::tenant).orElse(null),
                    payment.amountMinor(),
                    0,
                    payment.currency()));
  }

  private Optional<Payment> unapplied(String paymentId) {
    return payments.lock(paymentId).filter(payment -> payment.status() == Payment.Status.UNAPPLIED);
  }

  private Amount paid(Order order, long minor) {
    return amount(order, minor, "payment WHERE order_id = ? AND door = 'OPERATOR'");
  }

  private Amount amount(Order order, long minor, String earlier) {
    SqlQuery<Long> sum =
        new SqlQuery<>(
            "SELECT SUM(amount_minor) FROM " + earlier + database.withoutWaiting(),
            row -> row.getLong(1));
    return new Amount(
        order.id(), order.tenant(), minor, database.read(sum, order.id()).get(0), order.currency());
  }
}
