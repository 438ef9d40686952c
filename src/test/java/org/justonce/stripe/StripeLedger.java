package org.justonce.stripe;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A stand-in for a Stripe account: its sessions, payments, refunds, disputes and events. It shares
 * no code with the product. Paths in the comments are pages of docs.stripe.com.
 */
public final class StripeLedger {

  public final StripeHolds holds;

  private final Supplier<Instant> clock;
  final StripeObjects objects = new StripeObjects(this::now);
  private final Map<String, JsonObject> intentMetadataBySession = new HashMap<>();

  public StripeLedger(Supplier<Instant> clock) {
    this.clock = clock;
    holds = new StripeHolds(this, objects);
  }

  long now() {
    return clock.get().getEpochSecond();
  }

  /** The object with this id, or null. */
  public synchronized JsonObject get(String id) {
    return objects.get(id);
  }

  /** All objects of a kind, the oldest first. */
  public List<JsonObject> all(String kind) {
    return all(kind, "object", kind);
  }

  /** The objects of a kind that have this value in the field. */
  public synchronized List<JsonObject> all(String kind, String field, String value) {
    return objects.all(kind, field, value);
  }

  public List<JsonObject> refunds(String intent) {
    return all("refund", "payment_intent", intent);
  }

  /** Returns the events since the last call, for the caller to deliver or drop. /webhooks */
  public synchronized List<JsonObject> takeWebhooks() {
    return objects.takeUnsentEvents();
  }

  /** Creates a checkout session. /api/checkout/sessions/create */
  synchronized JsonObject createSession(
      Map<String, Object> fields, JsonObject metadataOfIntent, boolean isManualCapture) {
    String id = objects.add("cs_test", "checkout.session", fields);
    intentMetadataBySession.put(id, metadataOfIntent);
    if (isManualCapture) {
      holds.markManual(id);
    }
    String url = "https://checkout.stripe.example/" + id;
    return objects.update(id, Map.of("status", "open", "payment_status", "unpaid", "url", url));
  }

  /** Expires overdue objects, then checks the session's status. /api/checkout/sessions/expire */
  public synchronized boolean isOpen(String session) {
    expireOverdue();
    return get(session).getString("status").equals("open");
  }

  synchronized void expireOverdue() {
    long now = now();
    all("checkout.session", "status", "open").stream()
        .filter(object -> object.getJsonNumber("expires_at").longValue() <= now)
        .forEach(object -> expire(object.getString("id")));
    holds.expireOverdue();
  }

  synchronized JsonObject expire(String session) {
    return objects.update(session, Map.of("status", "expired"), "checkout.session.expired");
  }

  /** Pays by card, and returns the intent's id. With manual capture, this only authorises. */
  public synchronized String pay(String session) {
    String intent = completeSession(session, holds.isManualCapture(session) ? "unpaid" : "paid");
    if (holds.isManualCapture(session)) {
      holds.hold(intent);
    } else {
      markSucceeded(intent);
    }
    return intent;
  }

  /** Starts a direct debit, which leaves the session complete but unpaid. /api/checkout/sessions */
  public synchronized String startDebit(String session) {
    if (holds.isManualCapture(session)) {
      throw new IllegalStateException(session + " offers no debit, since a debit cannot be held");
    }
    return completeSession(session, "unpaid");
  }

  /**
   * Submits a started debit to the bank, which adds its balance transaction days before it
   * succeeds. support.stripe.com, "Changes to Balance Transaction behavior for debit payment
   * methods"
   */
  public synchronized void submitDebit(String intent) {
    addCharge(intent);
  }

  private void addCharge(String intent) {
    String charge = objects.add("ch", "charge", addBalanceTransaction("charge"));
    objects.update(intent, Map.of("latest_charge", charge));
  }

