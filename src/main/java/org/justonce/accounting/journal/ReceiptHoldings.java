package org.justonce.accounting.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.Payment;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;

/**
 * Turns a receipt into the amounts that the journal must hold for it. Money of another application
 * on the same provider account is left out.
 *
 * @param payments the receipt's payment rows, by id
 * @param orders the orders that these rows pay or were meant for, by id
 * @param arrival the cause of the change that is being recorded
 */
record ReceiptHoldings(
    Receipt receipt,
    Map<String, Payment> payments,
    Map<String, OrderLabel> orders,
    ReversalRows reversalRows,
    Arrival arrival) {

  /** What a journal entry shows of its order. */
  record OrderLabel(String id, String tenant, String reference) {}

  static ReceiptHoldings of(Database database, LockedReceipt receipt, Arrival arrival) {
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
    return new ReceiptHoldings(
        receipt.current(),
        receipt.rows().stream().collect(Collectors.toMap(Payment::id, Function.identity())),
        orders.stream().collect(Collectors.toMap(OrderLabel::id, Function.identity())),
        new ReversalRows(database),
        arrival);
  }

  /**
   * Returns the holdings of the receipt's payments, refunds and disputes.
   *
   * @param manualRefundCap returns the cap for {@link #ofManualRefund} by payment id: the amount
   *     that is journaled already, or {@code Long.MAX_VALUE} if the payment has changed since
   */
  List<Holding> all(ToLongFunction<String> manualRefundCap) {
    List<Holding> holdings = new ArrayList<>();
    for (ReceiptPart part : receipt.parts()) {
      if (isOurs(part)) {
        holdings.add(ofPayment(part));
        if (part.use() == ReceiptPart.Use.MARKED_REFUNDED) {
          holdings.add(ofManualRefund(part, manualRefundCap.applyAsLong(part.id())));
        }
      }
    }
    boolean isOurReceipt = receipt.part(receipt.id()).map(this::isOurs).orElse(true);
    for (Reversal reversal : receipt.reversals()) {
      if (isOurReceipt && reversal.takesMoney() && !isCountedAtOtherProvider(reversal)) {
        receipt.parts().forEach(part -> holdings.add(ofShare(reversal, part)));
        holdings.add(ofUnassigned(reversal));
      }
    }
    return holdings.stream().filter(holding -> holding.amountMinor() != 0).toList();
  }

  private boolean isCountedAtOtherProvider(Reversal reversal) {
    return receipt.parts().isEmpty() && reversalRows.isLegacyStripeCopy(reversal.id());
  }

  private boolean isOurs(ReceiptPart part) {
    return !payments.get(part.id()).isOfOtherApplication();
  }

  private Holding ofPayment(ReceiptPart part) {
    Payment row = payments.get(part.id());
    // A row that a split has made counts as having arrived by the channel of the original.
    Door channel = payments.getOrDefault(row.splitFrom(), row).door();
    return new Holding(
        positionOf(part, EntryKind.PAYMENT, part.id(), null),
        part.amountMinor(),
        row.recordedAt(),
        channel == arrival.door() ? arrival : new Arrival(channel, null, null));
  }

  /**
   * The refund that an operator has made outside this service, and noted by "mark as refunded". It
   * is what was left of the part at that time. A refund that the provider reports later is this
   * same refund, so it replaces the note, whatever its result. A later dispute takes further money.
   */
  private Holding ofManualRefund(ReceiptPart part, long capMinor) {
    Payment row = payments.get(part.id());
    long refundMinor = part.amountMinor();
    long limitMinor = Long.MAX_VALUE;
    for (Reversal reversal : receipt.reversals()) {
      boolean isLater = reversal.reportedAt().isAfter(row.resolvedAt());
      if (isLater ? reversal.isRefund() : reversal.takesMoney()) {
        refundMinor -= reversal.shareOf(part);
      } else if (!isLater && reversal.shareOf(part) > 0) {
        // An earlier reversal has since been undone, but the operator did not send its amount.
        limitMinor = capMinor;
      }
    }
    return new Holding(
        positionOf(part, EntryKind.REFUND, part.id(), null),
        -Math.max(0, Math.min(refundMinor, limitMinor)),
        row.resolvedAt(),
        Arrival.byOperator(row.resolvedBy()));
  }

  private Holding ofShare(Reversal reversal, ReceiptPart part) {
    return new Holding(
        positionOf(part, subjectOf(reversal), reversal.id(), reversal.reference()),
        -reversal.shareOf(part),
        reversal.reportedAt(),
        originOf(reversal));
  }

  private Holding ofUnassigned(Reversal reversal) {
    return new Holding(
        new Position(
            subjectOf(reversal),
            reversal.id(),
            reversal.currency(),
            receipt.provider(),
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

  /** If two providers have reported the same money, all its entries name the receipt's provider. */
  private Position positionOf(
      ReceiptPart part, EntryKind subject, String sourceId, String reversalRef) {
    return new Position(
        subject,
        sourceId,
        part.currency(),
        receipt.provider(),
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

  /** A requested refund was decided by its requester, however its result arrives. */
  private Arrival originOf(Reversal reversal) {
    return receipt
        .requestOf(reversal)
        .map(
            request ->
                request.requestedBy() == null
                    ? Arrival.byApi()
                    : Arrival.byOperator(request.requestedBy()))
        .orElse(arrival.door() == Door.OPERATOR ? Arrival.byNobody() : arrival);
  }

  private static EntryKind subjectOf(Reversal reversal) {
    return reversal.isRefund() ? EntryKind.REFUND : EntryKind.DISPUTE;
  }
}
