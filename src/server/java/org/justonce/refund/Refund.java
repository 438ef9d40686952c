package org.justonce.refund;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.justonce.business.Refusal;
import org.justonce.node.json.Nfc;
import org.justonce.order.HistoryNote;
import org.justonce.order.OrderProblem;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.command.ReturnLines;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.ReportedRefund;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.sql.StoredInstant;

/**
 * A refund requested through this service, and retried until the provider responds. The provider's
 * result is final; without one an operator decides. A request that spans several payments has one
 * refund ("part") for each. Each change is made under the order's row lock.
 */
@Entity
@Table(name = "refund")
public class Refund {

  /** A refund that is pending for longer needs an operator, since its result was probably lost. */
  private static final Duration MAX_PENDING_TIME = Duration.ofDays(7);

  /** The failure code when the provider gives no reason. */
  private static final String FAILED_BY_PROVIDER = "provider";

  public static final String FAILED_BY_OPERATOR = "operator";

  /** What a provider's report has confirmed of an operator's record. */
  public enum ReportedAs {
    OF_THIS_PAYMENT,
    /** The report has not named the payment, so that choice is still the operator's word. */
    OF_ANY_PAYMENT
  }

  @Id private String id;

  /** Null for the refund of a payment that belongs to no order. */
  @Column(name = "order_id")
  private String orderId;

  /** The caller's reference, or the refund's id if there is none. */
  private String reference;

  /** The id of the request's first part; null in the first part itself. */
  @Column(name = "part_of")
  private String partOf;

  /**
   * The payment that is refunded; null for a return without money, and until an older row is
   * linked.
   */
  @Column(name = "payment_id")
  private String paymentId;

  private String provider;

