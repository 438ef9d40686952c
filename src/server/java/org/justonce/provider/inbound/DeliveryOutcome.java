package org.justonce.provider.inbound;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.order.PaymentResult;
import org.justonce.payment.receipt.Payment;
import org.justonce.text.NullableText;

/**
 * The result of processing one delivery of a provider's event.
 *
 * @param reason a code for why the event settled no order, or for how it differs from the order
 * @param detail names the field that cannot be read; null for none
 */
record DeliveryOutcome(Kind kind, Optional<String> reason, String detail) {

  DeliveryOutcome(Kind kind, Optional<String> reason) {
    this(kind, reason, null);
  }

  DeliveryOutcome withDetail(String parseError) {
    return new DeliveryOutcome(kind, reason, parseError);
  }

  enum Kind {
    /** The payment was applied to its order. */
    APPLIED,
    /** The same payment had already been applied to the order. */
    ALREADY_PAID,
    /** The same delivery was processed before. */
    DUPLICATE_DELIVERY,
    /** The payment is stored as unapplied, for an operator to resolve. */
    UNAPPLIED,
    /** The event is not a payment, and was recorded in its order's history. */
    NOTED,
    /** The event was redundant, or was unexpected and is stored for an operator. */
    IGNORED
  }

  static final DeliveryOutcome DUPLICATE =
      new DeliveryOutcome(Kind.DUPLICATE_DELIVERY, Optional.empty());
  static final DeliveryOutcome NOTED = new DeliveryOutcome(Kind.NOTED, Optional.empty());
  static final DeliveryOutcome IGNORED = new DeliveryOutcome(Kind.IGNORED, Optional.empty());
  static final DeliveryOutcome REDUNDANT =
      new DeliveryOutcome(Kind.IGNORED, Optional.of("nothing-new"));
  static final DeliveryOutcome PAYMENT_OF_OTHER_APPLICATION =
      new DeliveryOutcome(Kind.UNAPPLIED, Optional.of(Payment.OTHER_APPLICATION));
  static final DeliveryOutcome UNREADABLE_DATA =
      new DeliveryOutcome(Kind.UNAPPLIED, Optional.of("unreadable-data"));

  static DeliveryOutcome of(PaymentResult result) {
    return switch (result) {
      case PaymentResult.Applied _ -> new DeliveryOutcome(Kind.APPLIED, Optional.empty());
      case PaymentResult.AlreadyPaid paid ->
          new DeliveryOutcome(Kind.ALREADY_PAID, paid.difference().map(DeliveryOutcome::code));
      case PaymentResult.Refused refused ->
          new DeliveryOutcome(Kind.UNAPPLIED, Optional.of(code(refused.refusal())));
    };
  }

  private static String code(Refusal refusal) {
    return refusal.problem().code();
  }

  /** The body of the response to the provider. */
  JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("outcome", kind.name())
            .add("reason", NullableText.of(reason));
    return (detail == null ? json : json.add("detail", detail)).build();
  }
}
