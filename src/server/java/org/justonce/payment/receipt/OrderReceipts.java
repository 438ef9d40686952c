package org.justonce.payment.receipt;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.payment.reversal.PaymentReversalFact.State;

/**
 * The money behind one order.
 *
 * @param allocations oldest first
 * @param unmatched the refunds and disputes that name the order, but no known payment
 */
public record OrderReceipts(List<Allocation> allocations, List<UnmatchedReversal> unmatched) {

  /** The part of a receipt that pays the order. */
  public record Allocation(Receipt receipt, ReceiptPart part) {

    /** The reversals of the money that the order has received. */
    Stream<Reversal> reversals() {
      return receipt.reversals().stream()
          .filter(reversal -> reversal.shareOf(part) > 0 && !part.cameShortOf(reversal));
    }

    /** The part, less what had gone back before an operator applied it, and is still gone. */
    long receivedMinor() {
      long goneMinor =
          Receipt.sum(
              receipt.reversals(),
              each -> each.takesMoney() && part.cameShortOf(each) ? each.shareOf(part) : 0);
      return Math.max(0, part.amountMinor() - goneMinor);
    }

    long sumOfShares(Predicate<Reversal> isCounted) {
      return Receipt.sum(reversals().filter(isCounted).toList(), each -> each.shareOf(part));
    }

    /** Whether this allocation had such a loss before the other one was applied. */
    boolean isReplacedBy(Allocation other, Predicate<Reversal> isLoss) {
      return reversals()
          .filter(isLoss)
          .anyMatch(loss -> !loss.reportedAt().isAfter(other.part.appliedAt()));
    }
  }

  /** A refund or dispute that has taken money, and whose payment is not known. */
  public record UnmatchedReversal(String id, String provider, State state, long amountMinor) {
    static UnmatchedReversal read(ResultSet row) throws SQLException {
      State state = State.valueOf(row.getString(3));
      return new UnmatchedReversal(row.getString(1), row.getString(2), state, row.getLong(4));
    }
  }

  long reversedMinor(State state) {
    return Receipt.sum(allocations, each -> each.receipt().reversedMinor(each.part(), state))
        + Receipt.sum(
            unmatched, reversal -> reversal.state() == state ? reversal.amountMinor() : 0);
  }

  /**
   * The part of the allocations that is outstanding again ("lost"): lost disputes, the refunds from
   * before the order was paid, and what a payment lacked when an operator applied it. An
   * overpayment that was refunded cannot make up for them, and so counts as lost too. For example,
   * 60 and 60 pay an order of 100, and 20 are refunded. If 60 are then lost, this is 80, and 100 -
   * 120 + 80 = 60 are owed.
   *
   * <p>Money that replaces a lost payment is no overpayment. It begins a new round of payments,
   * whose excess is measured against what was due then.
   *
   * @param dueAgainUntil the {@link #lastRefundAt} from before the order was paid; null for none
   */
  long lostMinor(long totalMinor, Instant dueAgainUntil) {
    Predicate<Reversal> isRefund = reversal -> reversal.state() == State.DONE;
    Predicate<Reversal> isLoss =
        isRefund
            .and(refund -> dueAgainUntil != null && !refund.reportedAt().isAfter(dueAgainUntil))
            .or(dispute -> dispute.state() == State.LOST);
    long lostMinor =
        Receipt.sum(allocations, each -> each.part().amountMinor() - each.receivedMinor());
    long dueMinor = totalMinor;
    for (List<Allocation> round : rounds(isLoss)) {
      long paidMinor = Receipt.sum(round, Allocation::receivedMinor);
      long takenMinor =
          Receipt.sum(round, each -> Math.min(each.receivedMinor(), each.sumOfShares(isLoss)));
      long refundedExcessMinor =
          Math.min(
              Receipt.sum(round, each -> each.sumOfShares(isRefund.and(isLoss.negate()))),
              Math.max(0, paidMinor - dueMinor));
      long goneMinor = takenMinor == 0 ? 0 : Math.min(paidMinor, takenMinor + refundedExcessMinor);
      lostMinor += goneMinor;
      dueMinor = Math.max(0, dueMinor - paidMinor + goneMinor);
    }
    return lostMinor;
  }

  private List<List<Allocation>> rounds(Predicate<Reversal> isLoss) {
    List<List<Allocation>> rounds = new ArrayList<>();
    for (Allocation next :
        allocations.stream()
            .sorted(Comparator.comparing(each -> each.part().appliedAt()))
            .toList()) {
      if (rounds.isEmpty()
          || rounds.get(rounds.size() - 1).stream()
              .anyMatch(earlier -> earlier.isReplacedBy(next, isLoss))) {
        rounds.add(new ArrayList<>());
      }
      rounds.get(rounds.size() - 1).add(next);
    }
    return rounds;
  }

  /** When the latest refund of an allocation was reported. */
  public Optional<Instant> lastRefundAt() {
    return allocations.stream()
        .flatMap(Allocation::reversals)
        .filter(reversal -> reversal.state() == State.DONE)
        .map(Reversal::reportedAt)
        .max(Comparator.naturalOrder());
  }

  /** The refunds of the allocations that have begun, here or at a provider, and have not ended. */
  public long pendingMinor() {
    return Receipt.sum(allocations, each -> each.receipt().pendingMinor(each.part()));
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