  private String completeSession(String id, String paymentStatus) {
    if (!isOpen(id)) {
      throw new IllegalStateException(id + " cannot be paid");
    }
    String intent =
        createIntent(
            get(id).getInt("amount_total"),
            get(id).getString("currency"),
            intentMetadataBySession.get(id));
    objects.update(
        id,
        Map.of("status", "complete", "payment_status", paymentStatus, "payment_intent", intent),
        "checkout.session.completed");
    return intent;
  }

  /** Ends a direct debit. A failure leaves its session unpaid. /api/checkout/sessions */
  public synchronized void completeDebit(String intent, boolean succeeds) {
    String session = sessionOf(intent);
    if (succeeds) {
      markSucceeded(intent);
      objects.update(
          session, Map.of("payment_status", "paid"), "checkout.session.async_payment_succeeded");
    } else {
      objects.update(
          intent, Map.of("status", "requires_payment_method"), "payment_intent.payment_failed");
      objects.update(session, Map.of(), "checkout.session.async_payment_failed");
    }
  }

  String sessionOf(String intent) {
    return all("checkout.session", "payment_intent", intent).get(0).getString("id");
  }

  /** Records a payment to another application that shares the account; returns the intent's id. */
  public synchronized String payAnotherApplication(int amount, Map<String, String> metadata) {
    String intent = createIntent(amount, "eur", Json.createObjectBuilder(metadata).build());
    markSucceeded(intent);
    return intent;
  }

  private String createIntent(int amount, String currency, JsonObject metadata) {
    return objects.add(
        "pi",
        "payment_intent",
        Map.ofEntries(
            Map.entry("amount", amount),
            Map.entry("currency", currency),
            Map.entry("metadata", metadata),
            Map.entry("capture_method", "automatic_async"),
            Map.entry("status", "processing")));
  }

  private void markSucceeded(String intent) {
    if (!get(intent).containsKey("latest_charge")) {
      addCharge(intent);
    }
    objects.update(
        intent,
        Map.of("status", "succeeded", "amount_received", get(intent).get("amount")),
        "payment_intent.succeeded");
  }

  /**
   * The amount that can still be refunded. Pending refunds reduce it, and an open dispute makes it
   * zero. /refunds, /disputes/how-disputes-work
   */
  public synchronized int refundableAmount(String intent) {
    return hasOpenDispute(intent)
        ? 0
        : get(intent).getInt("amount_received", 0)
            - refundedAmount(intent, "succeeded")
            - refundedAmount(intent, "pending")
            - disputedAmount(intent);
  }

  public boolean hasOpenDispute(String intent) {
    return all("dispute", "payment_intent", intent).stream()
        .anyMatch(object -> object.getString("status").matches("needs_response|under_review"));
  }

  public int refundedAmount(String intent, String status) {
    return refunds(intent).stream()
        .filter(object -> object.getString("status").equals(status))
        .filter(object -> !holds.isRelease(object.getString("id")))
        .mapToInt(object -> object.getInt("amount"))
        .sum();
  }

  /** Creates a refund, and returns its id. A refund from the dashboard has no metadata. /refunds */
  public synchronized String refund(
      String intent, int amount, String status, Map<String, String> metadata) {
    String id = addRefund(intent, amount, status, metadata);
    objects.update(id, addBalanceTransaction("refund"), "refund.created");
    return id;
  }

  /**
   * Returns the field that links an object to its new transaction. /reports/reporting-categories
   */
  Map<String, Object> addBalanceTransaction(String category) {
    return Map.of("balance_transaction", newBalanceTransaction(category));
  }

  private String newBalanceTransaction(String category) {
    return objects.add("txn", "balance_transaction", Map.of("reporting_category", category));
  }

  String addRefund(String intent, int amount, String status, Map<String, String> metadata) {
    return objects.add(
        "re",
        "refund",
        Map.ofEntries(
            Map.entry("amount", amount),
            Map.entry("currency", get(intent).get("currency")),
            Map.entry("payment_intent", intent),
            Map.entry("metadata", metadata),
            Map.entry("status", status)));
  }

