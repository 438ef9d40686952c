package org.justonce.refund.booking;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.justonce.application.Refusal;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.order.ReceiptLocks;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.PaymentStore;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.receipt.Refundable;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundPart;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundStore;
import org.justonce.refund.request.RefundIds;

/**
 * Plans operators' records of refunds. None sends money. Until a provider reports it, a record is
 * only that person's word: it can be replaced or taken back.
 *
 * <p>Transaction: the caller's.
 */
@NodeSingleton
public record RecordedRefunds(
    OrderStore orders,
    PaymentStore payments,
    ReceiptStore receipts,
    ReceiptLocks locks,
    ReceiptBookkeeper bookkeeper,
    PaymentReversalStore reversals,
    RefundStore refunds,
    RefundResults results,
    ProviderTenants providerTenants) {

  @Inject
  public RecordedRefunds {}

  /**
   * Plans the result of a requested refund. A pending one can succeed or fail. If the operator
   * names the provider, a failed one can succeed too, and an earlier record can be replaced.
   *
   * <p>Rejected: 404 {@code refund-not-found}; 409 {@code refund-state-conflict}; 422 {@code
   * refund-too-high}, {@code provider-not-allowed}.
   */
  public Plan<RefundResult> planResult(String id, RefundRecord record, Decision decision) {
    results.database().connect();
    Refund refund = refunds.find(id).orElse(null);
    if (refund == null) {
      return RefundResult.rejected(
          new Refusal(OrderProblem.REFUND_NOT_FOUND, "No refund has the id '" + id + "'."));
    }
    LockedReceipt receipt = results.lock(refund);
    boolean isDone = record.outcome() == RefundRecord.Outcome.DONE;
    if (isDone ? isRecorded(refund, receipt, record) : refund.is(RefundStatus.FAILED)) {
      return Plan.repeated(() -> new RefundResult.Repeated(refund));
    }
    if (record.outcome() == RefundRecord.Outcome.TAKEN_BACK) {
      return planTakingBack(refund, receipt, decision);
    }
    boolean mayChange =
        isDone
            && record.provider() != null
            && (refund.is(RefundStatus.FAILED) || ownRecordOf(refund, receipt).isPresent());
    if (refund.isToBeSent() || !(refund.isPending() || mayChange)) {
      return RefundResult.rejected(refund.stateConflict());
    }
    if (isDone) {
      return planSuccess(refund, receipt, record, decision, () -> {});
    }
    return planned(
        refund,
        riskOf(refund, receipt, -refund.amountMinor()),
        () -> {
          refund.recordDecision(decision);
          results.fail(refund, receipt, Refund.FAILED_BY_OPERATOR, Arrival.byOperator(decision));
        });
  }

  /** Whether the refund has succeeded, and the record names no other provider or reference. */
  private static boolean isRecorded(Refund refund, LockedReceipt receipt, RefundRecord record) {
    return refund.is(RefundStatus.DONE)
        && (record.provider() == null
            || refund.amountMinor() == 0
            || (record.provider().equals(refund.sender())
                && (record.refundRef() == null
                    || bookedAs(refund, receipt)
                        .map(Reversal::reference)
                        .equals(Optional.of(record.refundRef())))));
  }

  private static Optional<Reversal> bookedAs(Refund refund, LockedReceipt locked) {
    Receipt receipt = locked.current();
    return receipt.reversals().stream()
        .filter(Reversal::takesMoney)
        .filter(
            reversal ->
                receipt.requestsOf(reversal).stream()
                    .anyMatch(request -> request.id().equals(refund.id())))
        .findFirst();
  }

  /** The booked refund, if only an operator's word is behind it. An older one was reported. */
  private static Optional<Reversal> ownRecordOf(Refund refund, LockedReceipt receipt) {
    return refund.isUnconfirmed()
        ? bookedAs(refund, receipt)
            .filter(booked -> !booked.reportedAt().isBefore(refund.endedAt()))
        : Optional.empty();
  }

  /**
   * Plans a refund of a payment that was made without a request here. The payment may pay an order
   * or none.
   *
   * <p>Rejected: 404 {@code payment-not-found}; 409 {@code payment-state-conflict}; and as {@link
   * #planResult}.
   */
  public Plan<RefundResult> planOfPayment(
      String paymentId, RefundRecord entered, Decision decision) {
    LockedReceipt locked = locks.lock(paymentId, null).orElse(null);
    if (locked == null) {
      return RefundResult.rejected(PaymentProblem.notFound(paymentId));
    }
    Receipt receipt = locked.current();
    ReceiptPart part = receipt.part(paymentId).orElse(null);
    if (part == null
        || part.confirmation() == PaymentConfirmation.HELD
        || !payments.isOurs(locked.row(paymentId))) {
      return RefundResult.rejected(
          PaymentProblem.conflict("The payment holds no money of this application."));
    }
    RefundRecord record = entered.orSentBy(receipt.provider());
    long leftMinor = Math.max(0, receipt.keptMinor(part));
    long amountMinor = Objects.requireNonNullElse(record.amountMinor(), leftMinor);
    Optional<Refund> earlier =
        receipt.requests().stream()
            .filter(request -> request.sentBy() != null && paymentId.equals(request.partId()))
            .map(request -> refunds.find(request.id()).orElseThrow())
            .filter(refund -> isRecorded(refund, locked, record))
            .filter(refund -> record.amountMinor() == null || refund.amountMinor() == amountMinor)
            .filter(any -> record.refundRef() != null || leftMinor == 0)
            .findFirst();
    if (earlier.isPresent()) {
      return Plan.repeated(() -> new RefundResult.Repeated(earlier.get()));
    }
    if (amountMinor == 0) {
      return RefundResult.rejected(
          PaymentProblem.conflict("All of the payment has gone back already."));
    }
    Refundable source =
        new Refundable(paymentId, receipt.provider(), part.bookedRef(), amountMinor);
    String id =
        RefundIds.of(
            source,
            receipt.requests().stream().map(RequestedRefund::id).toList(),
            receipt.reportedRefunds());
    Refund refund =
        new Refund(
            id,
            new RefundPart(id, source, amountMinor, Optional.empty()),
            part.orderId(),
            part.currency(),
            new RefundOrder(amountMinor, decision.note(), null, List.of()),
            decision.operator());
    refund.leaveToOperator();
    return planSuccess(refund, locked, record, decision, () -> refunds.add(refund));
  }

  /** Books the record, unless the provider has reported the refund; then that report counts. */
  private Plan<RefundResult> planSuccess(
      Refund refund,
      LockedReceipt locked,
      RefundRecord record,
      Decision decision,
      Runnable storeRequest) {
    Receipt receipt = locked.current();
    String sender = record.orSentBy(refund.provider()).provider();
    boolean isAwaited = receipt.request(refund.id()).isPresent() && refund.isPending();
    if (isAwaited && refund.refundRef() != null && !sender.equals(refund.provider())) {
      return conflict("The payment's provider has accepted this refund. Mark it as failed first.");
    }
    String refundRef =
        record.refundRef() == null && isAwaited ? refund.refundRef() : record.refundRef();
    Optional<PaymentReversal> reported =
        refundRef == null
            ? results
                .findReportWithoutRequest(refund, receipt)
                .filter(any -> isAwaited && sender.equals(refund.provider()))
            : reversals.find(sender, refundRef);
    boolean isTaken =
        record.provider() == null
            ? results.belongsToOtherRefund(refund, locked, refundRef, reported)
            : reported
                .map(report -> !hasRoomFor(refund, report, receipt))
                .orElseGet(() -> isOfOtherRequest(refund, sender, refundRef));
    if (isTaken || reported.filter(report -> report.reversedMinor() == 0).isPresent()) {
      return conflict("The provider's reference belongs to another refund, or to one that failed.");
    }
    Optional<Reversal> replaced = ownRecordOf(refund, locked);
    long addedMinor =
        (reported.isEmpty() ? refund.amountMinor() : 0)
            - (replaced.isPresent() ? refund.amountMinor() : 0);
    long leftMinor = receipt.part(partIdOf(refund, receipt)).map(receipt::keptMinor).orElse(0L);
    if (!isAwaited && addedMinor > Math.max(0, leftMinor) && !record.acceptsOverrefund()) {
      String detail =
          "Only %d %s in minor units are left of the payment. If more has really gone back, accept the overrefund.";
      return RefundResult.rejected(
          new Refusal(
              OrderProblem.REFUND_TOO_HIGH,
              detail.formatted(Math.max(0, leftMinor), refund.currency())));
    }
    MoneyAtRisk risk =
        riskOf(refund, locked, replaced.isPresent() ? -addedMinor : -refund.amountMinor());
    Optional<Refusal> ofOtherTenant =
        Optional.of(sender)
            .filter(name -> !name.equals(refund.provider()) && risk.tenant() != null)
            .flatMap(name -> providerTenants.rejectionFor(name, risk.tenant()));
    if (ofOtherTenant.isPresent()) {
      return RefundResult.rejected(ofOtherTenant.get());
    }
    Arrival arrival = Arrival.byOperator(decision).withValueDate(record.valueDate());
    return planned(
        refund,
        risk,
        () -> {
          storeRequest.run();
          replaced.ifPresent(
              old -> withdraw(old, PaymentReversalFact.REASSIGNED, locked, decision));
          refund.recordDecision(decision);
          refund.recordRefundRef(Objects.requireNonNullElse(refundRef, refund.id()));
          reported.ifPresentOrElse(
              report -> mergeInto(report, refund, record, locked, arrival),
              () -> book(refund, record, locked, arrival));
        });
  }

  private boolean isOfOtherRequest(Refund refund, String sender, String refundRef) {
    return refundRef != null
        && refunds
            .find(sender, refundRef)
            .filter(other -> !other.id().equals(refund.id()))
            .isPresent();
  }

  /**
   * Whether the reported refund can include this one. It is of this receipt or of no known payment,
   * and other requests leave enough of it.
   */
  private boolean hasRoomFor(Refund refund, PaymentReversal report, Receipt receipt) {
    Optional<Reversal> onReceipt = receipt.reversal(report.id());
    boolean isFree =
        receipts.paymentOfReversal(report.id()).isEmpty()
            && (report.isBookedOn(null) || report.isBookedOn(refund.orderId()));
    long takenMinor =
        onReceipt.stream()
            .flatMap(reversal -> receipt.requestsOf(reversal).stream())
            .filter(request -> !request.id().equals(refund.id()))
            .mapToLong(RequestedRefund::amountMinor)
            .sum();
    return (onReceipt.isPresent() || isFree)
        && report.toFact().payment().currency().equals(refund.currency())
        && takenMinor + refund.amountMinor() <= report.amountMinor();
  }

  private void book(Refund refund, RefundRecord record, LockedReceipt receipt, Arrival arrival) {
    Instant now = StoredInstant.now();
    String sender = record.orSentBy(refund.provider()).provider();
    PaymentReversalFact fact =
        refund.toFact(Change.REFUNDED, null).withPayment(sender, refund.providerRef());
    String reversalId =
        receipt
            .tryAddReversal(fact, now)
            .orElseThrow(
                () ->
                    new ProblemException(
                        OrderProblem.REFUND_STATE_CONFLICT,
                        "The provider has just reported this refund. Try again."));
    refund.recordAs(reversalId, record.provider(), null, now);
    results.bookAdded(refund, receipt, new Report(reversalId, fact, arrival));
  }

  private void mergeInto(
      PaymentReversal report,
      Refund refund,
      RefundRecord record,
      LockedReceipt receipt,
      Arrival arrival) {
    Optional<Reversal> onReceipt = receipt.current().reversal(report.id());
    boolean isOfUnknownPayment = record.provider() != null && onReceipt.isEmpty();
    boolean isPlacedByOperator =
        isOfUnknownPayment
            || onReceipt.stream()
                .flatMap(reversal -> receipt.current().requestsOf(reversal).stream())
                .anyMatch(other -> refunds.find(other.id()).orElseThrow().isPlacedByOperator());
    if (isOfUnknownPayment) {
      receipt.linkReversal(report.id(), partIdOf(refund, receipt.current()));
    }
    // A report of several refunds keeps its id to itself, because its amount fits none of them.
    refund.recordRefundRef(
        report.amountMinor() == refund.amountMinor() ? report.reference() : refund.id());
    refund.recordAs(
        report.id(),
        record.provider(),
        isPlacedByOperator ? Refund.ReportedAs.OF_ANY_PAYMENT : Refund.ReportedAs.OF_THIS_PAYMENT,
        StoredInstant.now());
    if (refund.orderId() != null) {
      results.history().noted(refund.orderId(), refund.toHistoryNote("refunded", arrival));
    }
    results.assignReportsAndBook(refund, receipt);
  }

  /**
   * A record that no provider has confirmed is withdrawn. If a provider has reported the refund
   * without its payment, the refund stays, as one of an unknown payment.
   */
  private Plan<RefundResult> planTakingBack(
      Refund refund, LockedReceipt receipt, Decision decision) {
    Optional<Reversal> own = ownRecordOf(refund, receipt);
    Reversal booked =
        own.or(() -> refund.isPlacedByOperator() ? bookedAs(refund, receipt) : Optional.empty())
            .orElse(null);
    if (booked == null) {
      return conflict(
          "Only an operator's record can be taken back, and only until a provider reports it as a refund of this payment.");
    }
    return planned(
        refund,
        riskOf(refund, receipt, booked.amountMinor()),
        () -> {
          for (RequestedRefund request : receipt.current().requestsOf(booked)) {
            refunds.find(request.id()).orElseThrow().takeBack(decision);
          }
          if (own.isPresent()) {
            withdraw(booked, Refund.FAILED_BY_OPERATOR, receipt, decision);
          } else {
            bookkeeper.unlink(receipt, booked, Arrival.byOperator(decision));
          }
        });
  }

  private void withdraw(Reversal record, String reason, LockedReceipt receipt, Decision decision) {
    PaymentReversalFact failure = receipt.withdrawReversal(record, reason);
    bookkeeper.book(
        receipt, receipt.current(), new Report(record.id(), failure, Arrival.byOperator(decision)));
  }

  /** The whole refund is at risk, whatever its order gains or loses by this decision. */
  private MoneyAtRisk riskOf(Refund refund, LockedReceipt receipt, long gainMinor) {
    long minor = Math.max(refund.amountMinor(), gainMinor);
    return orders
        .lock(refund.orderId())
        .map(order -> MoneyAtRisk.ofRefund(order.effectOf(gainMinor, 0), minor, refund.currency()))
        .orElseGet(() -> orders.riskOfOutflow(receipt.row(results.paymentIdOf(refund)), minor));
  }

  private static String partIdOf(Refund refund, Receipt receipt) {
    return receipt.request(refund.id()).map(RequestedRefund::partId).orElse(refund.paymentId());
  }

  private static Plan<RefundResult> planned(Refund refund, MoneyAtRisk risk, Runnable change) {
    return Plan.of(
        risk,
        () -> {
          change.run();
          return new RefundResult.Accepted(refund);
        });
  }

  private static Plan<RefundResult> conflict(String detail) {
    return RefundResult.rejected(new Refusal(OrderProblem.REFUND_STATE_CONFLICT, detail));
  }
}
