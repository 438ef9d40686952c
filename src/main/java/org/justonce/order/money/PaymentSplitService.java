package org.justonce.order.money;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.application.TenantScope;
import org.justonce.order.Allocations;
import org.justonce.order.Order;
import org.justonce.order.OrderStore;
import org.justonce.order.Payment;
import org.justonce.order.PaymentStore;
import org.justonce.order.PaymentView;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReversalAssignment;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentShare;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.StoredInstant;

/**
 * Divides an unapplied payment (one that has paid no order) among orders: all shares are applied,
 * or none. Each share becomes a payment with the same reference at the provider, and so does any
 * remainder, which stays unapplied.
 *
 * <p>Transaction: mandatory.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.MANDATORY)
public class PaymentSplitService {

  private OrderStore orders;
  private PaymentStore payments;
  private ReceiptLocks locks;
  private Allocations allocations;
  private ReceiptBookkeeper bookkeeper;

  /** For the container. */
  public PaymentSplitService() {}

  @Inject
  public PaymentSplitService(
      OrderStore orders,
      PaymentStore payments,
      ReceiptLocks locks,
      Allocations allocations,
      ReceiptBookkeeper bookkeeper) {
    this.orders = orders;
    this.payments = payments;
    this.locks = locks;
    this.allocations = allocations;
    this.bookkeeper = bookkeeper;
  }

  /**
   * Plans the split. At risk are the write-offs and the whole payment, so that it cannot be moved
   * in small steps. Repeating the request with the same shares changes nothing.
   *
   * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}; 409 {@code
   * payment-state-conflict}, {@code order-state-conflict}; 422 {@code amount-mismatch}, also when
   * the shares exceed the payment.
   */
  public Plan<ResolutionResult> plan(
      String paymentId, List<PaymentShare> shares, Decision decision) {
    locks.lock(List.of(paymentId), shares.stream().map(PaymentShare::orderId).toList());
    Payment payment = payments.lock(paymentId).orElse(null);
    if (payment == null) {
      return PaymentResolutionService.rejected(Refusal.paymentNotFound(paymentId));
    }
    if (payment.isSplit() && isSplitInto(payment, shares)) {
      return PaymentResolutionService.repeated(payment);
    }
    Optional<Refusal> rejection =
        payment.refusalTo(ResolutionAction.SPLIT).or(() -> checkOwner(payment));
    if (rejection.isPresent()) {
      return PaymentResolutionService.rejected(rejection.get());
    }
    Receipt receipt = payments.receipts().of(paymentId);
    return receipt
        .refusalToUse(paymentId)
        .or(() -> checkSum(receipt, payment, shares))
        .or(
            () ->
                shares.stream()
                    .flatMap(share -> checkShare(share, receipt, payment).stream())
                    .findFirst())
        .map(PaymentResolutionService::rejected)
        .orElseGet(
            () ->
                Plan.of(riskOf(payment, shares), () -> split(receipt, payment, shares, decision)));
  }

  private MoneyAtRisk riskOf(Payment payment, List<PaymentShare> shares) {
    List<OrderEffect> effects =
        shares.stream()
            .map(share -> orderOf(share).effectOf(share.amountMinor(), share.rule()))
            .toList();
    long atRiskMinor =
        effects.stream()
            .mapToLong(OrderEffect::writeOffMinor)
            .reduce(payment.amountMinor(), Math::addExact);
    return MoneyAtRisk.onOrders(effects, payment.amountMinor(), atRiskMinor, payment.currency())
        .withoutOrder();
  }

  private ResolutionResult split(
      Receipt receipt, Payment original, List<PaymentShare> shares, Decision decision) {
    original.end(ResolutionAction.SPLIT, decision, StoredInstant.now());
    long remainderMinor = original.amountMinor();
    int added = 0;
    for (PaymentShare share : shares) {
      Payment part =
          payments
              .shared()
              .addShare(
                  receipt, original, added++, share.orderId(), share.amountMinor(), Payment.SHARE);
      allocations.allocate(
          receipt,
          part,
          orderOf(share),
          share.rule(),
          decision,
          Arrival.byOperator(decision.operator()));
      remainderMinor -= share.amountMinor();
    }
    if (remainderMinor > 0) {
      payments
          .shared()
          .addShare(
              receipt,
              original,
              added,
              original.claimedOrderId(),
              remainderMinor,
              Payment.REMAINDER);
    }
    bookkeeper.book(
        ReversalAssignment.assignAfterSplit(receipt, payments.receipts().of(receipt.id())),
        Arrival.byOperator(decision));
    return new ResolutionResult.Resolved(PaymentView.of(original), false);
  }

  private Order orderOf(PaymentShare share) {
    return orders.find(TenantScope.ALL, share.orderId()).orElseThrow();
  }

  private boolean isSplitInto(Payment payment, List<PaymentShare> shares) {
    Map<String, Long> existingShares = new HashMap<>();
    payments.splitInto(payment).stream()
        .filter(share -> !Payment.REMAINDER.equals(share.reason()))
        .forEach(share -> existingShares.put(share.namedOrderId(), share.amountMinor()));
    return existingShares.equals(
        shares.stream()
            .collect(Collectors.toMap(PaymentShare::orderId, PaymentShare::amountMinor)));
  }

  private Optional<Refusal> checkOwner(Payment payment) {
    return !payments.shared().isOurs(payment)
        ? Optional.of(
            Refusal.paymentConflict(
                "The payment is unreadable, or it is another application's or provider's."))
        : Optional.empty();
  }

  /** The shares may include money that has gone back only if one of them is a part payment. */
  private static Optional<Refusal> checkSum(
      Receipt receipt, Payment payment, List<PaymentShare> shares) {
    BigInteger sum =
        shares.stream()
            .map(share -> BigInteger.valueOf(share.amountMinor()))
            .reduce(BigInteger.ZERO, BigInteger::add);
    if (sum.compareTo(BigInteger.valueOf(payment.amountMinor())) > 0) {
      return Optional.of(
          new Refusal(
              OrderProblem.AMOUNT_MISMATCH,
              "The shares exceed the payment's %d %s in minor units."
                  .formatted(payment.amountMinor(), payment.currency())));
    }
    long leftMinor = receipt.refundableMinor(receipt.part(payment.id()).orElseThrow());
    return sum.longValue() > leftMinor
            && shares.stream().noneMatch(share -> share.rule() == AmountRule.PART_PAYMENT)
        ? Optional.of(
            Refusal.paymentConflict(
                "Some of the payment is refunded or disputed, and %d %s in minor units are left."
                    .formatted(leftMinor, payment.currency())))
        : Optional.empty();
  }

  private Optional<Refusal> checkShare(PaymentShare share, Receipt receipt, Payment payment) {
    Order order = orders.find(TenantScope.ALL, share.orderId()).orElse(null);
    if (order == null) {
      return Optional.of(Refusal.orderNotFound(share.orderId()));
    }
    PaymentFact fact =
        new PaymentFact(
            receipt.provider(),
            receipt.providerRef(),
            order.id(),
            share.amountMinor(),
            payment.currency());
    String name = Objects.requireNonNullElse(order.reference(), order.id());
    return allocations
        .check(order, fact, share.rule())
        .map(refusal -> new Refusal(refusal.problem(), "Order " + name + ": " + refusal.detail()));
  }
}
