package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonReader;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.justonce.application.json.Nfc;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.Decision;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PlaceOrder;
import org.justonce.order.value.RefundPart;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.RefundView;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ReportedRefund;
import org.justonce.order.value.ReturnLines;
import org.justonce.platform.StoredInstant;

/**
 * A refund that was asked for here. Its provider is asked until it answers; then its word counts,
 * or an operator's where it has none. Each change is made under the lock of the order's row.
 */
@Entity
@Table(name = "refund")
public class Refund {

  /** A provider that works on a refund for longer has told nobody how it ended. */
  private static final Duration LONGEST_WORK = Duration.ofDays(7);

  /** The failure of a refund whose provider gives no reason. */
  private static final String BY_PROVIDER = "provider";

  /** The failure of a refund that an operator has marked as failed. */
  static final String BY_OPERATOR = "operator";

  @Id private String id;

  /** Null for the refund of an unapplied payment. */
  @Column(name = "order_id")
  private String orderId;

  /** The caller's, or the id. */
  private String reference;

  /** The first refund of its request; null for that one. */
  @Column(name = "part_of")
  private String partOf;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "amount_minor")
  private long amountMinor;

  private String currency;

  private String reason;

  /** JSON; null for none. */
  @Column(name = "return_lines")
  private String returnLines;

  @Enumerated(EnumType.STRING)
  private RefundStatus status;

  /** The provider's name of it; null when it has told none. */
  @Column(name = "back_ref")
  private String backRef;

  private String failure;

  @Column(name = "key_number")
  private int keyNumber;

  @Column(name = "asked_at")
  private Instant askedAt;

  @Column(name = "first_tried_at")
  private Instant firstTriedAt;

  @Column(name = "due_at")
  private Instant dueAt;

  @Column(name = "ended_at")
  private Instant endedAt;

  /** An operator; null when its tenant asked for it. */
  @Column(name = "asked_by")
  private String askedBy;

  @Column(name = "ended_by")
  private String endedBy;

  @Column(name = "end_note")
  private String endNote;

  /** For JPA. */
  protected Refund() {}

  /**
   * A refund that is to be made, unless it was made before or takes no money.
   *
   * @param requestId the id of the first part, which has the reference and the returned lines
   * @param operator who asks for it; null for its tenant
   */
  Refund(
      String requestId,
      RefundPart part,
      String orderId,
      String currency,
      AskRefund command,
      String operator) {
    boolean isFirst = part.id().equals(requestId);
    this.id = part.id();
    this.partOf = isFirst ? null : requestId;
    this.orderId = orderId;
    this.reference = isFirst ? Objects.requireNonNullElse(command.reference(), id) : id;
    this.provider = part.payment().provider();
    this.providerRef = part.payment().providerRef();
    this.amountMinor = part.amountMinor();
    this.currency = currency;
    this.reason = command.reason();
    this.returnLines =
        !isFirst || command.returnLines().isEmpty()
            ? null
            : ReturnLines.json(command.returnLines()).toString();
    this.backRef = part.made().map(ReportedRefund::refundRef).orElse(null);
    this.status =
        part.made()
            .map(ReportedRefund::status)
            .orElse(amountMinor == 0 ? RefundStatus.DONE : RefundStatus.PENDING);
    this.failure = status == RefundStatus.FAILED ? BY_PROVIDER : null;
    this.askedBy = operator;
    this.askedAt = StoredInstant.now();
    this.dueAt = status == RefundStatus.PENDING && backRef == null ? askedAt : null;
    this.endedAt = status == RefundStatus.PENDING ? null : askedAt;
  }

  boolean isPartOf(Refund first) {
    return first.id.equals(partOf);
  }

  /** Whether the command has the reference of this one. */
  boolean isKnownBy(AskRefund command) {
    return reference.equals(command.reference());
  }

  /** Whether the command returns the same. */
  boolean hasLinesOf(AskRefund command) {
    Map<String, Integer> wanted = new TreeMap<>();
    command.returnLines().forEach(line -> wanted.put(line.sku(), line.quantity()));
    return returned().equals(wanted);
  }

  /** How many pieces of each sku came back. */
  Map<String, Integer> returned() {
    Map<String, Integer> pieces = new TreeMap<>();
    lines().forEach(line -> pieces.put(line.sku(), line.quantity()));
    return pieces;
  }

  private List<PlaceOrder.Line> lines() {
    if (returnLines == null) {
      return List.of();
    }
    try (JsonReader reader = JSON.createReader(new StringReader(returnLines))) {
      return ReturnLines.read(reader.readArray());
    }
  }

  /** Whether it takes money of this payment that is not told as gone yet. */
  boolean isPendingOf(String someProvider, String reference) {
    return isPending() && provider.equals(someProvider) && providerRef.equals(reference);
  }

  /** Whether it has not ended. */
  public boolean isPending() {
    return status == RefundStatus.PENDING;
  }

  /** Whether the provider is not asked any more, and will not tell by itself what it did. */
  boolean needsOperator() {
    boolean isLate = askedAt.plus(LONGEST_WORK).isBefore(StoredInstant.now());
    return isPending() && dueAt == null && (backRef == null || isLate);
  }

  /** Whether the provider is being asked, or will be. */
  public boolean isToBeTried() {
    return dueAt != null;
  }

  /** Takes the provider's name of it; it is not asked again. */
  void isKnownAs(String itsReference) {
    backRef = itsReference;
    dueAt = null;
  }

  /** Leaves it to an operator: what the provider has answered cannot be used. */
  void needsDecision() {
    dueAt = null;
  }

  /** Notes which operator says how it has ended, and why. */
  void decide(Decision decision) {
    endedBy = decision.operator();
    endNote = decision.note();
  }

  /**
   * Ends it, or corrects how it has ended.
   *
   * @param why a code, up to 64 characters; null for none
   */
  void end(RefundStatus how, String why, Instant now) {
    status = how;
    failure = how == RefundStatus.FAILED ? why : null;
    dueAt = null;
    endedAt = now;
  }

  /** Ends it as its provider reports; a second refund under its id does not undo the first. */
  void endAs(PaymentReversalFact fact, Instant now) {
    if (status != RefundStatus.DONE || fact.reference().equals(Nfc.of(backRef))) {
      isKnownAs(fact.reference());
      end(
          fact.change().refundStatus(),
          Objects.requireNonNullElse(fact.details().reason(), BY_PROVIDER),
          now);
    }
  }

  /**
   * Whether it could repeat this refund, whose request is lost. A client may have changed its key.
   */
  boolean mayRepeat(ReportedRefund lost) {
    return askedBy == null
        && lost.amountMinor() == amountMinor
        && lost.status() != RefundStatus.FAILED;
  }

  /** What the provider is asked, about the payment that it calls so. */
  RefundRequest request(String paymentRef) {
    return new RefundRequest(
        id,
        orderId,
        provider,
        paymentRef,
        amountMinor,
        currency,
        reason,
        keyNumber,
        askedAt,
        firstTriedAt,
        isToBeTried(),
        backRef);
  }

  /** Notes that it is about to be sent. */
  void beginSending(Instant now) {
    firstTriedAt = wasSent() ? firstTriedAt : now;
  }

  boolean wasSent() {
    return firstTriedAt != null;
  }

  /** What is said of it once it has ended, with the code of a failure or null. */
  PaymentReversalFact fact(PaymentReversalFact.Change change, String why) {
    return new PaymentReversalFact(
        change,
        new PaymentFact(provider, providerRef, orderId, amountMinor, currency),
        backRef,
        id,
        new PaymentReversalFact.Details(null, null, why));
  }

  /** The refusal of an operator's word. */
  Refusal conflict() {
    return new Refusal(
        OrderProblem.REFUND_STATE_CONFLICT,
        isPending() ? "The provider is still being asked." : "The refund is " + status + ".");
  }

  /** What stands in the order's history about it. */
  MoneyNote note(String type, Arrival arrival) {
    return new MoneyNote(type, provider, backRef, amountMinor, currency, failure, arrival);
  }

  boolean isOf(String someProvider) {
    return provider.equals(someProvider);
  }

  public boolean is(RefundStatus one) {
    return status == one;
  }

  String id() {
    return id;
  }

  String provider() {
    return provider;
  }

  String providerRef() {
    return providerRef;
  }

  String backRef() {
    return backRef;
  }

  Instant askedAt() {
    return askedAt;
  }

  String orderId() {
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
        backRef,
        failure,
        partOf,
        needsOperator(),
        askedAt,
        endedAt,
        askedBy,
        endedBy,
        endNote);
  }
}
