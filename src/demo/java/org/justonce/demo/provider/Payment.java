package org.justonce.demo.provider;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.Jsons;

/**
 * A payment and its rules. Its state follows from its events, which are also its webhooks. Callers
 * hold its lock, through {@link PaymentStore}.
 */
final class Payment {

  /** The statuses that a lookup reports. */
  enum Status {
    OPEN,
    AUTHORIZED,
    PAID,
    FAILED,
    CANCELLED,
    EXPIRED;

    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final String AUTHORIZED = "payment.authorized";
  private static final String SETTLED = "payment.settled";
  private static final String FAILED = "payment.failed";
  private static final String CANCELLED = "payment.cancelled";
  private static final String RELEASED = "payment.authorization-ended";
  private static final String REFUNDED = "payment.refunded";
  private static final String DISPUTED = "payment.disputed";
  private static final String DISPUTE_WON = "payment.dispute-won";
  private static final String DISPUTE_LOST = "payment.dispute-lost";
  private static final Duration HOLD_LIFETIME = Duration.ofDays(7);

  private final String id;
  private final String orderReference;
  private final Instant openedAt;
  private final JsonObject requestBody;
  private final PaymentRequest request;
  private final List<Event> events = new ArrayList<>();
  private WebhookMode webhookMode = WebhookMode.ONCE;

  /** The reference is empty if the order has none. */
  Payment(String id, String orderReference, Instant openedAt, JsonObject requestBody) {
    this.id = id;
    this.orderReference = orderReference;
    this.openedAt = openedAt;
    this.requestBody = requestBody;
    this.request = PaymentRequest.read(requestBody);
  }

  static Payment fromJson(JsonObject json) {
    Payment payment =
        new Payment(
            json.getString("id"),
            json.getString("orderReference"),
            Instant.parse(json.getString("openedAt")),
            json.getJsonObject("request"));
    payment.webhookMode = WebhookMode.parse(json.getString("webhook"));
    Jsons.objects(json, "events").forEach(event -> payment.events.add(Event.fromJson(event)));
    return payment;
  }

  JsonObject toJson() {
    return Jsons.object()
        .add("id", id)
        .add("orderReference", orderReference)
        .add("openedAt", openedAt.toString())
        .add("request", requestBody)
        .add("webhook", webhookMode.formValue())
        .add("events", Jsons.array(events.stream().map(Event::toJson).toList()))
        .build();
  }

  /** The id of the payment's page, which is also its {@code providerRef}. */
  String id() {
    return id;
  }

  /** The shop's reference of the order, or else the order's id. */
  String orderName() {
    return orderReference.isEmpty() ? request.orderId() : orderReference;
  }

  Instant openedAt() {
    return openedAt;
  }

  PaymentRequest request() {
    return request;
  }

  List<Event> events() {
    return List.copyOf(events);
  }

  WebhookMode webhookMode() {
    return webhookMode;
  }

  /** Where the customer returns to: the {@code cancelUrl} without having paid, if there is one. */
  Optional<URI> shopUrl() {
    return has(SETTLED) || has(AUTHORIZED)
        ? request.returnUrl()
        : request.cancelUrl().or(request::returnUrl);
  }

  Status status() {
    if (has(SETTLED)) {
      return Status.PAID;
    }
    if (has(FAILED)) {
      return Status.FAILED;
    }
    if (has(CANCELLED) || has(RELEASED)) {
      return Status.CANCELLED;
    }
    return captureBefore()
        .map(deadline -> Instant.now().isBefore(deadline) ? Status.AUTHORIZED : Status.EXPIRED)
        .orElse(Status.OPEN);
  }

  Optional<Instant> captureBefore() {
    return eventsOf(AUTHORIZED).stream()
        .map(event -> Instant.parse(event.data().getString("captureBefore")))
        .findFirst();
  }

  /** What was charged once the payment is paid, and until then what was requested. */
  long amountMinor() {
    return has(SETTLED) ? sumOf(SETTLED) : request.amountMinor();
  }

  List<Event> refunds() {
    return eventsOf(REFUNDED);
  }

  /** What the provider has of this payment, after refunds and disputes. */
  long balanceMinor() {
    return sumOf(SETTLED) - sumOf(REFUNDED) - sumOf(DISPUTED) + sumOf(DISPUTE_WON);
  }

  List<Action> possibleActions() {
    return Arrays.stream(Action.values()).filter(this::isPossible).toList();
  }

