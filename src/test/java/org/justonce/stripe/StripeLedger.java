package org.justonce.stripe;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A stand-in for an account at Stripe: what has really happened there, and the events that tell of
 * it. It shares no code with the product. Paths in the comments are pages of docs.stripe.com.
 */
public final class StripeLedger {

  private final Supplier<Instant> clock;
  private final Map<String, JsonObject> objects = new LinkedHashMap<>();
  private final Map<String, JsonObject> metadataOfIntents = new HashMap<>();
  private final List<JsonObject> unsent = new ArrayList<>();

  public StripeLedger(Supplier<Instant> clock) {
    this.clock = clock;
  }

  long now() {
    return clock.get().getEpochSecond();
  }

  /** Null when there is none. */
  public synchronized JsonObject get(String id) {
    return objects.get(id);
  }

  /** All objects of a kind, the oldest first. */
  public synchronized List<JsonObject> all(String kind) {
    return objects.values().stream().filter(one -> one.getString("object").equals(kind)).toList();
  }

  /** Those of a kind with this value in a field. */
  public List<JsonObject> all(String kind, String field, String value) {
    return all(kind).stream().filter(one -> value.equals(one.getString(field, null))).toList();
  }

  public List<JsonObject> refunds(String intent) {
    return all("refund", "payment_intent", intent);
  }

  /** The events since the last call, to be delivered, or not. /webhooks */
  public synchronized List<JsonObject> takeWebhooks() {
    List<JsonObject> taken = List.copyOf(unsent);
    unsent.clear();
    return taken;
  }

  /** /api/checkout/sessions/create */
  synchronized JsonObject open(Map<String, Object> fields, JsonObject metadataOfIntent) {
    String id = add("cs_test", "checkout.session", fields);
    metadataOfIntents.put(id, metadataOfIntent);
    return change(
        id,
        Map.of(
            "status",
            "open",
            "payment_status",
            "unpaid",
            "url",
            "https://checkout.stripe.example/" + id));
  }

  /** Only an open session can be paid or expired. /api/checkout/sessions/expire */
  public synchronized boolean isOpen(String session) {
    expireOverdue();
    return get(session).getString("status").equals("open");
  }

  synchronized void expireOverdue() {
    all("checkout.session", "status", "open").stream()
        .filter(one -> one.getJsonNumber("expires_at").longValue() <= now())
        .forEach(one -> expire(one.getString("id")));
  }

  synchronized JsonObject expire(String session) {
    return change(session, Map.of("status", "expired"), "checkout.session.expired");
  }

  /** The customer pays by card; returns the intent. /api/checkout/sessions */
  public synchronized String pay(String session) {
    String intent = complete(session, "paid");
    succeed(intent);
    return intent;
  }

  /** The customer gives a mandate: the session is complete and unpaid. /api/checkout/sessions */
  public synchronized String debit(String session) {
    return complete(session, "unpaid");
  }

  private String complete(String id, String paymentStatus) {
    if (!isOpen(id)) {
      throw new IllegalStateException(id + " cannot be paid");
    }
    String intent =
        intent(
            get(id).getInt("amount_total"),
            get(id).getString("currency"),
            metadataOfIntents.get(id));
    change(
        id,
        Map.of("status", "complete", "payment_status", paymentStatus, "payment_intent", intent),
        "checkout.session.completed");
    return intent;
  }

  /** A debit that fails leaves its session as it is. /api/checkout/sessions */
  public synchronized void endDebit(String intent, boolean succeeds) {
    String session = all("checkout.session", "payment_intent", intent).get(0).getString("id");
    if (succeeds) {
      succeed(intent);
      change(session, Map.of("payment_status", "paid"), "checkout.session.async_payment_succeeded");
    } else {
      change(intent, Map.of("status", "requires_payment_method"), "payment_intent.payment_failed");
      change(session, Map.of(), "checkout.session.async_payment_failed");
    }
  }

  /** Another application on the account takes money; returns the intent. */
  public synchronized String payElsewhere(int amount, Map<String, String> metadata) {
    String intent = intent(amount, "eur", Json.createObjectBuilder(metadata).build());
    succeed(intent);
    return intent;
  }

  private String intent(int amount, String currency, JsonObject metadata) {
    return add(
        "pi",
        "payment_intent",
        Map.of(
            "amount", amount, "currency", currency, "metadata", metadata, "status", "processing"));
  }

  private void succeed(String intent) {
    change(
        intent,
        Map.of("status", "succeeded", "amount_received", get(intent).get("amount")),
        "payment_intent.succeeded");
  }

