package org.justonce.payment.reversal;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.PaymentFact;
import org.justonce.sql.Identifiers;
import org.justonce.text.NullableText;
import org.justonce.text.StoredText;

/**
 * A provider's report of a refund or dispute, identified by provider, kind and reference.
 *
 * @param payment identifies the original payment, but has the refunded or disputed amount
 * @param reference the provider's id of the refund or dispute, 1 to 255 characters; case matters
 * @param refundId our id of a refund that was requested here; null unless the provider reports it
 */
public record PaymentReversalFact(
    Change change,
    PaymentFact payment,
    @NotNull @Size(min = 1, max = 255) @StoredText String reference,
    @Size(min = 1, max = 255) @StoredText String refundId,
    Details details) {

  /** The reason of a dispute that counts as won because its money is back, but is not decided. */
  public static final String REINSTATED = "reinstated-before-verdict";

  /** The reason of a "failure" that only tells a shop that the money counts elsewhere now. */
  public static final String REASSIGNED = "reassigned";

  /** This is in the reference of a refund that an operator has recorded, and then withdrawn. */
  public static final String WITHDRAWN = "#withdrawn-";

  /** This is in the reference of a refund that an operator has split off a larger report. */
  public static final String PART = "#part-";

  /**
   * The optional fields. Each is null when the provider omits it or sends an unreadable value.
   *
   * @param occurredAt the provider's timestamp; set for a refund only if that may really be the
   *     release of a card authorization
   * @param dueBy the deadline for submitting evidence in a dispute
   * @param reason the code of a dispute's reason or a refund's failure, up to 64 characters
   */
  public record Details(Instant occurredAt, Instant dueBy, String reason) {}

  public PaymentReversalFact(
      Change change, PaymentFact payment, String reference, String refundId) {
    this(change, payment, reference, refundId, new Details(null, null, null));
  }

  public enum Kind {
    REFUND,
    DISPUTE
  }

  /** The stored state of a refund or dispute. */
  public enum State {
    DONE,
    /** A refund that could not be made, or that the bank returned. */
    FAILED,
    /** A dispute that is not decided. */
    OPEN,
    WON,
    LOST;

    /** Whether a dispute with this state and reason, which may be null, awaits its verdict. */
    public boolean isUndecided(String reason) {
      return this == OPEN || (this == WON && REINSTATED.equals(reason));
    }
  }

  /** The change that a provider's event reports. */
  public enum Change {
    REFUND_PENDING("payment.refund-pending", Kind.REFUND, null),
    /** The customer's bank asks about the payment, and has taken nothing. */
    INQUIRY("payment.inquiry", Kind.DISPUTE, null),
    REFUNDED("payment.refunded", Kind.REFUND, State.DONE),
    REFUND_FAILED("payment.refund-failed", Kind.REFUND, State.FAILED),
    DISPUTED("payment.disputed", Kind.DISPUTE, State.OPEN),
    DISPUTE_WON("payment.dispute-won", Kind.DISPUTE, State.WON),
    DISPUTE_LOST("payment.dispute-lost", Kind.DISPUTE, State.LOST);

    private final String type;
    private final Kind kind;
    private final State state;

    Change(String type, Kind kind, State state) {
      this.type = type;
      this.kind = kind;
      this.state = state;
    }

    /** The change that an event of this type reports; empty for other types. */
    public static Optional<Change> of(String type) {
      return Arrays.stream(values()).filter(change -> change.type.equals(type)).findFirst();
    }

    public static Change ofRefundStatus(RefundStatus status) {
      return switch (status) {
        case PENDING -> REFUND_PENDING;
        case DONE -> REFUNDED;
        case FAILED -> REFUND_FAILED;
      };
    }

    /** Whether the change sets a stored {@link State}; false for a pending refund or an inquiry. */
    public boolean isBooked() {
      return state != null;
    }

    public boolean isDispute() {
      return kind == Kind.DISPUTE;
    }

    /** The type of the provider event that reports this change. */
    public String type() {
      return type;
    }

    public Kind kind() {
      return kind;
    }

    /** The state after this change; null when no money has moved. */
    public State state() {
      return state;
    }

    public RefundStatus refundStatus() {
      return switch (this) {
        case REFUND_PENDING -> RefundStatus.PENDING;
        case REFUND_FAILED -> RefundStatus.FAILED;
        default -> RefundStatus.DONE;
      };
    }

    /** The name in the order's history and events, such as {@code dispute-won}. */
    public String code() {
      return type.substring("payment.".length());
    }
  }

  /** Normalizes the reference to Unicode NFC, so that equivalent references are equal. */
  public PaymentReversalFact {
    reference = Nfc.normalize(reference);
  }

  /** Reads the data of a provider's event, and adds any errors to the document. */
  public static PaymentReversalFact read(RequestDocument document, Change change, Details details) {
    String field = change.kind() == Kind.REFUND ? "refundRef" : "disputeRef";
    PaymentReversalFact fact =
        new PaymentReversalFact(
            change,
            PaymentFact.read(document, document.optionalText("orderId")),
            document.text(field),
            document.optionalText("refundId"),
            details);
    document.check(fact);
    return fact;
  }

  public PaymentReversalFact withPayment(String provider, String providerRef) {
    return withPayment(provider, providerRef, payment.amountMinor());
  }

  public PaymentReversalFact withPayment(String provider, String providerRef, long amountMinor) {
    PaymentFact money =
        new PaymentFact(provider, providerRef, payment.orderId(), amountMinor, payment.currency());
    return new PaymentReversalFact(change, money, reference, refundId, details);
  }

  /** The same report about a part of its amount, which has this reference. */
  public PaymentReversalFact ofPart(String partReference, long amountMinor) {
    return new PaymentReversalFact(
        change, payment.withAmount(amountMinor), partReference, null, details);
  }

  /** The order that the report names; null if it names none, or something that is no order id. */
  public String namedOrderId() {
    return Identifiers.isWellFormed(payment.orderId()) ? payment.orderId() : null;
  }

  public PaymentReversalFact withoutOrder() {
    return new PaymentReversalFact(change, payment.withoutOrder(), reference, refundId, details);
  }

  public PaymentReversalFact withRefundId(String id) {
    return new PaymentReversalFact(change, payment, reference, id, details);
  }

  /** The fields that this fact contributes to an order event. */
  public JsonObjectBuilder json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("amountMinor", payment.amountMinor())
            .add("provider", payment.provider())
            .add("providerRef", payment.providerRef())
            .add("reason", NullableText.of(details.reason()));
    return change.isDispute()
        ? json.add("disputeRef", reference)
        : json.add("refundRef", NullableText.of(reference))
            .add("refundId", NullableText.of(refundId));
  }

  /** Whether this may be the release of a hold, which only a refund with its time can be. */
  public boolean mayBeRelease() {
    return !change.isDispute() && details.occurredAt() != null;
  }
}
