package org.justonce.order.value;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.justonce.application.json.Nfc;
import org.justonce.application.json.NullableText;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.StoredText;

/**
 * What a provider says about money that goes back. Identified by provider, kind and reference.
 *
 * @param change what has happened
 * @param payment whose money it is; its amount is the one that goes back
 * @param reference the provider's name of the refund or dispute, 1 to 255 characters; case matters
 * @param refundId what we call the refund, if it was asked for here and the provider says so; null
 *     for none
 * @param details what else the provider says
 */
public record PaymentReversalFact(
    Change change,
    PaymentFact payment,
    @NotNull @Size(min = 1, max = 255) @StoredText String reference,
    @Size(min = 1, max = 255) @StoredText String refundId,
    Details details) {

  /**
   * Each is null when the provider does not say it in a readable form.
   *
   * @param occurredAt by the provider's clock; of a refund only if it may be the release of a hold
   * @param dueBy when the evidence for a dispute must be there
   * @param reason the code of a dispute's reason or a refund's failure, up to 64 characters
   */
  public record Details(Instant occurredAt, Instant dueBy, String reason) {}

  /** Without details. */
  public PaymentReversalFact(
      Change change, PaymentFact payment, String reference, String refundId) {
    this(change, payment, reference, refundId, new Details(null, null, null));
  }

  /** Who wants it. */
  public enum Kind {
    REFUND,
    DISPUTE
  }

  /** How it stands. */
  public enum State {
    /** A refund that was made. */
    DONE,
    /** A refund that could not be made, or came back. */
    FAILED,
    /** A dispute that is not decided. */
    OPEN,
    WON,
    LOST
  }

  /** What can happen. */
  public enum Change {
    /** The provider is working on it. */
    REFUND_PENDING("payment.refund-pending", Kind.REFUND, null),
    /** The customer's bank asks about the payment, and has taken nothing. */
    INQUIRY("payment.inquiry", Kind.DISPUTE, null),
    /** The customer has it back. */
    REFUNDED("payment.refunded", Kind.REFUND, State.DONE),
    /** The customer does not get it. */
    REFUND_FAILED("payment.refund-failed", Kind.REFUND, State.FAILED),
    /** The customer's bank wants it back. */
    DISPUTED("payment.disputed", Kind.DISPUTE, State.OPEN),
    /** It stays where it is. */
    DISPUTE_WON("payment.dispute-won", Kind.DISPUTE, State.WON),
    /** It is gone. */
    DISPUTE_LOST("payment.dispute-lost", Kind.DISPUTE, State.LOST);

    private final String type;
    private final Kind kind;
    private final State state;

    Change(String type, Kind kind, State state) {
      this.type = type;
      this.kind = kind;
      this.state = state;
    }

    /** Which of them an event with this type tells; empty for none. */
    public static Optional<Change> of(String type) {
      return Arrays.stream(values()).filter(one -> one.type.equals(type)).findFirst();
    }

    /** The one by which a refund comes to stand so. */
    public static Change to(RefundStatus status) {
      return switch (status) {
        case PENDING -> REFUND_PENDING;
        case DONE -> REFUNDED;
        case FAILED -> REFUND_FAILED;
      };
    }

    /** Whether it changes the books, unlike a pending refund or an inquiry. */
    public boolean isBooked() {
      return state != null;
    }

    public boolean isOfDispute() {
      return kind == Kind.DISPUTE;
    }

    /** Of the event that tells it. */
    public String type() {
      return type;
    }

    public Kind kind() {
      return kind;
    }

    /** Null when no money has moved. */
    public State state() {
      return state;
    }

    /** How a refund stands after it. */
    public RefundStatus refundStatus() {
      return switch (this) {
        case REFUND_PENDING -> RefundStatus.PENDING;
        case REFUND_FAILED -> RefundStatus.FAILED;
        default -> RefundStatus.DONE;
      };
    }

    /** As the order's history and events call it, such as {@code dispute-won}. */
    public String code() {
      return type.substring("payment.".length());
    }
  }

  /** Composes the reference: it is the same in every form of Unicode. */
  public PaymentReversalFact {
    reference = Nfc.of(reference);
  }

  /** Reads the whole fact, as providers send it; wrong members are noted in the document. */
  public static PaymentReversalFact read(RequestDocument document, Change change, Details details) {
    String member = change.kind() == Kind.REFUND ? "refundRef" : "disputeRef";
    PaymentReversalFact fact =
        new PaymentReversalFact(
            change,
            PaymentFact.read(document, document.optionalText("orderId")),
            document.text(member),
            document.optionalText("refundId"),
            details);
    document.check(fact);
    return fact;
  }

  /** The same about the payment that has this provider and reference in the books. */
  public PaymentReversalFact at(String provider, String providerRef) {
    return new PaymentReversalFact(
        change,
        new PaymentFact(
            provider, providerRef, payment.orderId(), payment.amountMinor(), payment.currency()),
        reference,
        refundId,
        details);
  }

  /** The same, naming no order. */
  public PaymentReversalFact withoutOrder() {
    return new PaymentReversalFact(change, payment.withoutOrder(), reference, refundId, details);
  }

  /** The same about the refund that has this id here. */
  public PaymentReversalFact withRefundId(String id) {
    return new PaymentReversalFact(change, payment, reference, id, details);
  }

  /** Its fields in an event of the order. */
  public JsonObjectBuilder json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("amountMinor", payment.amountMinor())
            .add("provider", payment.provider())
            .add("providerRef", payment.providerRef())
            .add("reason", NullableText.of(details.reason()));
    return change.isOfDispute()
        ? json.add("disputeRef", reference)
        : json.add("refundRef", NullableText.of(reference))
            .add("refundId", NullableText.of(refundId));
  }

  /** What stands in the order's history about it. */
  public MoneyNote note(Arrival arrival) {
    return new MoneyNote(
        change.code(),
        payment.provider(),
        reference,
        payment.amountMinor(),
        payment.currency(),
        details.reason(),
        arrival);
  }
}
