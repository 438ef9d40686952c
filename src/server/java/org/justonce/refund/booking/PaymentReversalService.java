package org.justonce.refund.booking;

import static org.justonce.refund.booking.PaymentReversalResult.AMOUNT_MISMATCH;
import static org.justonce.refund.booking.PaymentReversalResult.DUPLICATE_REFUND;
import static org.justonce.refund.booking.PaymentReversalResult.RECORDED;
import static org.justonce.refund.booking.PaymentReversalResult.UNMATCHED;
import static org.justonce.refund.booking.PaymentReversalResult.recordedIf;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.justonce.container.NodeSingleton;
import org.justonce.order.HistoryNote;
import org.justonce.order.Order;
import org.justonce.order.OrderHistory;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.order.ReceiptLocks;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.receipt.ReversalAssignment;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.platform.Database;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundStore;
import org.justonce.sql.StoredInstant;

/**
 * Books the refunds and disputes ("reversals") that providers report. They do not change the
 * order's status, because the shop decides what happens to the goods. A report takes one of these
 * paths:
 *
 * <pre>
 *                    money has moved      pending refund, or a bank's inquiry
 * payment is known   book                 recordPending
 * it is not          bookWithoutPayment   recordPending
 * </pre>
 */
@NodeSingleton
public record PaymentReversalService(
    OrderStore orders,
    PaymentStore payments,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    PaymentReversalStore reversals,
    RefundStore refunds,
    OrderHistory history,
    Database database) {

  @Inject
  public PaymentReversalService {}

  /**
   * Applies a report once, however often and in whatever order reports arrive. It belongs to its
   * payment's receipt, where {@link ReversalAssignment} finds the orders. Until the payment is
   * known, it is booked on the order that it names.
   *
   * <p>Transaction: the caller's. Concurrent reports are applied one after the other.
   *
   * @return anything but {@link PaymentReversalResult#RECORDED} when an operator must review it,
   *     for example when the report is about an unapplied payment and does not resolve it
   */
  public PaymentReversalResult record(PaymentReversalFact fact, Arrival arrival) {
    database.connect();
    PaymentReversalResult result = recordUndivided(fact, arrival);
    // One transfer may have carried several refunds, among which an operator has divided it.
    List<PaymentReversalFact> parts = result == AMOUNT_MISMATCH ? partsOf(fact) : List.of();
    long sumMinor = parts.stream().mapToLong(part -> part.payment().amountMinor()).sum();
    if (parts.size() < 2 || sumMinor != fact.payment().amountMinor()) {
      return result;
    }
    List<PaymentReversalResult> results =
        parts.stream().map(part -> recordUndivided(part, arrival)).toList();
    return results.stream().filter(each -> each != RECORDED).findFirst().orElse(RECORDED);
  }

  /** What a refund has more than an operator's unconfirmed record of it becomes a second part. */
  private List<PaymentReversalFact> partsOf(PaymentReversalFact fact) {
    List<PaymentReversalFact> parts = reversals.partsOf(fact);
    long excessMinor =
        parts.size() == 1
            ? fact.payment().amountMinor() - parts.getFirst().payment().amountMinor()
            : 0;
    if (excessMinor <= 0 || fact.change() != Change.REFUNDED || !hasUnconfirmedRecord(fact)) {
      return parts;
    }
    String reference = PaymentReversal.prefixOf(fact.reference(), PaymentReversalFact.PART) + 2;
    return List.of(parts.getFirst(), fact.ofPart(reference, excessMinor));
  }

  private boolean hasUnconfirmedRecord(PaymentReversalFact fact) {
    String reversalId = reversals.find(fact).orElseThrow().id();
    return refunds.paymentOfRecord(fact).stream()
        .flatMap(paymentId -> locks.lock(paymentId).current().requests().stream())
        .filter(request -> reversalId.equals(request.reversalId()))
        .flatMap(request -> refunds.find(request.id()).stream())
        .anyMatch(Refund::isUnconfirmed);
  }

  private PaymentReversalResult recordUndivided(PaymentReversalFact fact, Arrival arrival) {
    PaymentFact money = fact.payment();
    Optional<String> ofRecord = refunds.paymentOfRecord(fact);
    Optional<String> paymentId = ofRecord.or(() -> payments.find(money).map(Payment::id));
    if (paymentId.isEmpty()) {
      // While this waits, the payment may arrive, or an operator may put the refund on a payment.
      orders.lock(money.orderId());
      reversals.lock(money.provider(), fact.reference());
      return refunds.paymentOfRecord(fact).isEmpty() && payments.find(money).isEmpty()
          ? recordWithoutPayment(fact, arrival)
          : recordUndivided(fact, arrival);
    }
    LockedReceipt receipt = locks.lock(paymentId.get(), money.orderId()).orElseThrow();
    // The operator may have taken the record back while this waited.
    return ofRecord.isEmpty() || ofRecord.equals(refunds.paymentOfRecord(fact))
        ? recordOnReceipt(fact, receipt, paymentId.get(), arrival)
        : recordUndivided(fact, arrival);
  }

  private PaymentReversalResult recordOnReceipt(
      PaymentReversalFact fact, LockedReceipt receipt, String paymentId, Arrival arrival) {
    PaymentFact money = fact.payment();
    Receipt before = receipt.current();
    if (!fact.change().isDispute()
        && !before.currency().equals(money.currency())
        && before.partsIn(money.currency()).isEmpty()) {
      return UNMATCHED; // Only a dispute can be in another currency than its payment.
    }
    // After a database restore, a retried refund has its old id but may use another payment.
    boolean namesRefundOfOtherReceipt =
        fact.refundId() != null
            && before.request(fact.refundId()).isEmpty()
            && refunds.find(fact.refundId()).isPresent();
    PaymentReversalFact own = namesRefundOfOtherReceipt ? fact.withRefundId(null) : fact;
    MatchedReport report = match(MatchedReport.attributeToKnownProvider(own, before));
    if (report.hasAmountMismatch() || report.contradictsFailure()) {
      return report.hasAmountMismatch() ? AMOUNT_MISMATCH : UNMATCHED;
    }
    Optional<Order> relatedOrder = orders.lock(before.onlyOrderId().orElse(money.orderId()));
    PaymentReversalResult result =
        fact.change().isBooked()
            ? book(report, receipt, paymentId, relatedOrder, arrival)
            : recordPending(
                report, relatedOrder, arrival, () -> addPending(report, receipt, paymentId));
    if (report.isDuplicateRefund(receipt.current())) {
      return DUPLICATE_REFUND;
    }
    return receipt.row(paymentId).isOfOtherApplication() ? RECORDED : result;
  }

  private MatchedReport match(PaymentReversalFact fact) {
    Optional<Refund> request = fact.change().isDispute() ? Optional.empty() : refunds.findFor(fact);
    return new MatchedReport(fact, reversals.find(fact), request);
  }

  /** Records a pending refund or a bank's pre-dispute inquiry, neither of which has moved money. */
  private PaymentReversalResult recordPending(
      MatchedReport report,
      Optional<Order> relatedOrder,
      Arrival arrival,
      BooleanSupplier storePendingRefund) {
    boolean isInquiry = report.fact().change().isDispute();
    HistoryNote note = HistoryNote.of(report.fact(), arrival);
    if (isInquiry || (report.booked().isEmpty() && storePendingRefund.getAsBoolean())) {
      relatedOrder
          .filter(order -> !history.has(order.id(), note))
          .ifPresent(order -> history.noted(order.id(), note));
    }
    report
        .request()
        .filter(refund -> refund.isPending() && refund.refundRef() == null)
        .ifPresent(refund -> refund.recordRefundRef(report.fact().reference()));
    return recordedIf(!isInquiry || relatedOrder.isPresent());
  }

  /** Stores a pending refund with the id and the reference of the part that it takes from. */
  private static boolean addPending(
      MatchedReport report, LockedReceipt receipt, String namedPaymentId) {
    PaymentReversalFact fact = report.fact();
    Receipt current = receipt.current();
    Optional<ReceiptPart> part = report.partToRefundFrom(current);
    return receipt
        .reversals()
        .addPendingRefund(
            part.filter(any -> current.provider().equals(fact.payment().provider()))
                .map(own -> fact.withPayment(current.provider(), own.bookedRef()))
                .orElse(fact),
            part.map(ReceiptPart::id).orElse(namedPaymentId));
  }

  private PaymentReversalResult book(
      MatchedReport matched,
      LockedReceipt receipt,
      String namedPaymentId,
      Optional<Order> relatedOrder,
      Arrival arrival) {
    PaymentReversalFact fact = matched.fact();
    Receipt before = receipt.current();
    MatchedReport report =
        linkToOperatorsRefund(matched, operatorsRefundsOf(before, fact.payment()));
    Optional<Reversal> earlier =
        report.booked().flatMap(reversal -> before.reversal(reversal.id()));
    if (report.booked().isPresent() && earlier.isEmpty()) {
      recordAcrossReceipts(report, receipt, namedPaymentId, arrival);
      return UNMATCHED;
    }
    // An operator decides whether two providers of a merged payment have reported the same one.
    if (earlier.isEmpty() && report.mayDuplicateOtherProvidersReversal(before)) {
      if (!fact.change().isDispute()) {
        reversals.deletePending(fact.payment().provider(), fact.reference());
      }
      return UNMATCHED;
    }

    Instant now = StoredInstant.now();
    earlier
        .filter(Reversal::takesMoney)
        .ifPresent(refund -> confirmRecord(refund, fact, receipt, arrival));
    Optional<PaymentReversal> booked = report.booked();
    Optional<String> changedId =
        booked.isEmpty()
            ? receipt.reversals().tryAdd(fact, now)
            : booked.filter(old -> receipt.reversals().update(old, fact)).map(PaymentReversal::id);
    if (changedId.isPresent()) {
      report.request().ifPresent(refund -> refund.applyResult(fact, now));
    }
    report.request().ifPresent(refund -> refund.copyTo(receipt));
    if (changedId.isEmpty()) {
      // This is a repeat, but it may have given the provider's id to a refund that an operator
      // recorded.
      if (earlier.filter(reversal -> !reversal.reference().equals(fact.reference())).isPresent()) {
        orders.journal().recordReceipt(receipt, arrival);
      }
      return earlier
          .map(reversal -> PaymentReversalResult.ofBooked(reversal, before, before))
          .orElse(UNMATCHED);
    }

    Receipt after = ReversalAssignment.assignReported(receipt.current(), changedId.get(), earlier);
    bookkeeper.book(receipt, after, new Report(changedId.get(), fact, arrival));
    Reversal assigned = after.reversal(changedId.get()).orElseThrow();
    // An unapplied payment has no order to tell, but the order that it names shows the report.
    if (after.sharesByOrder(assigned).isEmpty() && after.partsIn(assigned.currency()).size() <= 1) {
      relatedOrder.ifPresent(order -> history.noted(order.id(), HistoryNote.of(fact, arrival)));
    }
    return PaymentReversalResult.ofBooked(assigned, before, after);
  }

  /** The provider's report confirms what an operator has recorded as this refund, or fails it. */
  private void confirmRecord(
      Reversal booked, PaymentReversalFact fact, LockedReceipt receipt, Arrival arrival) {
    Refund refund =
        receipt
            .current()
            .requestBookedAs(booked)
            .flatMap(request -> refunds.find(request.id()))
            .orElse(null);
    if (refund != null && fact.change() == Change.REFUND_FAILED) {
      refund.endAsReported(fact, StoredInstant.now());
    } else if (refund != null && refund.isUnconfirmed()) {
      boolean namesPayment =
          payments.find(fact.payment()).filter(row -> receipt.contains(row.id())).isPresent();
      refund.confirm(
          namesPayment ? Refund.ReportedAs.OF_THIS_PAYMENT : Refund.ReportedAs.OF_ANY_PAYMENT);
      orders.journal().correctValueDate(booked.id(), arrival);
    }
  }

  /**
   * The refunds that an operator has recorded by hand, and that the report may be of. They are
   * stored under our id, because the provider's was not known.
   */
  private static List<Reversal> operatorsRefundsOf(Receipt receipt, PaymentFact money) {
    return receipt.reversals().stream()
        .filter(refund -> receipt.request(refund.reference()).isPresent())
        .filter(refund -> refund.amountMinor() == money.amountMinor())
        .filter(refund -> receipt.senderOf(refund).equals(receipt.provider()))
        .filter(refund -> !receipt.namesOtherAllocation(money.orderId(), refund.reference()))
        .toList();
  }

  /**
   * Recognises the report as a refund that an operator has recorded by hand, and gives that refund
   * the provider's id. It is found by our id in the report, or else is the first candidate.
   */
  private MatchedReport linkToOperatorsRefund(MatchedReport report, List<Reversal> candidates) {
    PaymentReversalFact fact = report.fact();
    if (report.booked().isPresent()) {
      return report;
    }
    boolean isUnrequestedRefund = fact.change() == Change.REFUNDED && report.request().isEmpty();
    Optional<PaymentReversal> recorded =
        fact.refundId() != null
            ? reversals.find(fact.payment().provider(), fact.refundId())
            : candidates.stream()
                .filter(any -> isUnrequestedRefund)
                .findFirst()
                .map(refund -> reversals.get(refund.id()));
    Optional<Refund> itsRequest = recorded.flatMap(refund -> refunds.find(refund.reference()));
    itsRequest.ifPresent(refund -> refund.recordRefundRef(fact.reference()));
    recorded.ifPresent(refund -> refund.setReference(fact.reference()));
    return new MatchedReport(fact, recorded, report.request().or(() -> itsRequest));
  }

  /**
   * Handles a report whose refund is booked on another receipt, as when a restore has undone a
   * merge. The refund then limits both receipts.
   */
  private void recordAcrossReceipts(
      MatchedReport report, LockedReceipt named, String namedPaymentId, Arrival arrival) {
    Receipt receipt = named.current();
    String orderId = report.request().map(Refund::orderId).orElse(null);
    if (report.fact().change() == Change.REFUNDED) {
      named.reversals().addPendingRefund(report.fact(), namedPaymentId);
    } else if (receipt.unallocatedMinor() > 0 || receipt.allocationOf(orderId).isPresent()) {
      // The named payment waits, or pays the refund's order, so the two may be the same money.
      failRefundOfUnconfirmed(report, arrival);
    }
  }

  /**
   * A shop may have reported a payment under a wrong reference. The failure of its refund then
   * names the real one, and is booked on the shop's payment. An operator still reviews the
   * mismatch.
   */
  private void failRefundOfUnconfirmed(MatchedReport report, Arrival arrival) {
    String paymentId = report.request().map(Refund::paymentId).orElse(null);
    if (paymentId != null && report.booked().isPresent()) {
      LockedReceipt receipt = locks.lock(paymentId);
      boolean hasRefund = receipt.current().reversal(report.booked().get().id()).isPresent();
      if (hasRefund && receipt.row(paymentId).lacksProviderReport()) {
        book(report, receipt, paymentId, Optional.empty(), arrival);
      }
    }
  }

  private PaymentReversalResult recordWithoutPayment(PaymentReversalFact fact, Arrival arrival) {
    Optional<Order> namedOrder = orders.lock(fact.payment().orderId());
    MatchedReport report = match(fact);
    if (report.hasAmountMismatch() || report.contradictsFailure()) {
      return report.hasAmountMismatch() ? AMOUNT_MISMATCH : UNMATCHED;
    }
    return fact.change().isBooked()
        ? bookWithoutPayment(linkToOperatorsRefund(report, List.of()), namedOrder, arrival)
        : recordPending(report, namedOrder, arrival, () -> reversals.addPending(fact, null));
  }

  private PaymentReversalResult bookWithoutPayment(
      MatchedReport report, Optional<Order> namedOrder, Arrival arrival) {
    PaymentReversalFact fact = report.fact();
    Optional<PaymentReversal> known = report.booked();
    // A reversal that preceded its order gets no order until its payment is known.
    boolean waitsForPayment =
        known.filter(reversal -> reversal.isUnassignedOf(fact.payment())).isPresent();
    Optional<Order> order =
        namedOrder.filter(
            named -> !waitsForPayment && named.currency().equals(fact.payment().currency()));
    String orderId = order.map(Order::id).orElse(null);
    if (known.filter(reversal -> !reversal.isBookedOn(orderId)).isPresent()) {
      // An earlier report has put it on another order, so an operator reviews this one.
      if (namedOrder.isEmpty() && fact.change() == Change.REFUND_FAILED) {
        failRefundOfUnconfirmed(report, arrival);
      }
      return UNMATCHED;
    }
    Instant now = StoredInstant.now();
    if (known.isPresent()
        ? known.get().update(fact)
        : reversals.tryAdd(fact, orderId, null, now).isPresent()) {
      report.request().ifPresent(refund -> refund.applyResult(fact, now));
      if (order.isPresent()) {
        bookkeeper.updateBalance(order.get());
        orders.appendReversalEvent(
            order.get(),
            report.request().map(refund -> fact.withRefundId(refund.id())).orElse(fact),
            known.map(PaymentReversal::earlierOccurrences).orElse(0),
            now);
      }
      namedOrder.ifPresent(named -> history.noted(named.id(), HistoryNote.of(fact, arrival), now));
    }
    reversals
        .find(fact)
        .ifPresent(saved -> orders.journal().recordUnlinkedReversal(saved.id(), arrival));
    return recordedIf(order.isPresent());
  }
}