  /**
   * Pending refunds count, and an open dispute allows none. /refunds, /disputes/how-disputes-work
   */
  public synchronized int refundable(String intent) {
    boolean isHeld =
        all("dispute", "payment_intent", intent).stream()
            .anyMatch(one -> one.getString("status").equals("needs_response"));
    return isHeld
        ? 0
        : get(intent).getInt("amount_received", 0)
            - refunded(intent, "succeeded")
            - refunded(intent, "pending")
            - disputed(intent);
  }

  public int refunded(String intent, String status) {
    return refunds(intent).stream()
        .filter(one -> one.getString("status").equals(status))
        .mapToInt(one -> one.getInt("amount"))
        .sum();
  }

  /** By the API, or without metadata in the dashboard; returns the id. /refunds */
  public synchronized String refund(
      String intent, int amount, String status, Map<String, String> metadata) {
    String id =
        add(
            "re",
            "refund",
            Map.of(
                "amount",
                amount,
                "currency",
                get(intent).get("currency"),
                "payment_intent",
                intent,
                "metadata",
                metadata));
    change(id, Map.of("status", status), "refund.created");
    return id;
  }

  /** A refund can fail also after it has succeeded. /refunds#failed-refunds */
  public synchronized void endRefund(String id, boolean succeeds) {
    if (succeeds) {
      change(id, Map.of("status", "succeeded"), "refund.updated", "charge.refund.updated");
    } else {
      change(
          id,
          Map.of("status", "failed", "failure_reason", "expired_or_canceled_card"),
          "refund.updated",
          "refund.failed");
    }
  }

  /** The bank takes the whole payment, whatever was refunded. /disputes/how-disputes-work */
  public synchronized String dispute(String intent) {
    String id =
        add(
            "dp",
            "dispute",
            Map.of(
                "amount",
                get(intent).get("amount"),
                "currency",
                get(intent).get("currency"),
                "payment_intent",
                intent,
                "reason",
                "fraudulent",
                "evidence_details",
                Map.of("due_by", now() + Duration.ofDays(7).toSeconds())));
    change(
        id,
        Map.of("status", "needs_response", "balance_transactions", List.of()),
        "charge.dispute.created");
    change(id, moved(id, 0), "charge.dispute.funds_withdrawn");
    return id;
  }

  /** Money can return after the verdict, in part, and after a loss. /api/disputes/object */
  public synchronized void decide(String dispute, int reinstated) {
    change(
        dispute,
        Map.of("status", reinstated == get(dispute).getInt("amount") ? "won" : "lost"),
        "charge.dispute.closed");
    if (reinstated > 0) {
      change(dispute, moved(dispute, reinstated), "charge.dispute.funds_reinstated");
    }
  }

  /** It is resolved without a chargeback, and its money may be withdrawn. /api/disputes/object */
  public synchronized void prevent(String dispute, boolean withdraws) {
    change(
        dispute,
        Map.of("status", "prevented", "balance_transactions", List.of()),
        "charge.dispute.closed");
    if (withdraws) {
      change(dispute, moved(dispute, 0), "charge.dispute.funds_withdrawn");
    }
  }

  private Map<String, Object> moved(String id, int reinstated) {
    return Map.of(
        "balance_transactions",
        IntStream.of(-get(id).getInt("amount"), reinstated)
            .filter(amount -> amount != 0)
            .mapToObj(
                amount ->
                    Map.of("amount", amount, "fee", 1500, "currency", get(id).get("currency")))
            .toList());
  }

  /** What disputes have taken from a payment and not returned. */
  public int disputed(String intent) {
    return all("dispute", "payment_intent", intent).stream()
        .flatMap(one -> one.getJsonArray("balance_transactions").stream())
        .mapToInt(moved -> -moved.asJsonObject().getInt("amount"))
        .sum();
  }

  private String add(String prefix, String kind, Map<String, Object> fields) {
    String id = prefix + "_" + (objects.size() + 1);
    objects.put(
        id,
        Json.createObjectBuilder(fields)
            .add("id", id)
            .add("object", kind)
            .add("created", now())
            .add("livemode", false)
            .build());
    return id;
  }

  /** An event holds its object as it was, and one change can have several. /webhooks */
  private JsonObject change(String id, Map<String, Object> fields, String... events) {
    JsonObject changed =
        Json.createObjectBuilder(get(id)).addAll(Json.createObjectBuilder(fields)).build();
    objects.put(id, changed);
    for (String type : events) {
      unsent.add(get(add("evt", "event", Map.of("type", type, "data", Map.of("object", changed)))));
    }
    return changed;
  }
}