  /** The provider's id of the refunded payment. */
  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "amount_minor")
  private long amountMinor;

  private String currency;

  private String reason;

  /** The returned lines as JSON; null for none. */
  @Column(name = "return_lines")
  private String returnLines;

  @Enumerated(EnumType.STRING)
  private RefundStatus status;

  /** The provider's id of the refund; null until it is known. */
  @Column(name = "back_ref")
  private String refundRef;

  private String failure; // The failure code; null unless the refund has failed.

  /** Above 0 if an earlier release sent the refund under several idempotency keys. */
  @Column(name = "key_number")
  private int keyNumber;

  @Column(name = "asked_at")
  private Instant requestedAt;

  @Column(name = "first_tried_at")
  private Instant firstTriedAt;

  /** When the next attempt is due; null once the refund is no longer sent. */
  @Column(name = "due_at")
  private Instant dueAt;

  @Column(name = "ended_at")
  private Instant endedAt;

  /** The operator who requested the refund; null when the tenant did. */
  @Column(name = "asked_by")
  private String requestedBy;

  @Column(name = "ended_by")
  private String endedBy;

  @Column(name = "end_note")
  private String endNote;

  /** The provider that has sent the money, if an operator has named it; otherwise null. */
  @Column(name = "sent_by")
  private String sentBy;

  /** The booked refund as which an operator has recorded this one; null for none. */
  @Column(name = "reversal_id")
  private String reversalId;

  /** Null unless an operator has ended the refund, and a provider has reported it too. */
  @Column(name = "reported_as")
  @Enumerated(EnumType.STRING)
  private ReportedAs reportedAs;

  /** For JPA. */
  protected Refund() {}

  /**
   * Creates a refund that is due to be sent, unless the provider already has it or its amount is 0.
   *
   * @param requestId the id of the first part, which has the reference and the returned lines
   * @param operator who requests the refund; null when the tenant does
   */
  public Refund(
      String requestId,
      RefundPart part,
      String orderId,
      String currency,
      RefundOrder command,
      String operator) {
    boolean isFirst = part.id().equals(requestId);
    this.id = part.id();
    this.partOf = isFirst ? null : requestId;
    this.orderId = orderId;
    this.reference = isFirst ? Objects.requireNonNullElse(command.reference(), id) : id;
    this.paymentId = part.amountMinor() == 0 ? null : part.payment().paymentId();
    this.provider = part.payment().provider();
    this.providerRef = part.payment().providerRef();
    this.amountMinor = part.amountMinor();
    this.currency = currency;
    this.reason = command.reason();
    this.returnLines =
        !isFirst || command.returnLines().isEmpty()
            ? null
            : ReturnLines.json(command.returnLines()).toString();
    this.refundRef = part.existingRefund().map(ReportedRefund::refundRef).orElse(null);
    this.status =
        part.existingRefund()
            .map(ReportedRefund::status)
            .orElse(amountMinor == 0 ? RefundStatus.DONE : RefundStatus.PENDING);
    this.failure = status == RefundStatus.FAILED ? FAILED_BY_PROVIDER : null;
    this.requestedBy = operator;
    this.requestedAt = StoredInstant.now();
    this.dueAt = status == RefundStatus.PENDING && refundRef == null ? requestedAt : null;
    this.endedAt = status == RefundStatus.PENDING ? null : requestedAt;
  }

  public boolean isPartOf(Refund first) {
    return first.id.equals(partOf);
  }

  public boolean hasReferenceOf(RefundOrder command) {
    return reference.equals(command.reference());
  }

  /** Whether the command returns the same SKUs and quantities. */
  public boolean hasLinesOf(RefundOrder command) {
    Map<String, Integer> quantities = new TreeMap<>();
    command.returnLines().forEach(line -> quantities.put(line.sku(), line.quantity()));
    return returnedQuantities().equals(quantities);
  }

  public Map<String, Integer> returnedQuantities() {
    Map<String, Integer> quantities = new TreeMap<>();
    lines().forEach(line -> quantities.put(line.sku(), line.quantity()));
    return quantities;
  }

  private List<PlaceOrder.Line> lines() {
    return ReturnLines.parse(returnLines);
  }

  public boolean isPending() {
    return status == RefundStatus.PENDING;
  }

  /** Whether the refund is pending, is no longer sent, and no provider report is expected. */
  boolean needsOperator() {
    boolean isLate = requestedAt.plus(MAX_PENDING_TIME).isBefore(StoredInstant.now());
    return isPending() && dueAt == null && (refundRef == null || isLate);
  }

  /** Whether the refund is being sent to the provider, or will be. */
  public boolean isToBeSent() {
    return dueAt != null;
  }

  /** Records the provider's id of the refund, and stops sending it. */
  public void recordRefundRef(String providerRefundId) {
    refundRef = providerRefundId;
    dueAt = null;
  }

  /** Stops sending the refund, so that an operator decides its result. */
  public void leaveToOperator() {
    dueAt = null;
  }

  public void recordDecision(Decision decision) {
    endedBy = decision.operator();
    endNote = decision.note();
  }

  /** Sets or corrects the result. The failure code has up to 64 characters, and may be null. */
  public void end(RefundStatus result, String failureCode, Instant now) {
    status = result;
    failure = result == RefundStatus.FAILED ? failureCode : null;
    dueAt = null;
    endedAt = now;
  }

  /** Applies the provider's result. A duplicate refund does not overwrite a completed one. */
  public void applyResult(PaymentReversalFact fact, Instant now) {
    if (status != RefundStatus.DONE || fact.reference().equals(Nfc.normalize(refundRef))) {
      recordRefundRef(fact.reference());
      endAsReported(fact, now);
    }
  }

  /** Takes the status of a provider's report, which confirms or overrules an operator's record. */
  public void endAsReported(PaymentReversalFact fact, Instant now) {
    String failureCode = Objects.requireNonNullElse(fact.details().reason(), FAILED_BY_PROVIDER);
    end(fact.change().refundStatus(), failureCode, now);
    reportedAs = endedBy == null ? null : ReportedAs.OF_THIS_PAYMENT;
    sentBy = fact.payment().provider().equals(sentBy) ? sentBy : null;
  }

  /**
   * Completes the refund on an operator's word.
   *
   * @param sender the provider that the operator has named; null for none
   * @param report null unless a provider has reported the booked refund
   */
  public void recordAs(String bookedId, String sender, ReportedAs report, Instant now) {
    end(RefundStatus.DONE, null, now);
    reversalId = bookedId;
    sentBy = sender;
    reportedAs = report;
  }

  /** Fails the refund, and frees the provider's id, which may have been mistyped. */
  public void takeBack(Decision decision) {
    recordDecision(decision);
    end(RefundStatus.FAILED, FAILED_BY_OPERATOR, StoredInstant.now());
    refundRef = null;
    sentBy = null;
    reversalId = null;
  }

  public void confirm(ReportedAs report) {
    reportedAs = report;
  }

  /** Whether only an operator says that the refund was made. */
  public boolean isUnconfirmed() {
    return status == RefundStatus.DONE && endedBy != null && reportedAs == null;
  }

  /** Whether a provider has reported the refund, but only an operator has named its payment. */
  public boolean isPlacedByOperator() {
    return status == RefundStatus.DONE && reportedAs == ReportedAs.OF_ANY_PAYMENT;
  }

  public boolean isSenderNamed() {
    return status == RefundStatus.DONE && sentBy != null;
  }

  /** The provider that sends the money. */
  public String sender() {
    return Objects.requireNonNullElse(sentBy, provider);
  }

  /** Whether this may be a retry, with a new idempotency key, of a refund lost in a restore. */
  public boolean mayDuplicate(ReportedRefund lostRefund) {
    return requestedBy == null
        && lostRefund.amountMinor() == amountMinor
        && lostRefund.status() != RefundStatus.FAILED;
  }

  /** Builds the request to the provider, which knows the money by its receipt's first row. */
  public RefundRequest toProviderRequest(Payment firstRow) {
    return new RefundRequest(
        id,
        orderId,
        provider,
        firstRow.providerRef(),
        firstRow.recordedAt(),
        amountMinor,
        currency,
        reason,
        keyNumber,
        requestedAt,
        firstTriedAt,
        isToBeSent(),
        refundRef);
  }

  public void recordFirstAttempt(Instant now) {
    firstTriedAt = wasSent() ? firstTriedAt : now;
  }

  public boolean wasSent() {
    return firstTriedAt != null;
  }

  /** The refund's result in the form of a provider's report. The failure code may be null. */
  public PaymentReversalFact toFact(Change change, String failureCode) {
    return new PaymentReversalFact(
        change,
        new PaymentFact(provider, providerRef, orderId, amountMinor, currency),
        refundRef,
        id,
        new PaymentReversalFact.Details(null, null, failureCode));
  }

  /** The rejection of an operator's decision that the refund's status does not allow. */
  public Refusal stateConflict() {
    return new Refusal(
        OrderProblem.REFUND_STATE_CONFLICT,
        isPending() ? "The provider is still being asked." : "The refund is " + status + ".");
  }

  /** Updates the receipt's copy of this refund, so that booking the receipt sees its new state. */
  public void copyTo(LockedReceipt receipt) {
    String partId = receipt.current().request(id).map(RequestedRefund::partId).orElse(paymentId);
    receipt
        .reversals()
        .noteRequest(
            new RequestedRefund(
                id,
                partId,
                provider,
                amountMinor,
                requestedAt,
                isPending(),
                wasSent(),
                Nfc.normalize(refundRef),
                requestedBy,
                sentBy,
                reversalId));
  }

  public HistoryNote toHistoryNote(String type, Arrival arrival) {
    return new HistoryNote(type, sender(), refundRef, amountMinor, currency, failure, arrival);
  }

  public boolean is(RefundStatus expected) {
    return status == expected;
  }

  public String id() {
    return id;
  }

  public String paymentId() {
    return paymentId;
  }

  public String currency() {
    return currency;
  }

  public String provider() {
    return provider;
  }

  public String providerRef() {
    return providerRef;
  }

  public String refundRef() {
    return refundRef;
  }

  public Instant requestedAt() {
    return requestedAt;
  }

  public Instant endedAt() {
    return endedAt;
  }

  public String orderId() {
    return orderId;
  }

  public long amountMinor() {
    return amountMinor;
  }

  public RefundView view() {
    return new RefundView(
        id,
        orderId,
        status,
        amountMinor,
        currency,
        reason,
        reference.equals(id) ? null : reference,
        lines(),
        provider,
        providerRef,
        refundRef,
        sender(),
        failure,
        partOf,
        needsOperator(),
        requestedAt,
        endedAt,
        requestedBy,
        endedBy,
        endNote);
  }
}
