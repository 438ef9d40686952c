package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PessimisticLockException;
import jakarta.transaction.Transactional;
import java.sql.SQLTransactionRollbackException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.HistoryNote;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalResult;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

/**
 * Books the refunds and disputes that providers report. They do not change the order's status,
 * because the shop decides what happens to the goods.
 */
@ApplicationScoped
public class PaymentReversalService {

  private OrderStore orders;
  private PaymentStore payments;
  private PaymentReversalStore store;
  private RefundStore refunds;
  private OrderHistory history;
  private Database database;

  /** For the container. */
  public PaymentReversalService() {}

  @Inject
  PaymentReversalService(
      OrderStore orders,
      PaymentStore payments,
      PaymentReversalStore store,
      RefundStore refunds,
      OrderHistory history,
      Database database) {
    this.orders = orders;
    this.payments = payments;
    this.store = store;
    this.refunds = refunds;
    this.history = history;
    this.database = database;
  }

  /**
   * Applies a report once, however often and in whatever order reports arrive. It is booked to the
   * order that the payment has settled, or otherwise to the order that the provider names. A full
   * refund resolves an unapplied payment (one that paid no order), and the failure of that refund
   * reopens the payment.
   *
   * <p>Transaction: mandatory. The order's row is locked, then the payment's, so concurrent reports
   * are applied one after the other.
   *
   * @return anything but {@link PaymentReversalResult#RECORDED} when an operator must review it,
   *     for example when the report is about an unapplied payment and does not resolve it
   * @throws PessimisticLockException when the payment is concurrently applied to an order, or
   *     removed from one
   */
  @Transactional(Transactional.TxType.MANDATORY)
  public PaymentReversalResult record(PaymentReversalFact reported, Arrival arrival) {
    database.connect();
    PaymentReversalFact routed = resolveSharedReference(reported);
    PaymentFact paymentFact = routed.payment();
    Optional<String> settledOrderId = payments.settledOrderId(paymentFact);
    Optional<Order> relatedOrder =
        orders.lock(TenantScope.ALL, settledOrderId.orElse(paymentFact.orderId()));
    Optional<Payment> payment =
        payments.find(paymentFact).flatMap(found -> payments.lock(found.id()));
    if (!payments.settledOrderId(paymentFact).equals(settledOrderId)) {
      String message = "The payment has found or lost an order meanwhile.";
      throw new PessimisticLockException(
          message, new SQLTransactionRollbackException(message, "40001"));
    }
    PaymentReversalFact fact =
        payment.isPresent() && namesRefundOfOtherPayment(routed)
            ? routed.withRefundId(null)
            : routed;
    if (!fact.change().isDispute()
        && payment.filter(found -> !paymentFact.currency().equals(found.currency())).isPresent()) {
      return PaymentReversalResult.UNMATCHED;
    }
    if (hasAmountMismatch(fact)) {
      return PaymentReversalResult.AMOUNT_MISMATCH;
    }
    PaymentReversalResult result =
        fact.change().state() == null
            ? recordPending(fact, relatedOrder, arrival)
            : book(fact, payment, settledOrderId, relatedOrder, arrival);
    if (isDuplicateRefund(fact)) {
      return PaymentReversalResult.DUPLICATE_REFUND;
    }
    return payment.filter(Payment::isOfOtherApplication).isPresent()
        ? PaymentReversalResult.RECORDED
        : result;
  }

  /**
   * Chooses among payments with one provider reference, such as the shares of a split payment. It
   * prefers the payment already linked to the reversal, then the named order's payment, then the
   * split's remainder, then the original payment.
   */
  private PaymentReversalFact resolveSharedReference(PaymentReversalFact fact) {
    PaymentFact paymentFact = fact.payment();
    List<Payment> shares =
        payments.shared().sharesOf(paymentFact.provider(), paymentFact.providerRef());
    if (shares.isEmpty()) {
      return fact;
    }
    Optional<String> known = refunds.paymentRefOf(fact);
    return Stream.concat(payments.find(paymentFact).stream(), shares.stream())
        .filter(
            it ->
                known
                    .map(it.providerRef()::equals)
                    .orElseGet(() -> it.isFor(paymentFact.orderId())))
        .findFirst()
        .or(() -> shares.stream().filter(it -> known.isEmpty() && it.isRemainder()).findFirst())
        .filter(Payment::isShare)
        .map(share -> fact.withPayment(share.provider(), share.providerRef()))
        .orElse(fact);
  }

  /** After a database restore, a retried refund has its old id but may use another payment. */
  private boolean namesRefundOfOtherPayment(PaymentReversalFact fact) {
    return Optional.ofNullable(fact.refundId())
        .flatMap(refunds::find)
        .filter(refund -> !Nfc.normalize(refund.providerRef()).equals(fact.payment().providerRef()))
        .isPresent();
  }

  /** Records a pending refund or a bank's pre-dispute inquiry, neither of which has moved money. */
  private PaymentReversalResult recordPending(
      PaymentReversalFact fact, Optional<Order> relatedOrder, Arrival arrival) {
    boolean isInquiry = fact.change().isDispute();
    HistoryNote note = fact.toHistoryNote(arrival);
    if (isInquiry || (store.find(fact).isEmpty() && refunds.addPending(fact))) {
      relatedOrder
          .filter(order -> !history.has(order.id(), note))
          .ifPresent(order -> history.noted(order.id(), note, StoredInstant.now()));
    }
    if (!isInquiry) {
      refunds
          .findFor(fact)
          .filter(requested -> requested.isPending() && requested.refundRef() == null)
          .ifPresent(requested -> requested.recordRefundRef(fact.reference()));
    }
    return recordedIf(!isInquiry || relatedOrder.isPresent());
  }

