package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.ReceiptPart.Use;
import org.justonce.payment.reversal.PaymentReversalFact.State;
import org.justonce.sql.Identifiers;

/**
 * Decides which parts of a receipt a refund or dispute takes its money from.
 *
 * <ol>
 *   <li>A refund that we requested belongs to the part that it was requested from.
 *   <li>A reversal that covers the whole receipt belongs to all parts.
 *   <li>One that exceeds the unallocated money, and equals the named order's share, belongs to that
 *       share.
 *   <li>Any other takes unallocated money first, and then the named or the only order's.
 * </ol>
 *
 * <p>What these rules leave open stays unassigned, until an operator says whose money it was.
 */
public final class ReversalAssignment {

  private final Receipt receipt;
  private final Reversal reversal;
  private final List<ReceiptPart> parts;
  private final Map<String, Long> shares;
  private long restMinor;

  private ReversalAssignment(Receipt receipt, Reversal reversal) {
    this.receipt = receipt.with(reversal.withShares(Map.of()));
    this.reversal = reversal;
    this.parts = receipt.partsIn(reversal.currency());
    this.shares = new HashMap<>(reversal.shares());
    this.restMinor = reversal.amountMinor() - reversal.assignedMinor();
  }

  /** Assigns every requested refund, and the unassigned amounts of the selected other reversals. */
  public static Receipt assign(Receipt receipt, Predicate<Reversal> isSelected) {
    Receipt result = receipt;
    for (Reversal reversal : receipt.reversals()) {
      Optional<ReceiptPart> requestedFrom = requestedFrom(receipt, reversal);
      if (requestedFrom.isPresent()) {
        result =
            result.with(
                reversal.withShares(Map.of(requestedFrom.get().id(), reversal.amountMinor())));
      } else if (isSelected.test(reversal)) {
        result =
            result.with(reversal.withShares(new ReversalAssignment(result, reversal).divide()));
      }
    }
    return result;
  }

  /**
   * Assigns a reversal that a report has just added or changed. It keeps its shares unless it has
   * grown, or they no longer hold.
   *
   * @param earlier the reversal before the report; empty if it is new
   */
  public static Receipt assignReported(
      Receipt receipt, String reversalId, Optional<Reversal> earlier) {
    Reversal reported = receipt.reversal(reversalId).orElseThrow();
    boolean keepsShares =
        earlier
            .filter(
                old ->
                    old.amountMinor() >= reported.amountMinor()
                        && old.unassignedMinor() >= reported.unassignedMinor())
            .isPresent();
    Receipt result =
        keepsShares
            ? assign(receipt, none -> false)
            : assignAnew(receipt, reversal -> reversal.id().equals(reversalId));
    // A refund that we requested has held its share since before its first report.
    Optional<Instant> heldSince =
        earlier.isPresent()
            ? earlier.filter(old -> old.state() != State.LOST).map(Reversal::reportedAt)
            : receipt.requestOf(reported).map(RequestedRefund::requestedAt);
    Reversal assigned = result.reversal(reversalId).orElseThrow();
    if (assigned.takesMoney() || assigned.shares().isEmpty() || heldSince.isEmpty()) {
      return result;
    }
    Predicate<Reversal> isDoubtful =
        later -> later.reportedAt().isAfter(heldSince.get()) && mayReplace(result, later, assigned);
    return assign(withoutShares(result, isDoubtful), none -> false);
  }

  /**
   * Whether a reversal may have taken the money of one that has since failed or been won, although
   * it lies on another order. Either it repeats a refund of unallocated money, or it got its order
   * only because nothing else seemed to be left.
   */
  private static boolean mayReplace(Receipt receipt, Reversal later, Reversal undone) {
    Set<String> orderIds = receipt.sharesByOrder(later).keySet();
    Set<String> freedOrderIds = receipt.sharesByOrder(undone).keySet();
    boolean repeatsRefund =
        freedOrderIds.isEmpty()
            && undone.isRefund()
            && later.isRefund()
            && later.amountMinor() == undone.amountMinor();
    boolean tookTheRest =
        later.amountMinor() <= undone.amountMinor()
            && Receipt.sum(receipt.partsIn(undone.currency()), receipt::keptMinor)
                <= undone.amountMinor()
            && !orderIds.equals(Collections.singleton(later.namedOrderId()));
    return later.takesMoney()
        && !freedOrderIds.containsAll(orderIds)
        && (repeatsRefund || tookTheRest);
  }

