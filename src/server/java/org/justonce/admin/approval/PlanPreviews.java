package org.justonce.admin.approval;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.approval.MoneyRequest.Kind;
import org.justonce.admin.approval.PlanPreview.Line;
import org.justonce.business.TenantScope;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversalFact.State;
import org.justonce.security.CurrentCaller;

/** Describes a plan for the current operator. Transaction: the one that holds the plan's locks. */
record PlanPreviews(OrderQueries orders, PaymentQueries payments) {

  PlanPreview of(MoneyRequest request, MoneyAtRisk risk, boolean needsApproval) {
    Kind kind = request.kind();
    Optional<Receipt> receipt =
        kind == Kind.ASSIGN_REVERSAL
            ? payments.receiptOfReversal(request.targetId())
            : payments.receiptOf(request.targetId());
    Optional<ReceiptPart> part = receipt.flatMap(whole -> whole.part(request.targetId()));
    long reversedMinor = part.map(own -> receipt.get().reversedMinor(own)).orElse(0L);
    Set<State> reversalStates =
        Stream.concat(receipt.stream(), otherReceipt(request).stream())
            .flatMap(whole -> whole.reversals().stream())
            .map(Reversal::state)
            .collect(Collectors.toSet());
    Map<String, OrderEffect> byOrder = new LinkedHashMap<>();
    risk.effects().forEach(effect -> byOrder.merge(effect.orderId(), effect, OrderEffect::plus));
    return new PlanPreview(
        request,
        kind == Kind.REFUND_OF_UNAPPLIED_PAYMENT
            ? receipt.orElseThrow().refundable(part.orElseThrow()).refundableMinor()
            : risk.amountMinor(),
        risk.currency(),
        byOrder.values().stream()
            .filter(effect -> CurrentCaller.scope().includes(effect.tenant()))
            .filter(effect -> kind.showsOrder(effect))
            .map(effect -> lineOf(kind, effect, reversalStates))
            .toList(),
        Math.max(0, remainderMinor(request, risk, part) - reversedMinor),
        reversedMinor,
        needsApproval);
  }

  private Line lineOf(Kind kind, OrderEffect effect, Set<State> reversalStates) {
    if (kind == Kind.CANCEL_ORDER || kind == Kind.CAPTURE) {
      return new Line(effect, 0L, 0);
    }
    OrderView order = orders.find(TenantScope.ALL, effect.orderId()).orElseThrow();
    OrderBalance before = order.balance();
    // What is due again after a lost dispute, or after a refund of an open order, is calculated
    // only when the receipt is booked.
    boolean isOpen = order.status() == OrderStatus.INVENTORY_RESERVED;
    boolean movesRefund =
        kind.endsRefund()
            || kind == Kind.MARK_PAYMENT_REFUNDED
            || reversalStates.contains(State.DONE);
    boolean isDueUnknown =
        reversalStates.contains(State.LOST) || (movesRefund && (isOpen || before.lostMinor() > 0));
    if (kind.isAboutReversal()) {
      return new Line(effect, isDueUnknown ? null : effect.outstandingMinor(), 0);
    }
    OrderBalance after = before.plus(effect.netMinor(), effect.writeOffMinor());
    return new Line(
        // Money that arrives after all takes back a write-off, which the effect does not say.
        effect.withWriteOff(after.writtenOffMinor() - before.writtenOffMinor()),
        isDueUnknown && kind != Kind.APPLY_PAYMENT ? null : after.outstandingMinor(),
        Math.max(0, effect.netMinor() - before.collectibleMinor()));
  }

  private long remainderMinor(MoneyRequest request, MoneyAtRisk risk, Optional<ReceiptPart> part) {
    List<OrderEffect> effects = risk.effects();
    long gainMinor = effects.stream().mapToLong(OrderEffect::amountMinor).sum();
    return switch (request.kind()) {
      case SPLIT_PAYMENT -> risk.amountMinor() - gainMinor;
      case CANCEL_ORDER -> -gainMinor - effects.get(0).reversedMinor();
      case MOVE_PAYMENT -> unappliedMinor(part.stream().toList()) - gainMinor;
      case MERGE_PAYMENTS -> {
        Optional<ReceiptPart> other =
            otherReceipt(request).flatMap(whole -> whole.part(request.input().paymentId()));
        // A payment that was split is no part, and its shares stay as they are.
        yield part.isEmpty() || other.isEmpty()
            ? 0
            : unappliedMinor(List.of(part.get(), other.get())) - gainMinor;
      }
      default -> 0;
    };
  }

  /** The money behind parts that are one payment, less what orders are credited with for them. */
  private static long unappliedMinor(List<ReceiptPart> parts) {
    Comparator<ReceiptPart> reportsFirst =
        Comparator.comparing(
            part ->
                part.confirmation() == PaymentConfirmation.OPEN
                    || part.confirmation() == PaymentConfirmation.HELD);
    return parts.stream().min(reportsFirst).map(ReceiptPart::amountMinor).orElse(0L)
        - parts.stream()
            .filter(part -> part.orderId() != null)
            .mapToLong(ReceiptPart::amountMinor)
            .sum();
  }

  private Optional<Receipt> otherReceipt(MoneyRequest request) {
    return request.kind() == Kind.MERGE_PAYMENTS
        ? payments.receiptOf(request.input().paymentId())
        : Optional.empty();
  }
}