  /** Sets a refund's outcome. Even a succeeded refund can still fail. /refunds#failed-refunds */
  public synchronized void endRefund(String id, boolean succeeds) {
    if (succeeds) {
      objects.update(id, Map.of("status", "succeeded"), "refund.updated", "charge.refund.updated");
    } else {
      objects.update(
          id,
          Map.ofEntries(
              Map.entry("status", "failed"),
              Map.entry("failure_reason", "expired_or_canceled_card"),
              Map.entry("failure_balance_transaction", newBalanceTransaction("refund_failure"))),
          "refund.updated",
          "refund.failed");
    }
  }

  /** Emits an event for a change that moves no money, such as a bank's reference. /refunds */
  public synchronized void touchRefund(String id) {
    objects.update(id, Map.of(), "refund.updated");
  }

  /** Opens a dispute over the whole payment, despite any refunds. /disputes/how-disputes-work */
  public synchronized String openDispute(String intent) {
    String id =
        objects.add(
            "dp",
            "dispute",
            Map.of(
                "amount",
                get(intent).getInt("amount_received", get(intent).getInt("amount")),
                "currency",
                get(intent).get("currency"),
                "payment_intent",
                intent,
                "reason",
                "fraudulent",
                "evidence_details",
                Map.of("due_by", now() + Duration.ofDays(7).toSeconds())));
    objects.update(
        id,
        Map.of("status", "needs_response", "balance_transactions", List.of()),
        "charge.dispute.created");
    setWithdrawn(id, get(id).getInt("amount"));
    return id;
  }

  /** Changes a dispute's status, as when the shop submits its evidence. /api/disputes/object */
  public synchronized void updateDispute(String dispute, String status) {
    objects.update(dispute, Map.of("status", status), "charge.dispute.updated");
  }

  /** Reinstates all funds of a dispute, or withdraws them again, without a change of its status. */
  public synchronized void moveDisputedFunds(String dispute) {
    setWithdrawn(dispute, withdrawn(get(dispute)) == 0 ? get(dispute).getInt("amount") : 0);
  }

  /** Funds may be reinstated in part, and even after a dispute is lost. /api/disputes/object */
  public synchronized void closeDispute(String dispute, int reinstated) {
    objects.update(
        dispute,
        Map.of("status", reinstated == get(dispute).getInt("amount") ? "won" : "lost"),
        "charge.dispute.closed");
    setWithdrawn(dispute, get(dispute).getInt("amount") - reinstated);
  }

  /** Closes a dispute without a chargeback. Funds may still be withdrawn. /api/disputes/object */
  public synchronized void closeDisputeAsPrevented(String dispute, boolean withdraws) {
    objects.update(
        dispute,
        Map.of("status", "prevented", "balance_transactions", List.of()),
        "charge.dispute.closed");
    if (withdraws) {
      setWithdrawn(dispute, get(dispute).getInt("amount"));
    }
  }

  /** Adds the balance transaction after which the dispute holds this amount, if one is needed. */
  private void setWithdrawn(String id, int amount) {
    int change = withdrawn(get(id)) - amount;
    if (change != 0) {
      List<Object> transactions = new ArrayList<>(get(id).getJsonArray("balance_transactions"));
      transactions.add(
          Map.of(
              "amount",
              change,
              "fee",
              1500,
              "currency",
              get(id).get("currency"),
              "created",
              now()));
      objects.update(
          id,
          Map.of("balance_transactions", transactions),
          change < 0 ? "charge.dispute.funds_withdrawn" : "charge.dispute.funds_reinstated");
    }
  }

  /** The amount that disputes have withdrawn from a payment and not reinstated. */
  public int disputedAmount(String intent) {
    return all("dispute", "payment_intent", intent).stream()
        .mapToInt(StripeLedger::withdrawn)
        .sum();
  }

  private static int withdrawn(JsonObject dispute) {
    return dispute.getJsonArray("balance_transactions").stream()
        .mapToInt(transaction -> -transaction.asJsonObject().getInt("amount"))
        .sum();
  }
}
