package org.justonce.correction;

import jakarta.inject.Inject;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.business.TenantScope;
import org.justonce.container.NodeSingleton;
import org.justonce.order.Allocations;
import org.justonce.order.Order;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Receipt;

/**
 * Divides an unapplied payment (one that has paid no order) among orders: all shares are applied,
 * or none. Each share becomes a payment with the same reference at the provider, and so does any
 * remainder, which stays unapplied.
 *
 * <p>Transaction: the caller's.
 */
@NodeSingleton
public record PaymentSplitService(
    OrderStore orders,
    PaymentStore payments,
    ReceiptLocks locks,
    Allocations allocations,
    ReceiptBookkeeper bookkeeper) {

  @Inject
  public PaymentSplitService {}

  /**
   * Plans the split. The write-offs and the whole payment count towards the approval threshold, so
   * that it cannot be moved in small steps. Repeating the same split changes nothing.
   *
   * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}; 409 {@code
   * payment-state-conflict}, {@code order-state-conflict}; 422 {@code amount-mismatch}, also when
   * the shares exceed the payment.
   */
  public Plan<ResolutionResult> plan(
      String paymentId, List<PaymentShare> shares, Decision decision) {
    LockedReceipt locked =
        locks
            .lock(List.of(paymentId), shares.stream().map(PaymentShare::orderId).toList())
            .get(paymentId);
    if (locked == null) {
      return PaymentResolutionService.rejected(PaymentProblem.notFound(paymentId));
    }
    Payment payment = locked.payment(paymentId);
    if (payment.isSplit() && isSplitInto(locked, payment, shares)) {
      return PaymentResolutionService.repeated(payment);
    }
    Receipt receipt = locked.current();
    return payment
        .rejectionOf(ResolutionAction.SPLIT)
        .or(() -> checkOwner(payment))
        .or(() -> receipt.refusalToUse(paymentId))
        .or(() -> checkSum(payment, shares))
        .map(PaymentResolutionService::rejected)
        .orElseGet(() -> planShares(locked, payment, shares, decision));
  }

  private Plan<ResolutionResult> planShares(
      LockedReceipt locked, Payment payment, List<PaymentShare> shares, Decision decision) {
    Receipt receipt = locked.current();
    SplitReversals reversals =
        new SplitReversals(receipt, receipt.part(payment.id()).orElseThrow(), shares);
    Stream<Refusal> ofShares =
        shares.stream()
            .flatMap(
                share ->
                    checkShare(share, reversals.returnedMinor(share), receipt, payment).stream());
    return reversals
        .rejection()
        .or(ofShares::findFirst)
        .map(PaymentResolutionService::rejected)
        .orElseGet(
            () ->
                Plan.of(
                    riskOf(payment, reversals), () -> split(locked, payment, reversals, decision)));
  }

  private MoneyAtRisk riskOf(Payment payment, SplitReversals reversals) {
    List<OrderEffect> effects =
        reversals.shares().stream()
            .map(
                share ->
                    orderOf(share)
                        .effectOf(
                            share.amountMinor(), reversals.returnedMinor(share), share.rule()))
            .toList();
    // The payment's amount includes what has gone back, so writing that off adds nothing.
    long atRiskMinor =
        effects.stream()
            .mapToLong(effect -> Math.max(0, effect.writeOffMinor() - effect.returnedMinor()))
            .reduce(payment.amountMinor(), Math::addExact);
    return MoneyAtRisk.onOrders(effects, payment.amountMinor(), atRiskMinor, payment.currency())
        .withoutOrder();
  }

  private ResolutionResult split(
      LockedReceipt receipt, Payment original, SplitReversals reversals, Decision decision) {
    receipt.end(original, ResolutionAction.SPLIT, decision);
    Map<String, String> rowIds = new HashMap<>();
    for (PaymentShare share : reversals.shares()) {
      Payment row = receipt.addShare(original, share.orderId(), share.amountMinor(), Payment.SHARE);
      rowIds.put(share.orderId(), row.id());
    }
    if (reversals.remainderMinor() > 0) {
      Payment row =
          receipt.addShare(
              original, original.intendedOrderId(), reversals.remainderMinor(), Payment.REMAINDER);
      rowIds.put(SplitReversals.REMAINDER, row.id());
    }

    Receipt assigned = reversals.assign(rowIds::get);
    receipt.reversals().takeSharesFrom(assigned);
    Arrival arrival = Arrival.byOperator(decision.operator());
    for (PaymentShare share : reversals.shares()) {
      Payment row = receipt.payment(rowIds.get(share.orderId()));
      allocations.allocate(
          receipt,
          row,
          assigned.returnedMinor(row.id()),
          orderOf(share),
          share.rule(),
          decision,
          arrival);
      // Paying an order with a hold reloads the reversals.
      receipt.reversals().takeSharesFrom(assigned);
    }
    bookkeeper.book(receipt, receipt.current(), Arrival.byOperator(decision));
    return new ResolutionResult.Resolved(PaymentView.of(original), false);
  }

  private Order orderOf(PaymentShare share) {
    return orders.find(TenantScope.ALL, share.orderId()).orElseThrow();
  }

  private static boolean isSplitInto(
      LockedReceipt receipt, Payment payment, List<PaymentShare> shares) {
    Map<String, Long> existingShares = new HashMap<>();
    receipt.rows().stream()
        .filter(
            share ->
                payment.id().equals(share.splitFrom()) && !Payment.REMAINDER.equals(share.reason()))
        .forEach(share -> existingShares.put(share.namedOrderId(), share.amountMinor()));
    return existingShares.equals(
        shares.stream()
            .collect(Collectors.toMap(PaymentShare::orderId, PaymentShare::amountMinor)));
  }

  private Optional<Refusal> checkOwner(Payment payment) {
    String detail = "The payment is unreadable, or it is another application's or provider's.";
    return payments.isOurs(payment)
        ? Optional.empty()
        : Optional.of(PaymentProblem.conflict(detail));
  }

  private static Optional<Refusal> checkSum(Payment payment, List<PaymentShare> shares) {
    BigInteger sum =
        shares.stream()
            .map(share -> BigInteger.valueOf(share.amountMinor()))
            .reduce(BigInteger.ZERO, BigInteger::add);
    if (sum.compareTo(BigInteger.valueOf(payment.amountMinor())) > 0) {
      return Optional.of(
          new Refusal(
              PaymentProblem.AMOUNT_MISMATCH,
              "The shares exceed the payment's %s."
                  .formatted(AmountFormat.of(payment.amountMinor(), payment.currency()))));
    }
    return Optional.empty();
  }

  private Optional<Refusal> checkShare(
      PaymentShare share, long returnedMinor, Receipt receipt, Payment payment) {
    Order order = orders.find(TenantScope.ALL, share.orderId()).orElse(null);
    if (order == null) {
      return Optional.of(OrderProblem.notFound(share.orderId()));
    }
    PaymentFact fact =
        payment
            .factFor(order.id())
            .at(receipt.provider())
            .withAmount(share.amountMinor() - returnedMinor);
    String name = Objects.requireNonNullElse(order.reference(), order.id());
    return allocations
        .check(order, fact, share.rule())
        .map(refusal -> new Refusal(refusal.problem(), "Order " + name + ": " + refusal.detail()));
  }
}
