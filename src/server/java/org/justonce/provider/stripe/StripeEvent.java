package org.justonce.provider.stripe;

import static org.justonce.provider.stripe.StripeFields.hasExpired;
import static org.justonce.provider.stripe.StripeFields.isExpiredHoldRelease;
import static org.justonce.provider.stripe.StripeFields.object;
import static org.justonce.provider.stripe.StripeFields.text;
import static org.justonce.provider.stripe.StripeFields.time;
import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.justonce.messaging.Delivery;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.provider.MovementTime;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.WebhookResult;
import org.justonce.text.Sha256;
import org.justonce.text.StoredText;
import org.justonce.text.StrictJson;

/**
 * Translates Stripe's events into provider-neutral events. Deliveries of one event differ in their
 * {@code pending_webhooks} count, so the translation contains only the stable fields.
 */
final class StripeEvent {

  static final String SUCCEEDED = "payment_intent.succeeded";
  static final String CAPTURABLE = "payment_intent.amount_capturable_updated";
  private static final String CANCELED = "payment_intent.canceled";

  /** Our own event type, for a lookup that found a session's payment intent unfinished. */
  static final String PROCESSING = "lookup.processing";

  static final String COMPLETED = "checkout.session.completed";
  static final String EXPIRED = "checkout.session.expired";
  static final String FAILED = "checkout.session.async_payment_failed";

  /** The event types that reconciliation polls. Together they cover every relevant change. */
  static final List<String> POLLED_TYPES =
      List.of(
          SUCCEEDED,
          CAPTURABLE,
          CANCELED,
          COMPLETED,
          EXPIRED,
          FAILED,
          "refund.created",
          "refund.updated",
          "refund.failed",
          "charge.dispute.created",
          "charge.dispute.updated",
          "charge.dispute.closed",
          "charge.dispute.funds_withdrawn",
          "charge.dispute.funds_reinstated");

  /** These event types add nothing to the types that are translated. */
  private static final Set<String> REDUNDANT_TYPES =
      Set.of(
          "charge.captured",
          "charge.expired",
          "charge.failed",
          "charge.pending",
          "charge.refunded",
          "charge.succeeded",
          "charge.updated",
          "payment_intent.created",
          "payment_intent.payment_failed",
          "payment_intent.processing",
          "payment_intent.requires_action");

  private final JsonObject event;
  private final JsonObject dataObject;
  private final StripeMovement movement;

  /** Fields that a lookup adds to the translation, because Stripe's object lacks them. */
  private final Map<String, String> extraFields;

  private StripeEvent(JsonObject event, Map<String, String> extraFields) {
    this.extraFields = extraFields;
    this.event = event;
    this.dataObject = object(object(event, "data"), "object");
    this.movement = new StripeMovement(dataObject, StripeFields.instant(event, "created"));
  }

  /** Reads an event that Stripe has signed. */
  static WebhookResult read(String text, ProviderSettings provider) {
    try {
      return read(StrictJson.object(text), provider);
    } catch (StrictJson.Malformed e) {
      return new WebhookResult.Verified(Sha256.hex(text), text, true);
    }
  }

  /** Translates an event. An event of another account or mode (test or live) is marked as such. */
  static WebhookResult read(JsonObject event, ProviderSettings provider) {
    StripeEvent translator = new StripeEvent(event, Map.of());
    WebhookResult translated = translator.translate();
    return switch (translated) {
      case WebhookResult.Verified _ ->
          translator.belongsTo(provider) ? translated : translator.eventOfOtherAccount();
      case WebhookResult.Ignored _, WebhookResult.Rejected _ -> translated;
    };
  }

  /** Translates an object from a lookup as if it had arrived in an event of this type. */
  static WebhookResult.Verified ofLookup(String type, JsonObject dataObject) {
    return ofLookup(type, dataObject, Map.of());
  }

