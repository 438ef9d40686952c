package org.justonce.stripe;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The holds (card payments authorised now, captured later) of a fake Stripe account, the ledger.
 * Paths in the comments are pages of docs.stripe.com: /payments/place-a-hold-on-a-payment-method
 */
public final class StripeHolds {

  private static final long LIFETIME_SECONDS = Duration.ofDays(7).toSeconds();

  private final StripeLedger ledger;
  private final StripeObjects objects;
  private final Set<String> manualCaptureSessions = new HashSet<>();
  private final Set<String> releaseRefundIds = new HashSet<>();
  private final Map<String, Integer> pendingCaptureAmounts = new TreeMap<>();
  private volatile boolean capturesStayPending;
  private volatile boolean releasesAreRefunds;
  private volatile boolean marksSessionsPaid;

  StripeHolds(StripeLedger ledger, StripeObjects objects) {
    this.ledger = ledger;
    this.objects = objects;
  }

  /**
   * Behaves as before API version 2025-03-31.basil. Released money is then a Refund object, and an
   * expired hold has the {@code cancellation_reason} {@code automatic} instead of {@code expired}.
   * /changelog/basil/2025-03-31/remove-refund-from-partial-capture-and-payment-cancellation-flow
   */
  public void reportReleasesAsRefunds(boolean enabled) {
    releasesAreRefunds = enabled;
  }

  /** Sets whether a capture marks its session {@code paid}, which Stripe does not document. */
  public void markSessionsPaidOnCapture(boolean enabled) {
    marksSessionsPaid = enabled;
  }

  public boolean isManualCapture(String session) {
    synchronized (ledger) {
      return manualCaptureSessions.contains(session);
    }
  }

  public boolean isHeld(String intent) {
    synchronized (ledger) {
      expireOverdue();
      return objects.get(intent).getString("status").equals("requires_capture");
    }
  }

  /** Whether a Refund object stands for money that was released, and so was never received. */
  public boolean isRelease(String refund) {
    synchronized (ledger) {
      return releaseRefundIds.contains(refund);
    }
  }

  /** Captures the amount, releases the rest and returns the intent. /api/payment_intents/capture */
  public JsonObject capture(String intent, int amount) {
    synchronized (ledger) {
      if (amount <= 0 || amount > heldAmount(intent)) {
        throw new IllegalArgumentException(amount + " cannot be captured of " + intent);
      }
      if (!capturesStayPending) {
        return markCaptured(intent, amount);
      }
      pendingCaptureAmounts.put(intent, amount);
      return objects.update(
          intent,
          Map.of("status", "processing", "amount_capturable", 0),
          "payment_intent.processing");
    }
  }

  /**
   * Sets whether a capture moves its intent to {@code processing}.
   * /payments/paymentintents/lifecycle
   */
  public void keepCapturesPending(boolean enabled) {
    capturesStayPending = enabled;
  }

  /** Ends all pending captures. The intent of a failed one needs a new payment method. */
  public void completePendingCaptures(boolean succeed) {
    synchronized (ledger) {
      pendingCaptureAmounts.forEach(
          (intent, amount) -> {
            if (succeed) {
              markCaptured(intent, amount);
            } else {
              objects.update(
                  chargeOf(intent), Map.of("status", "failed", "paid", false), "charge.failed");
              objects.update(
                  intent,
                  Map.of("status", "requires_payment_method"),
                  "payment_intent.payment_failed");
            }
          });
      pendingCaptureAmounts.clear();
    }
  }

  private JsonObject markCaptured(String intent, int amount) {
    int remainder = objects.get(intent).getInt("amount") - amount;
    objects.update(chargeOf(intent), ledger.addBalanceTransaction("charge"));
    objects.update(
        chargeOf(intent), Map.of("captured", true, "amount_captured", amount), "charge.captured");
    if (remainder > 0 && releasesAreRefunds) {
      // Only its transaction distinguishes this release from a refund made in the dashboard.
      release(intent, remainder, ledger.addBalanceTransaction("partial_capture_reversal"));
    }
    if (marksSessionsPaid) {
      objects.update(ledger.sessionOf(intent), Map.of("payment_status", "paid"));
    }
    return objects.update(
        intent,
        Map.of("status", "succeeded", "amount_capturable", 0, "amount_received", amount),
        "payment_intent.succeeded");
  }

