package org.justonce.accounting.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/**
 * Turns a receipt into the amounts that the journal must hold for it. Money of another application
 * on the same provider account is left out. If two providers have reported the same money, its
 * entries name the receipt's provider.
 *
 * @param payments the receipt's payment rows, by id
 * @param orders the orders that these rows pay or were meant for, by id
 * @param arrival the cause of the change that is being recorded
 */
record ReceiptTargets(
    Receipt receipt,
    Map<String, Payment> payments,
    Map<String, OrderLabel> orders,
    ReversalRows reversalRows,
    Arrival arrival) {

  /** What a journal entry shows of its order. */
  record OrderLabel(String id, String tenant, String reference) {}

  static ReceiptTargets of(Database database, LockedReceipt receipt, Arrival arrival) {
    List<String> orderIds =
        receipt.rows().stream()
            .map(Payment::relatedOrderId)
            .filter(Identifiers::isWellFormed)
            .distinct()
            .toList();
    List<OrderLabel> orders =
        orderIds.isEmpty()
            ? List.of()
            : database.readWithoutWaiting(
                "SELECT id, tenant, reference FROM customer_order WHERE id IN (%s)"
                    .formatted(Journal.placeholders(orderIds.size())),
                row -> new OrderLabel(row.getString(1), row.getString(2), row.getString(3)),
                orderIds.toArray());
    return new ReceiptTargets(
        receipt.current(),
        receipt.rows().stream().collect(Collectors.toMap(Payment::id, Function.identity())),
        orders.stream().collect(Collectors.toMap(OrderLabel::id, Function.identity())),
        new ReversalRows(database),
        arrival);
  }

  /** Returns all targets, given the journal's balance and the payments changed since then. */
  List<TargetAmount> all(Map<Position, Long> journal, List<String> changedIds) {
    List<TargetAmount> targets = new ArrayList<>();
    for (ReceiptPart part : receipt.parts()) {
      if (isOurs(part)) {
        targets.add(ofPayment(part));
        if (part.use() == ReceiptPart.Use.MARKED_REFUNDED) {
          targets.add(ofManualRefund(part, journal, changedIds.contains(part.id())));
        }
      }
    }
    boolean isOurReceipt = receipt.part(receipt.id()).map(this::isOurs).orElse(true);
    for (Reversal reversal : receipt.reversals()) {
      if (isOurReceipt && reversal.takesMoney() && !isCountedAtOtherProvider(reversal)) {
        receipt.parts().forEach(part -> targets.add(ofShare(reversal, part)));
        targets.add(ofUnassigned(reversal));
      }
    }
    return targets.stream().filter(target -> target.amountMinor() != 0).toList();
  }

  private boolean isCountedAtOtherProvider(Reversal reversal) {
    return receipt.parts().isEmpty() && reversalRows.isLegacyStripeCopy(reversal.id());
  }

  private boolean isOurs(ReceiptPart part) {
    return !payments.get(part.id()).isOfOtherApplication();
  }

  private TargetAmount ofPayment(ReceiptPart part) {
    Payment row = payments.get(part.id());
    // A row that a split has made counts as having arrived by the channel of the original.
    Door channel = payments.getOrDefault(row.splitFrom(), row).channel();
    return new TargetAmount(
        positionOf(part, EntryKind.PAYMENT, part.id(), receipt.provider(), null),
        part.amountMinor(),
        row.recordedAt(),
        channel == arrival.door() ? arrival : new Arrival(channel, null, null));
  }

  /**
   * The refund that an operator has made elsewhere, and noted by "mark as refunded". It is what was
   * left of the part then: 70, if 30 of 100 were disputed. A refund that the provider reports later
   * is this same refund, and so is deducted too, whatever its result. If that dispute is won, only
   * the journal still knows that 70 were sent, so the amount is capped by the journal's.
   */
  private TargetAmount ofManualRefund(
      ReceiptPart part, Map<Position, Long> journal, boolean isNewlyMarked) {
    Payment row = payments.get(part.id());
    long refundMinor = part.amountMinor();
    long capMinor = refundedMinor(journal, part, part.id());
    boolean isCapped = false;
    for (Reversal reversal : receipt.reversals()) {
      long shareMinor = reversal.shareOf(part);
      if (!reversal.reportedAt().isAfter(row.resolvedAt())) {
        refundMinor -= reversal.takesMoney() ? shareMinor : 0;
        isCapped |= !isNewlyMarked && !reversal.takesMoney() && shareMinor > 0;
      } else if (reversal.isRefund()) {
        refundMinor -= shareMinor;
        capMinor -=
            reversal.takesMoney() ? shareMinor - refundedMinor(journal, part, reversal.id()) : 0;
      }
    }
    return new TargetAmount(
        positionOf(part, EntryKind.REFUND, part.id(), receipt.provider(), null),
        -Math.max(0, isCapped ? Math.min(refundMinor, capMinor) : refundMinor),
        row.resolvedAt(),
        Arrival.byOperator(row.resolvedBy()));
  }

  /** What the journal has refunded of the part, under the id of a refund or of the marked row. */
  private static long refundedMinor(
      Map<Position, Long> journal, ReceiptPart part, String sourceId) {
    return journal.keySet().stream()
        .filter(each -> each.subject() == EntryKind.REFUND && each.sourceId().equals(sourceId))
        .filter(each -> part.id().equals(each.paymentId()))
        .mapToLong(each -> -journal.get(each))
        .sum();
  }

  private TargetAmount ofShare(Reversal reversal, ReceiptPart part) {
    return new TargetAmount(
        positionOf(
            part,
            subjectOf(reversal),
            reversal.id(),
            receipt.senderOf(reversal),
            reversal.reference()),
        -reversal.shareOf(part),
        reversal.reportedAt(),
        originOf(reversal));
  }

  private TargetAmount ofUnassigned(Reversal reversal) {
    return new TargetAmount(
        new Position(
            subjectOf(reversal),
            reversal.id(),
            reversal.currency(),
            receipt.senderOf(reversal),
            receipt.providerRef(),
            reversal.reference(),
            receipt.id(),
            owner(),
            null,
            null),
        -reversal.unassignedMinor(),
        reversal.reportedAt(),
        originOf(reversal));
  }

  private Position positionOf(
      ReceiptPart part, EntryKind subject, String sourceId, String provider, String reversalRef) {
    return new Position(
        subject,
        sourceId,
        part.currency(),
        provider,
        receipt.providerRef(),
        reversalRef,
        part.id(),
        tenantOf(part.id()),
        part.orderId(),
        part.orderId() == null ? null : orders.get(part.orderId()).reference());
  }

  /** The tenant of all parts, or else of the receipt's first row. */
  private String owner() {
    List<String> tenants =
        receipt.parts().stream().map(part -> tenantOf(part.id())).distinct().toList();
    return tenants.size() == 1 && tenants.get(0) != null ? tenants.get(0) : tenantOf(receipt.id());
  }

  /** The same rule as {@link TenantTable#tenantOfPayment}. */
  private String tenantOf(String paymentId) {
    Payment row = payments.get(paymentId);
    OrderLabel order = orders.get(row.relatedOrderId());
    return order == null ? row.tenant() : order.tenant();
  }

  /**
   * Who is named in the reversal's first entry: the shop or operator who requested it, however its
   * result arrives. An operator who only corrects the receipt has not caused it.
   */
  private Arrival originOf(Reversal reversal) {
    return receipt
        .requestOf(reversal)
        .map(
            request ->
                request.requestedBy() == null
                    ? Arrival.byApi()
                    : Arrival.byOperator(request.requestedBy()))
        .map(requester -> requester.withValueDate(arrival.valueDate()))
        .orElse(arrival.door() == Door.OPERATOR ? Arrival.byNobody() : arrival);
  }

  private static EntryKind subjectOf(Reversal reversal) {
    return reversal.isRefund() ? EntryKind.REFUND : EntryKind.DISPUTE;
  }
}