  /** Assigns the reversals that have lost their part, because the receipt's parts have changed. */
  public static Receipt assignAfterChange(Receipt before, Receipt after) {
    Predicate<Reversal> hasLostShares =
        reversal ->
            before
                .reversal(reversal.id())
                .filter(old -> old.unassignedMinor() < reversal.unassignedMinor())
                .isPresent();
    return assign(after, after.parts().size() == 1 ? Reversal::takesMoney : hasLostShares);
  }

  /** Divides the selected reversals as if they were reported only now. */
  public static Receipt assignAnew(Receipt receipt, Predicate<Reversal> isSelected) {
    List<String> ids = receipt.reversals().stream().filter(isSelected).map(Reversal::id).toList();
    return assign(withoutShares(receipt, isSelected), reversal -> ids.contains(reversal.id()));
  }

  private static Receipt withoutShares(Receipt receipt, Predicate<Reversal> isSelected) {
    Receipt result = receipt;
    for (Reversal reversal : receipt.reversals().stream().filter(isSelected).toList()) {
      result = result.with(reversal.withShares(Map.of()));
    }
    return result;
  }

  /**
   * Assigns the reversals of a part that is split to some of its shares: first to the remainder,
   * and then to all, the only or the named one.
   *
   * @return the receipt with only these shares as its parts
   */
  public static Receipt assignToShares(Receipt receipt, String partId, List<ReceiptPart> shares) {
    Receipt result = receipt.withParts(shares);
    for (Reversal reversal : receipt.reversals()) {
      Map<String, Long> ofOtherParts = new HashMap<>(reversal.shares());
      if (ofOtherParts.remove(partId) != null && reversal.takesMoney()) {
        ReversalAssignment rest = new ReversalAssignment(result, reversal.withShares(ofOtherParts));
        result = result.with(reversal.withShares(rest.divideAmongShares()));
      }
    }
    return result;
  }

  private Map<String, Long> divideAmongShares() {
    take(withUse(Use.UNALLOCATED, parts), this::availableMinor);
    List<ReceiptPart> allocations = withUse(Use.ALLOCATED, parts);
    boolean isClear =
        allocations.size() == 1 || restMinor >= Receipt.sum(allocations, this::availableMinor);
    take(
        allocations,
        part ->
            isClear || part.orderId().equals(reversal.namedOrderId()) ? availableMinor(part) : 0);
    return shares;
  }

  /**
   * Divides the reversals that release 1.1.0 has left on no part, and those of the whole receipt
   * that it has booked on no order. The others stay, and the money check lists any excess.
   */
  public static Receipt assignUnlinked(Receipt receipt) {
    Receipt cleared =
        withoutShares(
            receipt,
            reversal ->
                !reversal.isSaved()
                    && reversal.takesMoney()
                    && receipt.sharesByOrder(reversal).isEmpty()
                    && reversal.amountMinor() >= receipt.amountMinor());
    return assign(
        cleared,
        reversal -> !reversal.isSaved() && reversal.takesMoney() && reversal.shares().isEmpty());
  }