  /** Releases the hold; returns the intent. /api/payment_intents/cancel */
  public JsonObject cancel(String intent) {
    return cancel(intent, Map.of());
  }

  JsonObject cancel(String intent, Map<String, Object> reason) {
    synchronized (ledger) {
      int amount = heldAmount(intent);
      if (releasesAreRefunds) {
        release(intent, amount, Map.of());
      }
      return markCanceled(intent, reason);
    }
  }

  /** A refund of any amount releases the whole hold; returns the Refund object. */
  JsonObject refund(String intent, Map<String, String> metadata) {
    synchronized (ledger) {
      String refund = release(intent, heldAmount(intent), Map.of("metadata", metadata));
      markCanceled(intent, Map.of());
      return objects.get(refund);
    }
  }

  void markManual(String session) {
    manualCaptureSessions.add(session);
  }

  /** Places a hold, whose charge has the status "succeeded" before capture. /api/charges/object */
  void hold(String intent) {
    JsonObject intentJson = objects.get(intent);
    int amount = intentJson.getInt("amount");
    Map<String, Object> card = Map.of("capture_before", deadline(intentJson));
    String charge =
        objects.add(
            "ch",
            "charge",
            Map.ofEntries(
                Map.entry("amount", amount),
                Map.entry("amount_captured", 0),
                Map.entry("amount_refunded", 0),
                Map.entry("captured", false),
                Map.entry("refunded", false),
                Map.entry("currency", intentJson.get("currency")),
                Map.entry("metadata", intentJson.get("metadata")),
                Map.entry("payment_intent", intent),
                Map.entry("payment_method_details", Map.of("type", "card", "card", card))));
    objects.update(charge, Map.of("status", "succeeded", "paid", true), "charge.succeeded");
    objects.update(
        intent,
        Map.ofEntries(
            Map.entry("status", "requires_capture"),
            Map.entry("capture_method", "manual"),
            Map.entry("amount_capturable", amount),
            Map.entry("amount_received", 0),
            Map.entry("latest_charge", charge)),
        "payment_intent.amount_capturable_updated");
  }

  void expireOverdue() {
    long now = ledger.now();
    objects.all("payment_intent", "status", "requires_capture").stream()
        .filter(intent -> deadline(intent) <= now)
        .forEach(intent -> expire(intent.getString("id"), intent.getInt("amount")));
  }

  private void expire(String intent, int amount) {
    if (releasesAreRefunds) {
      release(intent, amount, Map.of("reason", "expired_uncaptured_charge"));
    }
    objects.update(chargeOf(intent), Map.of(), "charge.expired");
    markCanceled(
        intent, Map.of("cancellation_reason", releasesAreRefunds ? "automatic" : "expired"));
  }

  private JsonObject markCanceled(String intent, Map<String, Object> reason) {
    objects.update(intent, reason);
    return objects.update(
        intent,
        Map.of("status", "canceled", "amount_capturable", 0, "canceled_at", ledger.now()),
        "payment_intent.canceled");
  }

  /** Creates the Refund object of a release. Its events are emitted before the intent's events. */
  private String release(String intent, int amount, Map<String, Object> fields) {
    String refund = ledger.addRefund(intent, amount, "succeeded", Map.of());
    releaseRefundIds.add(refund);
    objects.update(refund, fields, "refund.created", "refund.updated", "charge.refund.updated");
    boolean isFullRelease = amount == objects.get(intent).getInt("amount");
    objects.update(
        chargeOf(intent),
        Map.of("amount_refunded", amount, "refunded", isFullRelease),
        "charge.refunded");
    return refund;
  }

  private int heldAmount(String intent) {
    if (!isHeld(intent)) {
      throw new IllegalStateException(intent + " is not held");
    }
    return objects.get(intent).getInt("amount_capturable");
  }

  private String chargeOf(String intent) {
    return objects.get(intent).getString("latest_charge");
  }

  private static long deadline(JsonObject intent) {
    return intent.getJsonNumber("created").longValue() + LIFETIME_SECONDS;
  }
}
