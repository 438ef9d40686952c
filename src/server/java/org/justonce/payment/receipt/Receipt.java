package org.justonce.payment.receipt;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.business.Refusal;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.reversal.PaymentReversalFact.State;
import org.justonce.payment.reversal.RefundStatus;

/**
 * The money that a provider received under one reference, and the calculation of its balance, in
 * minor units. Refunds and disputes ("reversals") belong to the receipt, and have shares in its
 * parts.
 *
 * @param id the id of the receipt's first payment row
 * @param providerRef the reference by which the provider knows the money
 * @param parts oldest first; empty if no money is behind the reference
 * @param pendingAtProvider the refunds that the provider has begun and not ended. It also has the
 *     rare finished refund of this money that is booked on another receipt.
 */
public record Receipt(
    String id,
    String provider,
    String providerRef,
    String currency,
    List<ReceiptPart> parts,
    List<Reversal> reversals,
    List<RequestedRefund> requests,
    List<PendingRefund> pendingAtProvider) {

  /** A refund that is pending at the provider, and the part that its report points to. */
  public record PendingRefund(ReportedRefund report, String provider, String partId) {}

  public Optional<ReceiptPart> part(String partId) {
    return parts.stream().filter(part -> part.id().equals(partId)).findFirst();
  }

  public Optional<Reversal> reversal(String reversalId) {
    return reversals.stream().filter(reversal -> reversal.id().equals(reversalId)).findFirst();
  }

  public List<ReceiptPart> partsIn(String someCurrency) {
    return parts.stream().filter(part -> part.currency().equals(someCurrency)).toList();
  }

  /** The order that the receipt pays; empty if it pays none or several. */
  public Optional<String> onlyOrderId() {
    List<String> orderIds =
        parts.stream().map(ReceiptPart::orderId).filter(Objects::nonNull).distinct().toList();
    return orderIds.size() == 1 ? Optional.of(orderIds.get(0)) : Optional.empty();
  }

  public long amountMinor() {
    return sum(partsIn(currency), ReceiptPart::amountMinor);
  }

  /** The money that pays no order, and that has not gone back. */
  public long unallocatedMinor() {
    return sum(
        partsIn(currency), part -> part.orderId() == null ? Math.max(0, keptMinor(part)) : 0);
  }

  /** The reversed money that an operator must assign to parts. */
  public long unassignedMinor() {
    return sum(
        reversals,
        reversal -> partsIn(reversal.currency()).isEmpty() ? 0 : reversal.unassignedMinor());
  }

  /** The amount of the part that is refunded or disputed. It may exceed the part. */
  public long reversedMinor(ReceiptPart part) {
    return sum(reversals, reversal -> reversal.takesMoney() ? reversal.shareOf(part) : 0);
  }

  /** As {@link #reversedMinor(ReceiptPart)}, but at most the part; 0 for a row that is no part. */
  public long returnedMinor(String partId) {
    return part(partId).map(part -> Math.min(part.amountMinor(), reversedMinor(part))).orElse(0L);
  }

  /** When the latest refund or dispute that takes money from the part was reported. */
  public Optional<Instant> lastReversedAt(String partId) {
    return reversals.stream()
        .filter(reversal -> reversal.takesMoney() && reversal.shares().containsKey(partId))
        .map(Reversal::reportedAt)
        .max(Comparator.naturalOrder());
  }

  long reversedMinor(ReceiptPart part, State state) {
    return sum(reversals, reversal -> reversal.state() == state ? reversal.shareOf(part) : 0);
  }

  /**
   * How much of the part is not safe to apply to an order: what has gone back or, if nothing has,
   * what pending refunds and open disputes of the receipt may still take.
   */
  public long missingMinor(ReceiptPart part) {
    return reversedMinor(part) > 0
        ? reversedMinor(part)
        : part.amountMinor() - refundableMinor(part);
  }

  /** Whether refunds and lost disputes have taken all of the part. */
  public boolean isReturned(ReceiptPart part) {
    return reversedMinor(part) - reversedMinor(part, State.OPEN) >= part.amountMinor();
  }

  /** Whether the receipt has a refund, and no other part that could bear it. */
  public boolean isOnlyPartAndRefunded(String partId) {
    return parts.size() == 1
        && part(partId).filter(part -> reversedMinor(part, State.DONE) > 0).isPresent();
  }

  /** Why an operator cannot decide about a part now: what is left of it is not certain. */
  public Optional<Refusal> refusalToUse(String partId) {
    if (part(partId).map(this::requestedMinor).orElse(0L)
            + unrequestedPendingMinor(
                refund ->
                    refund.report().status() == RefundStatus.PENDING && !spares(refund, partId))
        > 0) {
      return Optional.of(PaymentProblem.conflict("A refund of the payment is pending."));
    }
    return refusalWhileUnassigned();
  }

  public Optional<Refusal> refusalWhileUnassigned() {
    return Optional.of(
            PaymentProblem.conflict("A refund or dispute of this money must be assigned first."))
        .filter(any -> unassignedMinor() > 0);
  }

  /** Whether a dispute blocks all refunds, because it is open or was lost in another currency. */
  public boolean isFrozen() {
    return reversals.stream()
        .anyMatch(
            reversal ->
                reversal.isUndecided()
                    || (reversal.state() == State.LOST && partsIn(reversal.currency()).isEmpty()));
  }

  /** The most that can be refunded of the part, within what is left of the whole receipt. */
  public long refundableMinor(ReceiptPart part) {
    long ownMinor = keptMinor(part) - pendingMinor(part);
    return part.confirmation() == PaymentConfirmation.HELD
        ? 0
        : Math.max(0, Math.min(ownMinor, remainingMinor(part.currency())));
  }

  /** What pending refunds may take from the part, whether we or the provider's staff began them. */
  long pendingMinor(ReceiptPart part) {
    return requestedMinor(part)
        + unrequestedPendingMinor(
            pending ->
                (part.orderId() == null && !spares(pending, part.id()))
                    || part.id().equals(pending.partId()));
  }

  public Refundable refundable(ReceiptPart part) {
    return new Refundable(part.id(), provider, part.bookedRef(), refundableMinor(part));
  }

  /** What the provider can still refund. Beside a confirmed part, unconfirmed ones add nothing. */
  long remainingMinor(String someCurrency) {
    boolean isReported =
        parts.stream().anyMatch(part -> part.confirmation() != PaymentConfirmation.OPEN);
    long keptMinor =
        sum(
            partsIn(someCurrency),
            part ->
                isReported && part.confirmation() == PaymentConfirmation.OPEN
                    ? -reversedMinor(part)
                    : keptMinor(part));
    long requestedMinor = sum(requests, request -> request.isPending() ? request.amountMinor() : 0);
    return isFrozen()
        ? 0
        : Math.max(
            0,
            keptMinor - unassignedMinor() - requestedMinor - unrequestedPendingMinor(all -> true));
  }

  /** The part less its reversals; negative if more was reversed than it had. */
  public long keptMinor(ReceiptPart part) {
    long keptMinor = part.amountMinor() - reversedMinor(part);
    return part.use() == ReceiptPart.Use.MARKED_REFUNDED ? Math.min(0, keptMinor) : keptMinor;
  }

  /**
   * Whether a pending refund leaves this part alone: the part is a possible duplicate, and the
   * refund fits the order's payment that it names.
   */
  private boolean spares(PendingRefund pending, String partId) {
    return part(partId).filter(part -> part.use() == ReceiptPart.Use.POSSIBLE_DUPLICATE).isPresent()
        && part(pending.partId())
            .filter(
                source ->
                    source.orderId() != null && keptMinor(source) >= pending.report().amountMinor())
            .isPresent();
  }

  private long requestedMinor(ReceiptPart part) {
    return sum(
        requests,
        request ->
            request.isPending() && part.id().equals(request.partId()) ? request.amountMinor() : 0);
  }

  private long unrequestedPendingMinor(Predicate<PendingRefund> isCounted) {
    return sum(
        pendingAtProvider.stream().filter(isCounted).map(PendingRefund::report).distinct().toList(),
        refund -> isRequested(refund.refundRef()) ? 0 : refund.amountMinor());
  }

  /**
   * Whether a provider's report names an order that this receipt pays, but not the order of this
   * refund request.
   */
  public boolean namesOtherAllocation(String namedOrderId, String refundId) {
    return request(refundId)
            .flatMap(request -> part(request.partId()))
            .map(ReceiptPart::orderId)
            .filter(own -> !own.equals(namedOrderId))
            .isPresent()
        && allocationOf(namedOrderId).isPresent();
  }

  /** The first part that pays this order; empty for null. */
  public Optional<ReceiptPart> allocationOf(String orderId) {
    return parts.stream()
        .filter(part -> orderId != null && orderId.equals(part.orderId()))
        .findFirst();
  }

  /** Whether the provider's refund with this id is known to be one that we requested. */
  public boolean isRequested(String refundRef) {
    return requests.stream().anyMatch(request -> refundRef.equals(request.refundRef()));
  }

  /** Our request that led to this refund; empty for any other reversal. */
  public Optional<RequestedRefund> requestOf(Reversal reversal) {
    return requests.stream()
        .filter(request -> request.isReportedAs(reversal.refundId(), reversal.reference()))
        .findFirst()
        .filter(any -> reversal.isRefund());
  }

  /** Our request that has this refund's id, or that an operator has recorded as this refund. */
  public Optional<RequestedRefund> requestBookedAs(Reversal reversal) {
    return requests.stream()
        .filter(
            request ->
                request.reversalId() == null
                    ? reversal.isRefund() && reversal.reference().equals(request.refundRef())
                    : reversal.id().equals(request.reversalId()))
        .findFirst();
  }

  /**
   * Whose balance the reversal changes: the provider that an operator has named, or the receipt's.
   */
  public String senderOf(Reversal reversal) {
    return requestBookedAs(reversal).map(RequestedRefund::sentBy).isPresent()
        ? reversal.provider()
        : provider;
  }

  public Optional<RequestedRefund> request(String refundId) {
    return requests.stream().filter(request -> request.id().equals(refundId)).findFirst();
  }

  /** All refunds as the provider has last reported them. */
  public List<ReportedRefund> reportedRefunds() {
    Stream<ReportedRefund> ended =
        reversals.stream().filter(Reversal::isRefund).map(Reversal::asRefund);
    return Stream.concat(ended, pendingAtProvider.stream().map(PendingRefund::report).distinct())
        .toList();
  }

  /** The reversal's shares in allocations, summed by order id. */
  public Map<String, Long> sharesByOrder(Reversal reversal) {
    return parts.stream()
        .filter(part -> part.orderId() != null && reversal.shareOf(part) > 0)
        .collect(
            Collectors.toMap(ReceiptPart::orderId, reversal::shareOf, Long::sum, TreeMap::new));
  }

  /** Returns a copy in which this reversal replaces the one with its id. */
  public Receipt with(Reversal changed) {
    return with(
        parts,
        reversals.stream().map(old -> old.id().equals(changed.id()) ? changed : old).toList(),
        requests);
  }

  /** The reversals whose shares are not stored yet, or that their orders do not include yet. */
  List<Reversal> unbookedReversals() {
    return reversals.stream()
        .filter(each -> !each.isSaved() || !sharesByOrder(each).equals(each.bookedOnOrders()))
        .toList();
  }

  Receipt withParts(List<ReceiptPart> newParts) {
    return with(newParts, reversals, requests);
  }

  /** Returns a copy without this refund request, to check whether the refund still fits. */
  public Receipt withoutRequest(String refundId) {
    return with(
        parts, reversals, requests.stream().filter(each -> !each.id().equals(refundId)).toList());
  }

  private Receipt with(
      List<ReceiptPart> newParts, List<Reversal> reported, List<RequestedRefund> requested) {
    return new Receipt(
        id, provider, providerRef, currency, newParts, reported, requested, pendingAtProvider);
  }

  static <T> long sum(Collection<T> items, ToLongFunction<T> amount) {
    return items.stream().mapToLong(amount).reduce(0, Math::addExact);
  }
}
