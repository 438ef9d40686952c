package org.justonce.admin.approval;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.business.Refusal;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.receipt.OrderReceipts.Allocation;
import org.justonce.payment.receipt.Receipt;

/**
 * Compares the balances of a request's orders and payments with those that it was made for.
 *
 * <p>Transaction: the one that holds the plan's locks.
 */
record BalanceCheck(PaymentQueries payments) {

  /** Why the request cannot be carried out by its command's current plan; empty if it can. */
  Optional<String> whyOutdated(Approval approval, Plan<?> plan) {
    MoneyAtRisk risk = plan.risk().orElse(null);
    if (risk == null) {
      return Optional.of(plan.rejection().map(Refusal::detail).orElse("This was already done."));
    }
    if (risk.atRiskMinor() > approval.stake().amountMinor()) {
      return Optional.of("More money is at stake than when it was requested.");
    }
    boolean areOrdersUnchanged =
        approval.hasPlan()
            ? approval.effects().equals(risk.effects())
            : areOrdersUntouched(approval, risk);
    if (!areOrdersUnchanged) {
      return Optional.of("The order's balance has changed since it was requested.");
    }
    boolean arePaymentsUnchanged =
        approval.payments() == null
            ? arePaymentsUntouched(approval, risk)
            : approval.payments().equals(balancesOf(approval.request(), risk));
    return arePaymentsUnchanged
        ? Optional.empty()
        : Optional.of("The payment's balance has changed since it was requested.");
  }

  /** Of the payments that the command names, that its refund comes from, or that it assigns to. */
  List<PaymentBalance> balancesOf(MoneyRequest request, MoneyAtRisk risk) {
    String targetId = request.targetId();
    Stream<Allocation> named =
        Stream.of(targetId, risk.paymentId(), request.input().paymentId())
            .filter(Objects::nonNull)
            .distinct()
            .flatMap(
                id -> partsOf(payments.receiptOf(id)).filter(each -> each.part().id().equals(id)));
    Stream<Allocation> others =
        risk.isOutflow() ? allocationsOf(risk) : partsOf(payments.receiptOfReversal(targetId));
    return Stream.concat(named, others)
        .map(each -> PaymentBalance.of(each.receipt(), each.part(), targetId))
        .distinct()
        .sorted(Comparator.comparing(PaymentBalance::paymentId))
        .toList();
  }

  private static Stream<Allocation> partsOf(Optional<Receipt> found) {
    return found.stream()
        .flatMap(receipt -> receipt.parts().stream().map(part -> new Allocation(receipt, part)));
  }

  private Stream<Allocation> allocationsOf(MoneyAtRisk risk) {
    return risk.effects().stream()
        .map(OrderEffect::orderId)
        .flatMap(orderId -> payments.allocationsOf(orderId).stream());
  }

  /**
   * Release 1.1.0 stored no balance, so any refund may be newer than the request. So may any
   * payment, unless the request takes money from the order.
   */
  private boolean areOrdersUntouched(Approval approval, MoneyAtRisk risk) {
    return risk.effects().stream().allMatch(effect -> effect.reversedMinor() == 0)
        && (risk.isOutflow()
            || (risk.atRiskMinor() == approval.stake().amountMinor()
                && allocationsOf(risk).findAny().isEmpty()));
  }

  /**
   * Releases up to 1.3.0 stored no balances of payments. So money leaves only if nothing has gone
   * back that the balance of an order does not show.
   */
  private boolean arePaymentsUntouched(Approval approval, MoneyAtRisk risk) {
    if (!risk.isOutflow()) {
      return true;
    }
    boolean hasOrder = !risk.effects().isEmpty();
    return approval.stake().movedMinor() == risk.amountMinor()
        && balancesOf(approval.request(), risk).stream()
            .allMatch(
                payment ->
                    payment.unassignedMinor() == 0 && (hasOrder || payment.reversedMinor() == 0));
  }
}