  /**
   * Why an operator cannot give a reversal these shares; empty if they are possible. A reversal
   * that has failed or been won can be assigned too, since a restore may have lost its assignment,
   * and that order's shop still waits for the end.
   */
  public static Optional<Refusal> check(Receipt receipt, Reversal assigned) {
    if (requestedFrom(receipt, assigned).isPresent()) {
      return Optional.of(
          PaymentProblem.conflict("A refund that was requested here cannot be assigned."));
    }
    List<ReceiptPart> parts = receipt.partsIn(assigned.currency());
    long excessMinor =
        Math.max(0, assigned.amountMinor() - Receipt.sum(parts, ReceiptPart::amountMinor));
    long fittingShares =
        parts.stream()
            .filter(
                part ->
                    assigned.shareOf(part) > 0
                        && assigned.shareOf(part) - excessMinor <= part.amountMinor())
            .count();
    return fittingShares == assigned.shares().size()
            && assigned.assignedMinor() == assigned.amountMinor()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                PaymentProblem.AMOUNT_MISMATCH,
                "The shares must add up to %s, and each must fit a payment of this receipt."
                    .formatted(AmountFormat.of(assigned.amountMinor(), assigned.currency()))));
  }

  private static Optional<ReceiptPart> requestedFrom(Receipt receipt, Reversal reversal) {
    return receipt.requestOf(reversal).flatMap(request -> receipt.part(request.partId()));
  }

  /** Whether the report may be of a refund that we have sent, and whose response is outstanding. */
  public static boolean awaitsResponse(Receipt receipt, Reversal reversal) {
    return receipt.requests().stream().anyMatch(request -> request.mayBeReportedAs(reversal));
  }

  private Map<String, Long> divide() {
    if (parts.size() == 1 || restMinor >= Receipt.sum(parts, ReceiptPart::amountMinor)) {
      take(parts, ReceiptPart::amountMinor);
      take(parts, part -> restMinor);
    } else if (!awaitsResponse(receipt, reversal)) {
      divideAmongSeveralParts();
    }
    return shares;
  }

  private void divideAmongSeveralParts() {
    List<ReceiptPart> named =
        parts.stream()
            .filter(
                part ->
                    reversal.namedOrderId() != null
                        && reversal.namedOrderId().equals(part.relatedOrderId()))
            .toList();
    List<ReceiptPart> allocations = withUse(Use.ALLOCATED, parts);
    List<ReceiptPart> ofOnlyOrder = receipt.onlyOrderId().isPresent() ? allocations : List.of();
    // A refund of exactly the amount that an operator marked as refunded confirms that note.
    take(
        withUse(Use.MARKED_REFUNDED, parts),
        part ->
            reversal.isRefund() && part.amountMinor() - receipt.reversedMinor(part) == restMinor
                ? restMinor
                : 0);
    long leftMinor = Receipt.sum(parts, this::availableMinor);
    // A refund of more than is left may repeat one order's refund, whose failure is not known yet.
    boolean mayBeRepeat = reversal.isRefund() && !allocations.equals(ofOnlyOrder);
    if (restMinor == leftMinor || (restMinor > leftMinor && !mayBeRepeat)) {
      take(parts, this::availableMinor);
      take(ofOnlyOrder, part -> restMinor);
    } else if (Identifiers.isWellFormed(reversal.refundId())) {
      // We requested this refund from a certain part, but a database restore has lost the request.
      take(ofOnlyOrder.equals(parts) ? parts : withUse(Use.ALLOCATED, named), this::availableMinor);
    } else if (!named.isEmpty() && withUse(Use.POSSIBLE_DUPLICATE, named).equals(named)) {
      take(named, this::availableMinor);
    } else {
      if (Receipt.sum(withUse(Use.UNALLOCATED, parts), this::availableMinor) < restMinor) {
        take(
            withUse(Use.ALLOCATED, named),
            part -> availableMinor(part) == restMinor ? restMinor : 0);
      }
      take(withUse(Use.UNALLOCATED, named), this::availableMinor);
      take(withUse(Use.UNALLOCATED, parts), this::availableMinor);
      take(named, this::availableMinor);
      take(ofOnlyOrder, this::availableMinor);
      if (allocations.equals(ofOnlyOrder)) {
        take(withUse(Use.POSSIBLE_DUPLICATE, parts), this::availableMinor);
      }
    }
  }

  /**
   * What is left of the part after its reversals and the refunds that the provider has accepted.
   */
  private long availableMinor(ReceiptPart part) {
    long acceptedMinor =
        Receipt.sum(
            receipt.requests(),
            request ->
                request.isPending()
                        && request.refundRef() != null
                        && part.id().equals(request.partId())
                    ? request.amountMinor()
                    : 0);
    return Math.max(
        0, receipt.keptMinor(part) - acceptedMinor - shares.getOrDefault(part.id(), 0L));
  }

  private void take(List<ReceiptPart> sources, ToLongFunction<ReceiptPart> limit) {
    for (ReceiptPart part : sources) {
      long takenMinor = Math.min(restMinor, limit.applyAsLong(part));
      if (takenMinor > 0) {
        shares.merge(part.id(), takenMinor, Long::sum);
        restMinor -= takenMinor;
      }
    }
  }

  private static List<ReceiptPart> withUse(Use use, List<ReceiptPart> candidates) {
    return candidates.stream().filter(part -> part.use() == use).toList();
  }
}