  /** Translates an object from a lookup, and adds fields to the event's data. */
  static WebhookResult.Verified ofLookup(
      String type, JsonObject dataObject, Map<String, String> extraFields) {
    JsonObject event =
        JSON.createObjectBuilder()
            .add("type", type)
            .add("data", JSON.createObjectBuilder().add("object", dataObject))
            .build();
    return switch (new StripeEvent(event, extraFields).translate()) {
      case WebhookResult.Verified translated ->
          WebhookResult.Verified.ofLookup(translated.body()).withMovement(translated.movement());
      case WebhookResult.Ignored _, WebhookResult.Rejected _ ->
          throw new IllegalArgumentException("It names no order.");
    };
  }

  private boolean belongsTo(ProviderSettings provider) {
    String account = text(event, "account");
    boolean isSameMode =
        StripeProtocol.modeOfKey(provider)
            .map("live"::equals)
            .map(isLive -> event.getBoolean("livemode", isLive) == isLive)
            .orElse(true);
    return isSameMode && (account == null || provider.account().equals(Optional.of(account)));
  }

  private WebhookResult translate() {
    String type = Objects.requireNonNullElse(text(event, "type"), "");
    return switch (type) {
      case CAPTURABLE ->
          orderId() != null && "requires_capture".equals(text(dataObject, "status"))
              ? authorizationEvent(PaymentEventReader.AUTHORIZED, "amount_capturable")
              : new WebhookResult.Ignored();
      case CANCELED ->
          authorizationEvent(
              orderId() == null
                  ? PaymentEventReader.HOLD_WITHOUT_ORDER_ENDED
                  : PaymentEventReader.AUTHORIZATION_ENDED,
              "amount");
      case SUCCEEDED -> settledEvent(text(dataObject, "id"), "amount_received");
      case COMPLETED, "checkout.session.async_payment_succeeded" -> completedSessionEvent();
      case PROCESSING -> sessionEvent("payment.processing");
      case EXPIRED -> sessionEvent("payment.expired");
      case FAILED -> sessionEvent("payment.failed");
      case "refund.created", "refund.updated", "refund.failed", "charge.refund.updated" ->
          isExpiredHoldRelease(dataObject) ? new WebhookResult.Ignored() : refund();
      case "charge.dispute.created",
          "charge.dispute.updated",
          "charge.dispute.funds_withdrawn",
          "charge.dispute.funds_reinstated",
          "charge.dispute.closed" ->
          dispute();
      default -> REDUNDANT_TYPES.contains(type) ? new WebhookResult.Ignored() : untranslatedEvent();
    };
  }

  /** Ignores manual-capture sessions, which look unpaid; payment intent events report them. */
  private WebhookResult completedSessionEvent() {
    if (orderId() == null || metadata(StripeSession.MANUAL_CAPTURE_KEY) != null) {
      return new WebhookResult.Ignored();
    }
    return "paid".equals(text(dataObject, "payment_status"))
        ? settledEvent(paymentRef(), "amount_total")
        : sessionEvent("payment.processing");
  }

  private WebhookResult settledEvent(String intent, String amountField) {
    JsonObjectBuilder data = paymentData(intent, dataObject.get(amountField));
    add(data, PaymentEventReader.MADE_AT, isManualCapture() ? time(event, "created", 0) : null);
    return providerNeutralEvent("payment.settled", data).withMovement(movement.ofPayment(intent));
  }

  private boolean isManualCapture() {
    return "manual".equals(text(dataObject, "capture_method"));
  }

  private WebhookResult authorizationEvent(String type, String amountField) {
    if (!isManualCapture()) {
      return new WebhookResult.Ignored();
    }
    JsonObjectBuilder data = paymentData(text(dataObject, "id"), dataObject.get(amountField));
    return providerNeutralEvent(
        type,
        type.equals(PaymentEventReader.AUTHORIZED)
            ? data
            : data.add("reason", hasExpired(dataObject) ? "expired" : "cancelled"));
  }

  /** Ignores a session without an order id, which belongs to another application. */
  private WebhookResult sessionEvent(String type) {
    JsonObjectBuilder data = JSON.createObjectBuilder();
    add(data, "providerRef", text(dataObject, "id"));
    return orderId() == null ? new WebhookResult.Ignored() : providerNeutralEvent(type, data);
  }

