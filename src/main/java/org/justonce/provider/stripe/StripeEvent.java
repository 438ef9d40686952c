package org.justonce.provider.stripe;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.justonce.messaging.Delivery;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.platform.Sha256;
import org.justonce.platform.StrictJson;
import org.justonce.provider.Callback;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.ProviderSettings;

/**
 * Translates Stripe's events. The same event comes in several versions, since it says how many
 * deliveries are still to be made; the translation holds only what stays the same.
 */
final class StripeEvent {

  static final String COMPLETED = "checkout.session.completed";
  static final String EXPIRED = "checkout.session.expired";
  static final String FAILED = "checkout.session.async_payment_failed";

  /** The types that reconciliation reads; together they tell everything. */
  static final List<String> POLLED =
      List.of(
          "payment_intent.succeeded",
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

  /** What these tell, one of the events that are translated tells too. */
  private static final Set<String> NOTHING_NEW =
      Set.of(
          "charge.captured",
          "charge.expired",
          "charge.failed",
          "charge.pending",
          "charge.refunded",
          "charge.succeeded",
          "charge.updated",
          "payment_intent.canceled",
          "payment_intent.created",
          "payment_intent.payment_failed",
          "payment_intent.processing",
          "payment_intent.requires_action");

  private final JsonObject event;
  private final JsonObject subject;

  private StripeEvent(JsonObject event) {
    this.event = event;
    this.subject = object(object(event, "data"), "object");
  }

  /** Reads an event that Stripe has signed. */
  static Callback read(String text, ProviderSettings provider) {
    try {
      return read(StrictJson.object(text), provider);
    } catch (StrictJson.Malformed e) {
      return new Callback.Genuine(Sha256.hex(text), text, true);
    }
  }

  /** One of another mode or account than the provider's is handed on untranslated. */
  static Callback read(JsonObject event, ProviderSettings provider) {
    StripeEvent read = new StripeEvent(event);
    Callback translated = read.read();
    return translated instanceof Callback.Genuine && !read.isOf(provider)
        ? read.genuine(
            JSON.createObjectBuilder()
                .add("type", PaymentEventReader.OF_OTHER_ACCOUNT)
                .add("event", read.lasting())
                .build())
        : translated;
  }

  /** What an event of this type would say about an object that was looked up. */
  static Callback.Genuine found(String type, JsonObject subject) {
    JsonObject event =
        JSON.createObjectBuilder()
            .add("type", type)
            .add("data", JSON.createObjectBuilder().add("object", subject))
            .build();
    if (new StripeEvent(event).read() instanceof Callback.Genuine translated) {
      return Callback.Genuine.found(translated.event());
    }
    throw new IllegalArgumentException("The session names no order.");
  }

  private boolean isOf(ProviderSettings provider) {
    String account = text(event, "account");
    boolean isOfMode =
        StripeProtocol.modeOfKey(provider)
            .map("live"::equals)
            .map(isLive -> event.getBoolean("livemode", isLive) == isLive)
            .orElse(true);
    return isOfMode && (account == null || provider.account().equals(Optional.of(account)));
  }

  private Callback read() {
    String type = Objects.requireNonNullElse(text(event, "type"), "");
    return switch (type) {
      case "payment_intent.succeeded" -> settled(text(subject, "id"), "amount_received");
      case COMPLETED, "checkout.session.async_payment_succeeded" -> completed();
      case EXPIRED -> end("payment.expired");
      case FAILED -> end("payment.failed");
      case "refund.created", "refund.updated", "refund.failed", "charge.refund.updated" -> refund();
      case "charge.dispute.created",
          "charge.dispute.updated",
          "charge.dispute.funds_withdrawn",
          "charge.dispute.funds_reinstated",
          "charge.dispute.closed" ->
          dispute();
      default -> NOTHING_NEW.contains(type) ? new Callback.NothingNew() : unknown();
    };
  }

  private Callback completed() {
    if (orderId() == null) {
      return new Callback.NothingNew();
    }
    return "paid".equals(text(subject, "payment_status"))
        ? settled(payment(), "amount_total")
        : end("payment.processing");
  }

  private Callback settled(String intent, String amountName) {
    return tell("payment.settled", money(intent, subject.get(amountName)));
  }

  /** A session of somebody else has no order, and has brought no money. */
  private Callback end(String type) {
    JsonObjectBuilder data = JSON.createObjectBuilder();
    add(data, "providerRef", text(subject, "id"));
    return orderId() == null ? new Callback.NothingNew() : tell(type, data);
  }

  private Callback refund() {
    JsonObjectBuilder data = money(payment(), subject.get("amount"));
    add(data, "refundRef", text(subject, "id"));
    add(data, StripeProtocol.REFUND_ID, metadata(StripeProtocol.REFUND_ID));
    add(data, "reason", text(subject, "failure_reason"));
    return tell(
        PaymentReversalFact.Change.to(StripeProtocol.refundStatus(text(subject, "status"))).type(),
        data);
  }

  private Callback dispute() {
    return StripeDispute.read(subject).map(this::dispute).orElseGet(this::unknown);
  }

  private Callback dispute(StripeDispute dispute) {
    JsonObjectBuilder data = money(payment(), JSON.createValue(dispute.amount()));
    add(data, "disputeRef", text(subject, "id"));
    add(data, "reason", text(subject, "reason"));
    add(data, "dueBy", time(object(subject, "evidence_details"), "due_by", 0));
    add(data, StripeProtocol.ORDER_ID, orderId());
    JsonObjectBuilder told = JSON.createObjectBuilder().add("type", dispute.change().type());
    add(told, "timestamp", time(event, "created", StripeDispute.rank(subject)));
    return genuine(told.add("data", data).build());
  }

  /** Stripe writes 0 for a time that there is not. */
  private static String time(JsonObject parent, String name, int moreMs) {
    return parent.get(name) instanceof JsonNumber second
            && second.longValue() > 0
            && second.longValue() < Instant.MAX.getEpochSecond()
        ? Instant.ofEpochSecond(second.longValue()).plusMillis(moreMs).toString()
        : null;
  }

  /** The payment that a refund or dispute is about; old ones have a charge only. */
  private String payment() {
    String intent = text(subject, "payment_intent");
    return intent == null ? text(subject, "charge") : intent;
  }

  private JsonObjectBuilder money(String providerRef, JsonValue value) {
    JsonObjectBuilder data = JSON.createObjectBuilder();
    add(data, "providerRef", providerRef);
    String currency = text(subject, "currency");
    if (currency != null) {
      String code = currency.toUpperCase(Locale.ROOT);
      data.add("currency", code);
      if (value instanceof JsonNumber amount) {
        data.add("amountMinor", StripeAmount.toMinor(amount.longValue(), code));
      }
    }
    return data;
  }

  private Callback tell(String type, JsonObjectBuilder data) {
    add(data, StripeProtocol.ORDER_ID, orderId());
    add(data, StripeProtocol.INSTALLATION, metadata(StripeProtocol.INSTALLATION));
    return genuine(JSON.createObjectBuilder().add("type", type).add("data", data).build());
  }

  private Callback unknown() {
    return genuine(lasting());
  }

  private JsonObject lasting() {
    return JSON.createObjectBuilder(event).remove("pending_webhooks").build();
  }

  private Callback genuine(JsonObject told) {
    String body = told.toString();
    String id = text(event, "id");
    boolean hasId = id != null && !id.isEmpty() && id.length() <= Delivery.MAX_ID_LENGTH;
    return new Callback.Genuine(hasId ? id : Sha256.hex(body), body, true);
  }

  private String orderId() {
    return metadata(StripeProtocol.ORDER_ID);
  }

  private String metadata(String name) {
    return text(object(subject, "metadata"), name);
  }

  private static void add(JsonObjectBuilder data, String name, String value) {
    if (value != null) {
      data.add(name, value);
    }
  }

  private static JsonObject object(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonObject child ? child : JsonValue.EMPTY_JSON_OBJECT;
  }

  private static String text(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonString text ? text.getString() : null;
  }
}
