package org.justonce.order.receipt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.order.value.PaymentReversalFact.State;
import org.justonce.order.value.Refundable;

/**
 * The money behind one order.
 *
 * @param allocations oldest first
 * @param unmatched the refunds and disputes that name the order, but no known payment
 */
public record OrderReceipts(List<Allocation> allocations, List<UnmatchedReversal> unmatched) {

  /** The part of a receipt that pays the order. */
  public record Allocation(Receipt receipt, ReceiptPart part) {

    /** What lost disputes have taken. An overpayment that was refunded cannot make up for them. */
    long lostMinor(long totalMinor) {
      long lostMinor = receipt.reversedMinor(part, State.LOST);
      long returnedExcessMinor =
          Math.min(
              receipt.reversedMinor(part, State.DONE),
              Math.max(0, part.amountMinor() - totalMinor));
      return lostMinor == 0 ? 0 : Math.min(part.amountMinor(), lostMinor + returnedExcessMinor);
    }
  }

  /** A refund or dispute that has taken money, and whose payment is not known. */
  public record UnmatchedReversal(String id, String provider, State state, long amountMinor) {}

  long reversedMinor(State state) {
    return Receipt.sum(allocations, each -> each.receipt().reversedMinor(each.part(), state))
        + Receipt.sum(
            unmatched, reversal -> reversal.state() == state ? reversal.amountMinor() : 0);
  }

  long lostMinor(long totalMinor) {
    return Receipt.sum(allocations, each -> each.lostMinor(totalMinor));
  }

  /** Returns a copy without this refund request, to check whether the refund still fits. */
  public OrderReceipts withoutRequest(String refundId) {
    return new OrderReceipts(
        allocations.stream()
            .map(each -> new Allocation(each.receipt().withoutRequest(refundId), each.part()))
            .toList(),
        unmatched);
  }

  /**
   * The refundable amount of each allocation. An unmatched reversal may be of the same money under
   * another reference. It is therefore deducted from its provider's allocations first, then from
   * the others.
   */
  public List<Refundable> refundables() {
    List<Refundable> refundables = new ArrayList<>();
    Map<String, Long> remainingByReceipt = new HashMap<>();
    for (Allocation each : allocations) {
      Receipt receipt = each.receipt();
      long remainingMinor =
          remainingByReceipt.getOrDefault(
              receipt.id(), receipt.remainingMinor(each.part().currency()));
      Refundable refundable = receipt.refundable(each.part()).limitedTo(remainingMinor);
      remainingByReceipt.put(receipt.id(), remainingMinor - refundable.refundableMinor());
      refundables.add(refundable);
    }
    for (UnmatchedReversal reversal : unmatched) {
      long uncoveredMinor =
          deduct(reversal.amountMinor(), refundables, reversal.provider()::equals);
      deduct(uncoveredMinor, refundables, anyProvider -> true);
    }
    return refundables;
  }

  /** As {@link #refundables()}, for one allocation or, if the id is null, for all. */
  public List<Refundable> refundables(String partId) {
    return refundables().stream()
        .filter(each -> partId == null || each.paymentId().equals(partId))
        .toList();
  }

  public Receipt receiptOf(String partId) {
    return allocations.stream()
        .filter(each -> each.part().id().equals(partId))
        .findFirst()
        .orElseThrow()
        .receipt();
  }

  /** The id of the part from which a refund was requested. */
  public Optional<String> partOfRequest(String refundId) {
    return allocations.stream()
        .flatMap(each -> each.receipt().request(refundId).stream())
        .map(RequestedRefund::partId)
        .findFirst();
  }

  /** Deducts an amount from the matching providers' payments; returns the part not covered. */
  private static long deduct(
      long amountMinor, List<Refundable> payments, Predicate<String> providers) {
    long uncoveredMinor = amountMinor;
    for (int i = 0; i < payments.size(); i++) {
      Refundable one = payments.get(i);
      long deductedMinor =
          providers.test(one.provider()) ? Math.min(uncoveredMinor, one.refundableMinor()) : 0;
      uncoveredMinor -= deductedMinor;
      payments.set(i, one.limitedTo(one.refundableMinor() - deductedMinor));
    }
    return uncoveredMinor;
  }
}
