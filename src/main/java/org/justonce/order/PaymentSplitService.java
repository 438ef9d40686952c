package org.justonce.order;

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
import org.justonce.order.value.Decision;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentShare;
import org.justonce.order.value.ProviderTenants;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.StoredInstant;

/**
 * Divides an unapplied payment (one that has paid no order) among orders: all shares are applied,
 * or none. Each share becomes a payment with the same reference at the provider, and so does any
 * remainder, which stays unapplied.
 *
 * <p>Transaction: required. The orders are locked in the order of their ids, then the payment.
 */
@ApplicationScoped
@Transactional
public class PaymentSplitService {

  private OrderStore orders;
  private PaymentStore payments;
  private RefundableAmounts refundables;
  private PaymentResolutionService resolutions;
  private ProviderTenants providerTenants;

  /** For the container. */
  public PaymentSplitService() {}

  @Inject
  PaymentSplitService(
      OrderStore orders,
      PaymentStore payments,
      RefundableAmounts refundables,
      PaymentResolutionService resolutions,
      ProviderTenants providerTenants) {
    this.orders = orders;
    this.payments = payments;
    this.refundables = refundables;
    this.resolutions = resolutions;
    this.providerTenants = providerTenants;
  }

  /**
   * Splits the payment. Repeating the request with the same shares changes nothing.
   *
   * <p>Rejected: 404 {@code payment-not-found}, {@code order-not-found}; 409 {@code
   * payment-state-conflict}, {@code order-state-conflict}; 422 {@code amount-mismatch}, also when
   * the shares exceed the payment.
   */
  public ResolutionResult split(String paymentId, List<PaymentShare> shares, Decision decision) {
    Optional<ResolutionResult> earlyResult = lockAndCheck(paymentId, shares);
    if (earlyResult.isPresent()) {
      return earlyResult.get();
    }
    Payment original = payments.find(paymentId).orElseThrow();
    original.end(ResolutionAction.SPLIT, decision, StoredInstant.now());
    orders.flush();
    long remainderMinor = original.amountMinor();
    // The original payment counts as number 1.
    int shareNumber =
        payments.shared().sharesOf(original.provider(), original.reportedRef()).size() + 2;
    for (PaymentShare share : shares) {
      String id =
          payments
              .shared()
              .addSplitShare(
                  original, shareNumber++, share.orderId(), share.amountMinor(), Payment.SHARE);
      if (!(resolutions.apply(id, share.orderId(), null, share.acceptDifference(), decision)
          instanceof ResolutionResult.Resolved)) {
        throw new IllegalStateException("a share that was checked cannot be applied");
      }
      remainderMinor -= share.amountMinor();
    }
    if (remainderMinor > 0) {
      payments
          .shared()
          .addSplitShare(
              original, shareNumber, original.claimedOrderId(), remainderMinor, Payment.REMAINDER);
    }
    return new ResolutionResult.Resolved(PaymentView.of(original), false);
  }

  /** Takes the locks. Returns the result of a rejected or repeated split, otherwise empty. */
  Optional<ResolutionResult> lockAndCheck(String paymentId, List<PaymentShare> shares) {
    shares.stream()
        .map(PaymentShare::orderId)
        .sorted()
        .forEach(id -> orders.lock(TenantScope.ALL, id));
    Payment payment = payments.lock(paymentId).orElse(null);
    if (payment == null) {
      return Optional.of(new ResolutionResult.Refused(Refusal.paymentNotFound(paymentId)));
    }
    if (payment.isSplit() && isSplitInto(payment, shares)) {
      return Optional.of(new ResolutionResult.Resolved(PaymentView.of(payment), true));
    }
    return payment
        .refusalTo(ResolutionAction.SPLIT)
        .or(() -> checkPayment(payment, shares))
        .or(() -> shares.stream().flatMap(share -> checkShare(share, payment).stream()).findFirst())
        .map(ResolutionResult.Refused::new);
  }

  private boolean isSplitInto(Payment payment, List<PaymentShare> shares) {
    Map<String, Long> existingShares = new HashMap<>();
    payments.splitInto(payment).stream()
        .filter(share -> !Payment.REMAINDER.equals(share.reason()))
        .forEach(share -> existingShares.put(share.claimedOrderId(), share.amountMinor()));
    return existingShares.equals(
        shares.stream()
            .collect(Collectors.toMap(PaymentShare::orderId, PaymentShare::amountMinor)));
  }

  private Optional<Refusal> checkPayment(Payment payment, List<PaymentShare> shares) {
    if (!payment.isReadable()
        || payment.isOfOtherApplication()
        || payments.shared().isBookedAtOtherProvider(payment)) {
      return conflict("The payment is unreadable, or it is another application's or provider's.");
    }
    if (refundables.of(payment).refundableMinor() < payment.amountMinor()) {
      return conflict("Some of the payment is refunded, being refunded or disputed.");
    }
    BigInteger sum =
        shares.stream()
            .map(share -> BigInteger.valueOf(share.amountMinor()))
            .reduce(BigInteger.ZERO, BigInteger::add);
    return sum.compareTo(BigInteger.valueOf(payment.amountMinor())) > 0
        ? Optional.of(
            new Refusal(
                OrderProblem.AMOUNT_MISMATCH,
                "The shares exceed the payment's %d %s in minor units."
                    .formatted(payment.amountMinor(), payment.currency())))
        : Optional.empty();
  }

  private static Optional<Refusal> conflict(String detail) {
    return Optional.of(new Refusal(OrderProblem.PAYMENT_STATE_CONFLICT, detail));
  }

  private Optional<Refusal> checkShare(PaymentShare share, Payment payment) {
    Order order = orders.find(TenantScope.ALL, share.orderId()).orElse(null);
    if (order == null) {
      return Optional.of(Refusal.orderNotFound(share.orderId()));
    }
    PaymentFact fact =
        new PaymentFact(
            payment.provider(),
            payment.providerRef(),
            order.id(),
            share.amountMinor(),
            payment.currency());
    String name = Objects.requireNonNullElse(order.reference(), order.id());
    return providerTenants
        .rejectionFor(payment.provider(), order.tenant())
        .or(
            () ->
                share.acceptDifference() && order.canAccept(fact)
                    ? Optional.empty()
                    : order.refusalToPay(fact))
        .map(refusal -> new Refusal(refusal.problem(), "Order " + name + ": " + refusal.detail()));
  }
}