  private boolean isDuplicateRefund(PaymentReversalFact fact) {
    if (fact.refundId() == null) {
      return false;
    }
    String known = refunds.findFor(fact).map(Refund::refundRef).orElse(null);
    return refunds.reportedRefunds(fact.payment().provider(), fact.payment().providerRef()).stream()
            .filter(it -> fact.refundId().equals(it.refundId()) || it.refundRef().equals(known))
            .filter(it -> it.status() != RefundStatus.FAILED)
            .count()
        > 1;
  }

  private PaymentReversalResult book(
      PaymentReversalFact fact,
      Optional<Payment> payment,
      Optional<String> settledOrderId,
      Optional<Order> relatedOrder,
      Arrival arrival) {
    PaymentFact paymentFact = fact.payment();
    Instant now = StoredInstant.now();
    boolean isUnapplied = payment.isPresent() && settledOrderId.isEmpty();
    Optional<Order> owningOrder =
        relatedOrder.filter(
            order -> !isUnapplied && order.currency().equals(paymentFact.currency()));
    if (!tryRecord(fact, owningOrder.orElse(null), relatedOrder, arrival, now)) {
      return PaymentReversalResult.UNMATCHED;
    }
    if (settledOrderId.isPresent() && fact.change().isDispute()) {
      // A dispute may exceed the refundable amount, and may be in another currency.
      return PaymentReversalResult.RECORDED;
    }
    if (!isUnapplied) {
      boolean isOverReversed = payment.filter(store::isOverReversed).isPresent();
      return isOverReversed
          ? PaymentReversalResult.AMOUNT_MISMATCH
          : recordedIf(owningOrder.isPresent());
    }
    if (store.reopenUnlessRefunded(payment.get())) {
      return PaymentReversalResult.RECORDED;
    }
    boolean isRefunded = store.resolveIfRefunded(payment.get(), now);
    if (payment.get().isRemainder() && store.isOverReversed(payment.get())) {
      // The excess came out of the orders' shares, and only an operator can find out which.
      return PaymentReversalResult.AMOUNT_MISMATCH;
    }
    return recordedIf(fact.change() == PaymentReversalFact.Change.REFUNDED && isRefunded);
  }

  private static PaymentReversalResult recordedIf(boolean isRecorded) {
    return isRecorded ? PaymentReversalResult.RECORDED : PaymentReversalResult.UNMATCHED;
  }

  /** Whether the report's amount contradicts the known amount of the refund. */
  private boolean hasAmountMismatch(PaymentReversalFact fact) {
    if (fact.change().kind() != PaymentReversalFact.Kind.REFUND) {
      return false;
    }
    long reportedMinor = fact.payment().amountMinor();
    return store.find(fact).filter(known -> known.amountMinor() != reportedMinor).isPresent()
        || refunds
            .findFor(fact)
            .filter(requested -> requested.amountMinor() != reportedMinor)
            .isPresent();
  }

  /**
   * Stores or updates the reversal.
   *
   * @param order the order whose balance changes; null for none
   * @param relatedOrder the order that gets the history entry
   * @return false when the reversal belongs to another order, or is being recorded concurrently
   */
  private boolean tryRecord(
      PaymentReversalFact fact,
      Order order,
      Optional<Order> relatedOrder,
      Arrival arrival,
      Instant now) {
    Optional<PaymentReversal> known = store.find(fact).or(() -> linkManualRefund(fact));
    if (known.isPresent() && !known.get().belongsTo(order)) {
      return false;
    }
    if (known.isPresent() && !known.get().update(fact)) {
      return true;
    }
    if (known.isEmpty() && !store.tryAdd(fact, order, now)) {
      return false;
    }
    Optional<Refund> requested =
        fact.change().isDispute() ? Optional.empty() : refunds.findFor(fact);
    requested.ifPresent(refund -> refund.applyResult(fact, now));
    if (order != null) {
      store.updateBalance(order);
      orders.appendEventOnce(
          order,
          OrderEvent.ofReversal(
              order,
              requested.map(refund -> fact.withRefundId(refund.id())).orElse(fact),
              known.map(PaymentReversal::earlierOccurrences).orElse(0),
              now));
    }
    relatedOrder.ifPresent(found -> history.noted(found.id(), fact.toHistoryNote(arrival), now));
    orders.flush();
    return true;
  }

  /** Gives the provider's id to a refund that an operator recorded without one. */
  private Optional<PaymentReversal> linkManualRefund(PaymentReversalFact fact) {
    Optional<PaymentReversal> manualRefund = findManualRefund(fact);
    manualRefund.ifPresent(
        found -> {
          refunds
              .find(found.reference())
              .ifPresent(refund -> refund.recordRefundRef(fact.reference()));
          found.setReference(fact.reference());
        });
    return manualRefund;
  }

  /** Finds an operator's refund by our id or, if the report has none, by payment and amount. */
  private Optional<PaymentReversal> findManualRefund(PaymentReversalFact fact) {
    if (fact.refundId() != null) {
      return store.find(fact.payment().provider(), fact.refundId());
    }
    boolean isUnrequestedRefund =
        fact.change() == PaymentReversalFact.Change.REFUNDED && refunds.findFor(fact).isEmpty();
    return isUnrequestedRefund ? store.findWithoutProviderId(fact) : Optional.empty();
  }
}
