package org.justonce.correction;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.container.NodeSingleton;
import org.justonce.order.Order;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptStore;

/**
 * Records a payment that has no order yet, such as one transfer for two invoices. It is unapplied,
 * and unconfirmed until its provider reports it. Transaction: the caller's.
 */
@NodeSingleton
public record RecordedPayments(
    OrderStore orders,
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    ProviderTenants providerTenants) {

  @Inject
  public RecordedPayments {}

  /**
   * Plans the record. Provider and reference identify the payment, so a repeat changes nothing. An
   * unconfirmed payment gets the new amount if it or all its shares were dismissed, or if it cannot
   * be because it has a refund.
   *
   * <p>Rejected: 409 {@code payment-reference-used}; 422 {@code provider-not-allowed}.
   *
   * @param operatorsTenant null if the operator may see all tenants
   */
  public Plan<ResolutionResult> plan(PaymentFact fact, String operatorsTenant, Arrival arrival) {
    String tenant =
        Optional.ofNullable(operatorsTenant).orElseGet(() -> payments.soleTenant(fact.provider()));
    Optional<Refusal> ofOtherTenant =
        Optional.ofNullable(tenant)
            .flatMap(name -> providerTenants.rejectionFor(fact.provider(), name));
    if (ofOtherTenant.isPresent()) {
      return PaymentResolutionService.rejected(ofOtherTenant.get());
    }
    List<String> knownIds = receipts.paymentIdOf(fact).stream().toList();
    Optional<LockedReceipt> known = locks.lock(knownIds, List.of()).values().stream().findFirst();
    if (known.isEmpty()) {
      return Plan.of(
          MoneyAtRisk.onOrders(List.of(), fact.amountMinor(), fact.amountMinor(), fact.currency())
              .withTenant(tenant),
          () ->
              payments.tryInsertRecorded(fact, tenant)
                  ? book(locks.lock(fact.derivedId()), arrival)
                  : plan(fact, operatorsTenant, arrival).execute()); // A concurrent call was first.
    }
    Payment payment = known.get().payment(knownIds.get(0));
    Receipt receipt = known.get().current();
    boolean isVisible =
        operatorsTenant == null
            || orders
                .lock(payment.relatedOrderId())
                .map(Order::tenant)
                .or(() -> Optional.ofNullable(payment.tenant()))
                .equals(Optional.of(operatorsTenant));
    // Release 1.3.0 has confirmed a split record although all its shares were dismissed.
    boolean isGone = receipt.parts().isEmpty() && payment.confirmation() != null;
    if (isVisible && payment.hasAmountOf(fact) && !isGone && !payment.isDismissedAsUnconfirmed()) {
      return PaymentResolutionService.repeated(payment);
    }
    boolean isCorrectable =
        isGone
            || (payment.isUnconfirmed()
                && payment.orderId() == null
                && receipt.isOnlyPartAndRefunded(payment.id()));
    if (!isVisible || !isCorrectable || !fact.currency().equals(payment.currency())) {
      return PaymentResolutionService.rejected(PaymentProblem.referenceUsed());
    }
    // Lowering the amount takes money from the books, as dismissing the payment would.
    long minor = Math.max(fact.amountMinor(), receipt.amountMinor());
    return Plan.of(
        MoneyAtRisk.onOrders(List.of(), fact.amountMinor(), minor, fact.currency())
            .withTenant(tenant),
        () -> {
          known.get().recordAgain(payment, fact.amountMinor());
          return book(known.get(), arrival);
        });
  }

  private ResolutionResult book(LockedReceipt receipt, Arrival arrival) {
    bookkeeper.book(receipt, arrival);
    return new ResolutionResult.Resolved(PaymentView.of(receipt.payment(receipt.id())), false);
  }
}
