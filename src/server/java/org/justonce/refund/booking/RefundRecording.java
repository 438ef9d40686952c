package org.justonce.refund.booking;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Optional;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.order.OrderProblem;
import org.justonce.order.OrderStore;
import org.justonce.order.ReceiptBookkeeper.Report;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.Plan;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.ProblemException;
import org.justonce.refund.Refund;
import org.justonce.refund.Refund.ReportedAs;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.sql.StoredInstant;

/**
 * The plans for one operator's record of one refund, whose receipt is locked.
 *
 * @param refund is not stored yet if it was never requested here
 */
record RefundRecording(
    RecordedRefunds services,
    Refund refund,
    LockedReceipt locked,
    RefundRecord record,
    Decision decision) {

  /** Whether the refund has this outcome, and the record names no other provider, id or day. */
  boolean isRepeat() {
    if (record.outcome() != RefundRecord.Outcome.DONE) {
      return refund.is(RefundStatus.FAILED);
    }
    if (!refund.is(RefundStatus.DONE) || record.provider() == null || refund.amountMinor() == 0) {
      return refund.is(RefundStatus.DONE);
    }
    return sender().equals(refund.sender())
        && (record.refundRef() == null
            || booked().map(Reversal::reference).filter(this::isRecordedReference).isPresent())
        && (record.valueDate() == null
            || earlierValueDate().stream().allMatch(record.valueDate()::equals));
  }

  private boolean isRecordedReference(String reference) {
    return reference.equals(record.refundRef())
        || reference.startsWith(
            PaymentReversal.prefixOf(record.refundRef(), PaymentReversalFact.PART));
  }

  /** By naming the provider, an operator can complete a failed refund, or replace a record. */
  boolean mayReplaceResult() {
    return record.outcome() == RefundRecord.Outcome.DONE
        && record.provider() != null
        && (refund.is(RefundStatus.FAILED) || earlierRecord().isPresent());
  }

  Plan<RefundResult> planFailure() {
    return planned(
        riskOf(-refund.amountMinor()),
        () -> {
          refund.recordDecision(decision);
          services
              .results()
              .fail(refund, locked, Refund.FAILED_BY_OPERATOR, Arrival.byOperator(decision));
        });
  }

  /** Books the record, unless the provider has reported the refund; then that report counts. */
  Plan<RefundResult> planSuccess() {
    Optional<Reversal> replaced = earlierRecord();
    boolean keepsReference =
        record.refundRef() == null
            && sender().equals(refund.sender())
            && !refund.is(RefundStatus.FAILED);
    String refundRef = keepsReference ? refund.refundRef() : record.refundRef();
    Optional<PaymentReversal> reported =
        findReport(refundRef)
            .filter(report -> replaced.stream().noneMatch(old -> old.id().equals(report.id())));
    // Merging a record into a report gives its amount back to the order, which had it twice.
    long gainMinor =
        replaced.isEmpty()
            ? -refund.amountMinor()
            : reported.isPresent() ? refund.amountMinor() : 0;
    MoneyAtRisk risk = riskOf(gainMinor);
    Optional<Refusal> rejection =
        checkSender(risk.tenant())
            .or(() -> checkReference(refundRef, reported))
            .or(() -> replaced.isEmpty() && reported.isEmpty() ? checkAmount() : Optional.empty());
    if (rejection.isPresent()) {
      return RefundResult.rejected(rejection.get());
    }
    LocalDate valueDate =
        Optional.ofNullable(record.valueDate()).or(this::earlierValueDate).orElse(null);
    Arrival arrival = Arrival.byOperator(decision).withValueDate(valueDate);
    return planned(
        risk,
        () -> {
          if (request().isEmpty()) {
            services.refunds().add(refund);
          }
          replaced.ifPresent(old -> withdraw(old, PaymentReversalFact.REASSIGNED));
          refund.recordDecision(decision);
          reported.ifPresentOrElse(
              report -> mergeInto(report, arrival), () -> book(refundRef, arrival));
        });
  }

  private Optional<PaymentReversal> findReport(String refundRef) {
    if (refundRef != null) {
      // A report of an unknown payment is not guarded by the receipt's lock.
      return services.reversals().lock(sender(), refundRef);
    }
    return isAwaited() && sender().equals(refund.provider())
        ? services.results().findReportWithoutRequest(refund, locked.current())
        : Optional.empty();
  }

  /** The tenant is null for a payment that belongs to none. */
  private Optional<Refusal> checkSender(String tenant) {
    if (sender().equals(refund.provider())) {
      return Optional.empty();
    }
    if (isAwaited() && refund.refundRef() != null) {
      return Optional.of(
          conflict("The payment's provider has accepted this refund. Mark it as failed first."));
    }
    return Optional.ofNullable(tenant)
        .flatMap(name -> services.providerTenants().rejectionFor(sender(), name));
  }

  private Optional<Refusal> checkReference(String refundRef, Optional<PaymentReversal> reported) {
    boolean isTaken;
    if (record.provider() == null) {
      isTaken = services.results().belongsToOtherRefund(refund, locked, refundRef, reported);
    } else if (reported.isPresent()) {
      isTaken = !canInclude(reported.get());
    } else {
      isTaken =
          refundRef != null
              && services
                  .refunds()
                  .find(sender(), refundRef)
                  .filter(other -> !other.id().equals(refund.id()))
                  .isPresent();
    }
    return isTaken || reported.filter(report -> report.reversedMinor() == 0).isPresent()
        ? Optional.of(
            conflict("The provider's reference belongs to another refund, or to one that failed."))
        : Optional.empty();
  }

  /**
   * Whether the reported refund can include this one. It is of this receipt or of no known payment,
   * is large enough, and is no other request's.
   */
  private boolean canInclude(PaymentReversal report) {
    boolean isOfUnknownPayment =
        services.receipts().paymentOfReversal(report.id()).isEmpty()
            && (report.isBookedOn(null) || report.isBookedOn(refund.orderId()));
    Optional<Reversal> onReceipt = locked.current().reversal(report.id());
    return (isOfUnknownPayment || onReceipt.isPresent())
        && onReceipt.flatMap(locked.current()::requestBookedAs).stream()
            .allMatch(request -> request.id().equals(refund.id()))
        && report.toFact().payment().currency().equals(refund.currency())
        && refund.amountMinor() <= report.amountMinor();
  }

  /** A pending refund was checked when it was requested. */
  private Optional<Refusal> checkAmount() {
    Receipt receipt = locked.current();
    long leftMinor = Math.max(0, receipt.part(partId()).map(receipt::keptMinor).orElse(0L));
    String detail =
        "Only %s are left of the payment. If more has really gone back, accept the overrefund.";
    return isAwaited() || record.acceptsOverrefund() || refund.amountMinor() <= leftMinor
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                OrderProblem.REFUND_TOO_HIGH,
                detail.formatted(AmountFormat.of(leftMinor, refund.currency()))));
  }

  /** Without the provider's id, the refund is booked under ours. */
  private void book(String refundRef, Arrival arrival) {
    Instant now = StoredInstant.now();
    refund.recordRefundRef(Objects.requireNonNullElse(refundRef, refund.id()));
    PaymentReversalFact fact =
        refund.toFact(Change.REFUNDED, null).withPayment(sender(), refund.providerRef());
    String reversalId =
        locked
            .reversals()
            .tryAdd(fact, now)
            .orElseThrow(
                () ->
                    new ProblemException(
                        OrderProblem.REFUND_STATE_CONFLICT,
                        "The provider has just reported this refund. Try again."));
    refund.recordAs(reversalId, record.provider(), null, now);
    services.results().bookAdded(refund, locked, new Report(reversalId, fact, arrival));
  }

  private void mergeInto(PaymentReversal report, Arrival arrival) {
    boolean isOfUnknownPayment =
        record.provider() != null && locked.current().reversal(report.id()).isEmpty();
    boolean isLarger = report.amountMinor() > refund.amountMinor();
    PaymentReversal own =
        isLarger
            ? new ReportSplit(services, locked, Arrival.byOperator(decision))
                .splitOff(report, refund.amountMinor())
            : report;
    if (isLarger || isOfUnknownPayment) {
      locked.reversals().link(own.id(), partId());
    }
    refund.recordRefundRef(own.reference());
    refund.recordAs(
        own.id(),
        record.provider(),
        isOfUnknownPayment ? ReportedAs.OF_ANY_PAYMENT : ReportedAs.OF_THIS_PAYMENT,
        StoredInstant.now());
    if (refund.orderId() != null) {
      services
          .results()
          .history()
          .noted(refund.orderId(), refund.toHistoryNote("refunded", arrival));
    }
    services.results().assignReportsAndBook(refund, locked);
  }

  /**
   * A record that no provider has confirmed is withdrawn. If a provider has reported the refund
   * without its payment, the refund stays, as one of an unknown payment.
   */
  Plan<RefundResult> planTakingBack() {
    boolean isUnconfirmed = earlierRecord().isPresent();
    Reversal booked = isUnconfirmed || refund.isPlacedByOperator() ? booked().orElse(null) : null;
    if (booked == null) {
      return RefundResult.rejected(
          conflict(
              "Only an operator's record can be taken back, and only until a provider reports it as a refund of this payment."));
    }
    return planned(
        riskOf(refund.amountMinor()),
        () -> {
          refund.takeBack(decision);
          if (isUnconfirmed) {
            withdraw(booked, Refund.FAILED_BY_OPERATOR);
          } else {
            services.bookkeeper().unlink(locked, booked, Arrival.byOperator(decision));
          }
        });
  }

  private void withdraw(Reversal earlier, String reason) {
    Report failure =
        new Report(
            earlier.id(),
            locked.reversals().withdraw(earlier, reason),
            Arrival.byOperator(decision));
    services.bookkeeper().book(locked, locked.current(), failure);
  }

  /** The reversal as which the refund counts now. */
  private Optional<Reversal> booked() {
    Receipt receipt = locked.current();
    return receipt.reversals().stream()
        .filter(
            reversal ->
                reversal.takesMoney() && receipt.requestBookedAs(reversal).equals(request()))
        .findFirst();
  }

  /** That reversal, if only an operator's word is behind it. One that is older was reported. */
  private Optional<Reversal> earlierRecord() {
    return refund.isUnconfirmed()
        ? booked().filter(reversal -> !reversal.reportedAt().isBefore(refund.endedAt()))
        : Optional.empty();
  }

  private Optional<LocalDate> earlierValueDate() {
    return earlierRecord().map(earlier -> services.orders().journal().valueDateOf(earlier.id()));
  }

  private String sender() {
    return record.orSentBy(refund.provider()).provider();
  }

  private Optional<RequestedRefund> request() {
    return locked.current().request(refund.id());
  }

  /** Whether the refund was requested here, and has no result yet. */
  private boolean isAwaited() {
    return request().isPresent() && refund.isPending();
  }

  private String partId() {
    return request().map(RequestedRefund::partId).orElse(refund.paymentId());
  }

  /** The whole refund is at risk, whatever its order gains or loses by this decision. */
  private MoneyAtRisk riskOf(long gainMinor) {
    long minor = refund.amountMinor();
    OrderStore orders = services.orders();
    return orders
        .lock(refund.orderId())
        .map(order -> MoneyAtRisk.ofRefund(order.effectOf(gainMinor, 0), minor, refund.currency()))
        .orElseGet(
            () -> orders.riskOfOutflow(locked.row(services.results().paymentIdOf(refund)), minor));
  }

  private Plan<RefundResult> planned(MoneyAtRisk risk, Runnable change) {
    return Plan.of(
        risk,
        () -> {
          change.run();
          return new RefundResult.Accepted(refund);
        });
  }

  private static Refusal conflict(String detail) {
    return new Refusal(OrderProblem.REFUND_STATE_CONFLICT, detail);
  }
}