  boolean isPossible(Action action) {
    return switch (action) {
      case PAY, DECLINE, CANCEL -> status() == Status.OPEN;
      case CAPTURE, RELEASE -> status() == Status.AUTHORIZED;
      case REFUND -> balanceMinor() > 0 && !hasOpenDispute();
      case DISPUTE -> balanceMinor() > 0 && !has(DISPUTED);
      case WIN, LOSE -> hasOpenDispute();
      case RESEND -> !events.isEmpty();
    };
  }

  /** The most that a capture, a refund or a dispute can take now. */
  long availableMinor() {
    return has(SETTLED) ? balanceMinor() : request.amountMinor();
  }

  /**
   * Performs the action, and returns the event whose webhook reports it.
   *
   * @param amountMinor for an action that takes an amount; empty means all that is available
   * @param mode holds for this webhook, and for those that calls of the API cause later
   * @throws HttpError 409 if the action is not possible now, and 422 for a wrong amount
   */
  Event perform(Action action, OptionalLong amountMinor, WebhookMode mode) {
    if (!isPossible(action)) {
      throw new HttpError(
          409,
          "%s is not possible now. The payment is %s, and allows: %s."
              .formatted(
                  action.formValue(),
                  status().wireName(),
                  String.join(", ", possibleActions().stream().map(Action::formValue).toList())));
    }
    long partMinor = amountMinor.orElse(availableMinor());
    if (action.takesAmount() && (partMinor < 1 || partMinor > availableMinor())) {
      throw new HttpError(422, "amountMinor must be from 1 to " + availableMinor() + ".");
    }
    webhookMode = mode;
    return switch (action) {
      case PAY -> request.isManualCapture() ? hold() : add(SETTLED, data(request.amountMinor()));
      case DECLINE -> add(FAILED, data(request.amountMinor()).add("reason", "card_declined"));
      case CANCEL -> add(CANCELLED, data(request.amountMinor()));
      case CAPTURE -> add(SETTLED, data(partMinor));
      case RELEASE -> add(RELEASED, data(request.amountMinor()).add("reason", "cancelled"));
      case REFUND -> refund(id + "-refund-" + (refunds().size() + 1), Optional.empty(), partMinor);
      case DISPUTE -> add(DISPUTED, disputeData(partMinor).add("reason", "product_not_received"));
      case WIN -> add(DISPUTE_WON, disputeData(sumOf(DISPUTED)));
      case LOSE -> add(DISPUTE_LOST, disputeData(sumOf(DISPUTED)));
      case RESEND -> resendLastEvent();
    };
  }

  /**
   * Records a refund that the caller has checked.
   *
   * @param refundId the caller's id of the refund, if it came through the API
   */
  Event refund(String refundRef, Optional<String> refundId, long amountMinor) {
    JsonObjectBuilder data = data(amountMinor).add("refundRef", refundRef);
    refundId.ifPresent(value -> data.add("refundId", value));
    return add(REFUNDED, data);
  }

  private Event hold() {
    String deadline = Instant.now().plus(HOLD_LIFETIME).toString();
    return add(AUTHORIZED, data(request.amountMinor()).add("captureBefore", deadline));
  }

  private Event resendLastEvent() {
    Event last = events.get(events.size() - 1);
    last.addDeliveries(Math.max(1, webhookMode.deliveries));
    return last;
  }

  private boolean hasOpenDispute() {
    return has(DISPUTED) && !has(DISPUTE_WON) && !has(DISPUTE_LOST);
  }

  private JsonObjectBuilder disputeData(long amountMinor) {
    return data(amountMinor).add("disputeRef", id + "-dispute");
  }

  private JsonObjectBuilder data(long amountMinor) {
    return Jsons.object()
        .add("orderId", request.orderId())
        .add("providerRef", id)
        .add("amountMinor", amountMinor)
        .add("currency", request.currency());
  }

  private Event add(String type, JsonObjectBuilder data) {
    JsonObject body =
        Jsons.object()
            .add("type", type)
            .add("timestamp", Instant.now().toString())
            .add("data", data)
            .build();
    Event event = new Event(id + "-event-" + (events.size() + 1), body, webhookMode.deliveries);
    events.add(event);
    return event;
  }

  private List<Event> eventsOf(String type) {
    return events.stream().filter(event -> event.type().equals(type)).toList();
  }

  private boolean has(String type) {
    return !eventsOf(type).isEmpty();
  }

  private long sumOf(String type) {
    return eventsOf(type).stream().mapToLong(Event::amountMinor).sum();
  }
}