  private WebhookResult refund() {
    JsonObjectBuilder data = paymentData(paymentRef(), dataObject.get("amount"));
    add(data, "refundRef", text(dataObject, "id"));
    add(data, StripeProtocol.REFUND_ID, metadata(StripeProtocol.REFUND_ID));
    add(data, "reason", text(dataObject, "failure_reason"));
    if (metadata(StripeProtocol.REFUND_ID) == null) {
      add(data, PaymentEventReader.MADE_AT, time(dataObject, "created", 0));
    }
    PaymentReversalFact.Change change =
        PaymentReversalFact.Change.ofRefundStatus(
            StripeProtocol.refundStatus(text(dataObject, "status")));
    return providerNeutralEvent(change.type(), data).withMovement(movement.ofRefund(change));
  }

  private WebhookResult dispute() {
    return StripeDispute.read(dataObject).map(this::dispute).orElseGet(this::untranslatedEvent);
  }

  private WebhookResult dispute(StripeDispute dispute) {
    JsonObjectBuilder data = paymentData(paymentRef(), JSON.createValue(dispute.amount()));
    add(data, "disputeRef", text(dataObject, "id"));
    add(data, "reason", dispute.reason());
    add(data, "dueBy", time(object(dataObject, "evidence_details"), "due_by", 0));
    add(data, StripeProtocol.ORDER_ID, orderId());
    JsonObjectBuilder translation = JSON.createObjectBuilder().add("type", dispute.change().type());
    add(translation, "timestamp", time(event, "created", StripeDispute.tieBreakMs(dataObject)));
    return verified(translation.add("data", data).build())
        .withMovement(movement.ofDispute(dispute.change()));
  }

  /** The payment intent that the object refers to, or its charge if it is too old to have one. */
  private String paymentRef() {
    String intent = text(dataObject, "payment_intent");
    return intent == null ? text(dataObject, "charge") : intent;
  }

  private JsonObjectBuilder paymentData(String providerRef, JsonValue value) {
    JsonObjectBuilder data = JSON.createObjectBuilder();
    add(data, "providerRef", providerRef);
    String currency = text(dataObject, "currency");
    if (currency != null) {
      String code = currency.toUpperCase(Locale.ROOT);
      data.add("currency", code);
      if (value instanceof JsonNumber amount) {
        data.add("amountMinor", StripeAmount.toMinor(amount.longValue(), code));
      }
    }
    return data;
  }

  private WebhookResult.Verified providerNeutralEvent(String type, JsonObjectBuilder data) {
    add(data, StripeProtocol.ORDER_ID, orderId());
    add(data, StripeProtocol.INSTALLATION, metadata(StripeProtocol.INSTALLATION));
    new TreeMap<>(extraFields).forEach(data::add);
    return verified(JSON.createObjectBuilder().add("type", type).add("data", data).build());
  }

  private WebhookResult untranslatedEvent() {
    return verified(stableFields());
  }

  private WebhookResult eventOfOtherAccount() {
    return verified(
        JSON.createObjectBuilder()
            .add("type", PaymentEventReader.OF_OTHER_ACCOUNT)
            .add("event", stableFields())
            .build());
  }

  private JsonObject stableFields() {
    return JSON.createObjectBuilder(event).remove("pending_webhooks").build();
  }

  private WebhookResult.Verified verified(JsonObject translation) {
    String body = translation.toString();
    String id = text(event, "id");
    boolean hasId =
        id != null
            && id.length() <= Delivery.MAX_ID_LENGTH
            && StoredText.FORM.matcher(id).matches();
    return new WebhookResult.Verified(
        hasId ? id : Sha256.hex(body), body, true, MovementTime.at(movement.eventTime()));
  }

  private String orderId() {
    return metadata(StripeProtocol.ORDER_ID);
  }

  private String metadata(String name) {
    return text(object(dataObject, "metadata"), name);
  }

  private static void add(JsonObjectBuilder data, String name, String value) {
    if (value != null) {
      data.add(name, value);
    }
  }
}
