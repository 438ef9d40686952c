package org.justonce.payment.receipt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.receipt.Receipt.PendingRefund;

/**
 * The rows of one receipt as the database has them. {@link LockedReceipt} and {@link
 * LockedReversals} keep them up to date while they change them.
 */
final class StoredReceipt {

  /** The payment rows, of which the first gives the receipt its id, provider and reference. */
  final List<Payment> rows;

  /** The reversals by id. A share may still name a row that has been dismissed. */
  final Map<String, Reversal> reversals = new TreeMap<>();

  final Map<String, RequestedRefund> requests = new TreeMap<>();
  final List<PendingRefund> pendingRefunds;

  /** The confirmation that the first row has stored. The shares of its split have the same. */
  private final PaymentConfirmation storedConfirmation;

  /** What that confirmation is by now, since a hold may have been reported or captured. */
  private final PaymentConfirmation currentConfirmation;

  StoredReceipt(ReceiptReader reader) {
    rows = new ArrayList<>(reader.rows());
    storedConfirmation = rows.get(0).confirmation();
    currentConfirmation = reader.currentConfirmation();
    reader.reversals().forEach(this::put);
    reader.requests().forEach(request -> requests.put(request.id(), request));
    pendingRefunds = new ArrayList<>(reader.pendingRefunds());
  }

  String id() {
    return rows.getFirst().id();
  }

  void put(Reversal reversal) {
    reversals.put(reversal.id(), reversal);
  }

  Optional<Payment> row(String paymentId) {
    return rows.stream().filter(row -> row.id().equals(paymentId)).findFirst();
  }

  Receipt toReceipt() {
    Payment first = rows.get(0);
    List<ReceiptPart> parts =
        rows.stream()
            .filter(Payment::holdsMoney)
            .sorted(
                Comparator.comparing((Payment row) -> !row.equals(first))
                    .thenComparing(Payment::recordedAt)
                    .thenComparing(Payment::id))
            .map(
                row ->
                    ReceiptPart.of(
                        row,
                        first,
                        row.confirmation() == storedConfirmation
                            ? currentConfirmation
                            : row.confirmation()))
            .toList();
    return new Receipt(
        first.id(),
        first.provider(),
        first.providerRef(),
        first.currency(),
        parts,
        reversals.values().stream().map(reversal -> reversal.withOnlyValidShares(parts)).toList(),
        List.copyOf(requests.values()),
        pendingRefunds.stream()
            .filter(pending -> !hasEnded(pending))
            .map(this::redirectedIfMerged)
            .toList());
  }

  /** Whether any of the receipt's providers has reported the result of this refund. */
  private boolean hasEnded(PendingRefund pending) {
    return reversals.values().stream()
        .anyMatch(
            reversal ->
                reversal.isRefund() && reversal.reference().equals(pending.report().refundRef()));
  }

  private PendingRefund redirectedIfMerged(PendingRefund pending) {
    return new PendingRefund(
        pending.report(),
        pending.provider(),
        row(pending.partId()).map(Payment::settledAsId).orElse(pending.partId()));
  }
}
