package org.justonce.provider.inbound;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;
import org.justonce.application.json.NullableText;
import org.justonce.order.Payment;
import org.justonce.order.PaymentResult;
import org.justonce.order.value.Refusal;

/**
 * How the delivery of a provider's event ended.
 *
 * @param kind what it did
 * @param reason the code of why it did not simply settle an order, or of what differs
 * @param detail names the field that cannot be read; null for none
 */
record DeliveryOutcome(Kind kind, Optional<String> reason, String detail) {

  DeliveryOutcome(Kind kind, Optional<String> reason) {
    this(kind, reason, null);
  }

  DeliveryOutcome because(String fault) {
    return new DeliveryOutcome(kind, reason, fault);
  }

  /** What a delivery can do. */
  enum Kind {
    /** It settled its order. */
    APPLIED,
    /** Its order was settled by the same fact before. */
    ALREADY_PAID,
    /** It came before and has had its effect. */
    DUPLICATE_DELIVERY,
    /** The money is kept for an operator. */
    UNAPPLIED,
    /** It told of no money, and stands in the history of its order. */
    NOTED,
    /** It took no effect, and is kept for an operator unless it told nothing new. */
    IGNORED
  }

  static final DeliveryOutcome DUPLICATE =
      new DeliveryOutcome(Kind.DUPLICATE_DELIVERY, Optional.empty());
  static final DeliveryOutcome NOTED = new DeliveryOutcome(Kind.NOTED, Optional.empty());
  static final DeliveryOutcome IGNORED = new DeliveryOutcome(Kind.IGNORED, Optional.empty());
  static final DeliveryOutcome NOTHING_NEW =
      new DeliveryOutcome(Kind.IGNORED, Optional.of("nothing-new"));
  static final DeliveryOutcome OTHER_APPLICATION =
      new DeliveryOutcome(Kind.UNAPPLIED, Optional.of(Payment.OTHER_APPLICATION));
  static final DeliveryOutcome UNREADABLE_DATA =
      new DeliveryOutcome(Kind.UNAPPLIED, Optional.of("unreadable-data"));

  /** What became of its payment fact. */
  static DeliveryOutcome of(PaymentResult result) {
    return result.map(
        applied -> new DeliveryOutcome(Kind.APPLIED, Optional.empty()),
        paid ->
            new DeliveryOutcome(Kind.ALREADY_PAID, paid.difference().map(DeliveryOutcome::code)),
        refused -> new DeliveryOutcome(Kind.UNAPPLIED, Optional.of(code(refused.refusal()))));
  }

  private static String code(Refusal refusal) {
    return refusal.problem().code();
  }

  /** As a provider is told. */
  JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("outcome", kind.name())
            .add("reason", NullableText.of(reason));
    return (detail == null ? json : json.add("detail", detail)).build();
  }
}
