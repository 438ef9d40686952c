package org.justonce.order.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.justonce.order.ownership.TenantTable;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Door;
import org.justonce.platform.Database;
import org.justonce.platform.StoredInstant;

/**
 * Turns a receipt into the amounts that the journal must hold for it. Money of another application
 * on the same provider account is left out.
 *
 * @param details by payment id
 * @param arrival the cause of the change that is being recorded
 */
record ReceiptHoldings(
    Receipt receipt, Map<String, Details> details, ReversalRows rows, Arrival arrival) {

  /** What the journal needs of a payment row beside its amounts. */
  record Details(
      String id,
      String tenant,
      String orderReference,
      boolean isOfOtherApplication,
      Door channel,
      Instant recordedAt,
      Instant resolvedAt,
      String resolvedBy) {

    private static Details read(ResultSet row) throws SQLException {
      return new Details(
          row.getString("id"),
          row.getString("owner"),
          row.getString("order_reference"),
          !row.getString("status").equals("APPLIED")
              && "other-application".equals(row.getString("reason")),
          Door.valueOf(row.getString("door")),
          StoredInstant.of(row.getTimestamp("recorded_at")),
          StoredInstant.of(row.getTimestamp("resolved_at")),
          row.getString("resolved_by"));
    }
  }

  static ReceiptHoldings load(
      Database database, Receipt receipt, List<String> paymentIds, Arrival arrival) {
    String sql =
        """
        SELECT p.id, p.status, p.reason, p.recorded_at, p.resolved_at, p.resolved_by, %s AS owner,
        COALESCE((SELECT t.door FROM payment t WHERE t.id = p.split_id), p.door) AS door,
        (SELECT o.reference FROM customer_order o WHERE o.id = p.order_id) AS order_reference
        FROM payment p WHERE p.id IN (%s)"""
            .formatted(
                TenantTable.tenantOfPayment("p"),
                String.join(", ", Collections.nCopies(paymentIds.size(), "?")));
    return new ReceiptHoldings(
        receipt,
        database.readWithoutWaiting(sql, Details::read, paymentIds.toArray()).stream()
            .collect(Collectors.toMap(Details::id, Function.identity())),
        new ReversalRows(database),
        arrival);
  }

  /**
   * Returns all holdings.
   *
   * @param standingNoteMinor gives for a payment's id the refund that the journal holds on an
   *     operator's note, or no limit if the payment has changed since it was recorded
   */
  List<Holding> all(ToLongFunction<String> standingNoteMinor) {
    List<Holding> holdings = new ArrayList<>();
    for (ReceiptPart part : receipt.parts()) {
      if (isOurs(part)) {
        holdings.add(ofPayment(part));
        if (part.use() == ReceiptPart.Use.MARKED_REFUNDED) {
          holdings.add(ofNotedRefund(part, standingNoteMinor.applyAsLong(part.id())));
        }
      }
    }
    if (receipt.part(receipt.id()).map(this::isOurs).orElse(true)) {
      for (Reversal reversal : receipt.reversals()) {
        if (reversal.takesMoney() && !(receipt.parts().isEmpty() && rows.isCopy(reversal.id()))) {
          receipt.parts().forEach(part -> holdings.add(ofShare(reversal, part)));
          holdings.add(ofUnassigned(reversal));
        }
      }
    }
    return holdings.stream().filter(holding -> holding.amountMinor() != 0).toList();
  }

  /** When the receipt's money was applied to the order; now if none of it is. */
  Instant appliedAt(String orderId) {
    return receipt
        .allocationOf(orderId)
        .map(part -> details.get(part.id()))
        .map(row -> Objects.requireNonNullElse(row.resolvedAt(), row.recordedAt()))
        .orElseGet(StoredInstant::now);
  }

  private boolean isOurs(ReceiptPart part) {
    return !details.get(part.id()).isOfOtherApplication();
  }

  private Holding ofPayment(ReceiptPart part) {
    Details row = details.get(part.id());
    return new Holding(
        positionOf(part, EntryKind.PAYMENT, part.id(), null),
        part.amountMinor(),
        row.recordedAt(),
        row.channel() == arrival.door() ? arrival : new Arrival(row.channel(), null, null));
  }

  /**
   * An operator's note stands for what was left of the part. A refund that is reported later
   * replaces it, also if that refund fails. A later dispute takes the money a second time, and
   * undoing an earlier refund or dispute does not add to the note.
   */
  private Holding ofNotedRefund(ReceiptPart part, long standingMinor) {
    Details row = details.get(part.id());
    long notedMinor = part.amountMinor();
    long limitMinor = Long.MAX_VALUE;
    for (Reversal reversal : receipt.reversals()) {
      boolean isLater = reversal.reportedAt().isAfter(row.resolvedAt());
      if (isLater ? reversal.isRefund() : reversal.takesMoney()) {
        notedMinor -= reversal.shareOf(part);
      } else if (!isLater && reversal.shareOf(part) > 0) {
        limitMinor = standingMinor;
      }
    }
    return new Holding(
        positionOf(part, EntryKind.REFUND, part.id(), null),
        -Math.max(0, Math.min(notedMinor, limitMinor)),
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

  /** Money that two providers have reported lies at the receipt's provider, and leaves it too. */
  private Position positionOf(
      ReceiptPart part, EntryKind subject, String sourceId, String reversalRef) {
    Details row = details.get(part.id());
    return new Position(
        subject,
        sourceId,
        part.currency(),
        receipt.provider(),
        receipt.providerRef(),
        reversalRef,
        part.id(),
        row.tenant(),
        part.orderId(),
        row.orderReference());
  }

  /** The tenant of all parts, or else of the receipt's first row. */
  private String owner() {
    List<String> tenants =
        receipt.parts().stream().map(part -> details.get(part.id()).tenant()).distinct().toList();
    return tenants.size() == 1 && tenants.get(0) != null
        ? tenants.get(0)
        : details.get(receipt.id()).tenant();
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
