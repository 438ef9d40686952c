package org.justonce.console.page;

import static java.util.Map.entry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.sql.Identifiers;

/** Turns the codes of states, actions and problems into display labels. */
@Named("labels")
@ApplicationScoped
public class Labels {

  /** The labels that cannot be derived from their code. */
  private static final Map<String, String> CUSTOM_LABELS =
      Map.ofEntries(
          entry("INVENTORY_RESERVED", "Awaiting payment"),
          entry("API", "API"),
          entry("ANY", "All"),
          entry("UNASSIGNED_REVERSAL", "Unassigned refund or dispute"),
          entry("ALLOCATION", "Moved in or out"),
          entry("WRITE_OFF", "Write-off"),
          entry("true", "Yes"),
          entry("false", "No"),
          entry("QUEUE", "Message"),
          entry("CALLBACK", "Webhook"),
          entry("TAKEN", "Delivered"),
          entry("DONE", "Succeeded"),
          entry("METADATA_ERASED", "Personal data erased"),
          entry("NOT_KNOWN", "Unknown"),
          entry("NOT_OURS", "Other application"),
          entry("PARTLY_REFUNDED", "Partially refunded"),
          entry("DUPLICATES_CAUGHT", "Duplicates stopped"),
          entry("API_DUPLICATES", "Duplicates stopped by the API layer"),
          entry("DOMAIN_DUPLICATES", "Duplicates stopped by the domain layer"),
          entry("MESSAGE_DUPLICATES", "Duplicates stopped by the message layer"),
          entry("DUPLICATE_DELIVERY", "Duplicate delivery"),
          entry("OVER", "Expired"),
          entry("NEWEST", "Newest first"),
          entry("OLDEST", "Oldest first"),
          entry("LARGEST", "Largest amount first"),
          entry("SMALLEST", "Smallest amount first"),
          entry("API_KEY", "API key"),
          entry("CLOSED_MESSAGE", "Discarded or acknowledged message"),
          entry("order-not-found", "No such order"),
          entry("order-state-conflict", "Order not awaiting payment"),
          entry("FAIL_FAST_CLOSED", "Orders and payments stopped"),
          entry("FAIL_FAST_AUTOMATIC", "Orders and payments resumed"),
          entry("ORDER_MARKED_PAID", "Order marked as paid"),
          entry("DEAD_LETTER_REDRIVEN", "Dead letter sent again"),
          entry("DEAD_LETTERS_REDRIVEN", "Dead letters sent again"),
          entry("OUTBOX_EVENT_RETRIED", "Event retried"),
          entry("OUTBOX_EVENT_PARKED", "Event parked"),
          entry("KEY_RELEASED", "Idempotency key released"),
          entry("RECORD_EXPIRED", "Idempotency key expired"),
          entry("MARK_PAYMENT_REFUNDED", "Mark a payment as refunded"),
          entry("DISMISS_PAYMENT", "Dismiss a payment"),
          entry("SPLIT_PAYMENT", "Split a payment"),
          entry("RECORD_PAYMENT", "Record a payment"),
          entry("MOVE_PAYMENT", "Move a payment"),
          entry("ASSIGN_REVERSAL", "Assign a refund or dispute"),
          entry("REVERSAL_ASSIGNED", "Refund or dispute assigned"),
          entry("CANCEL_ORDER", "Cancel an order"),
          entry("CAPTURE", "Capture part of an authorization"),
          entry("PAYMENT_CAPTURED", "Capture requested"),
          entry("HELD", "Authorized"),
          entry("LAPSING", "Authorization lapses within a day"),
          entry("MARK_REFUND_DONE", "Mark a refund as succeeded"),
          entry("MARK_REFUND_FAILED", "Mark a refund as failed"),
          entry("OVERDRAWN", "Overrefunded"),
          entry("GONE", "Disabled: 410 Gone"),
          entry("GIVEN_UP", "Disabled: failed for days"),
          entry("ENDPOINT_ENABLED", "Endpoint enabled or retried"),
          entry("EVENTS_RESENT", "Events resent"),
          entry("API_KEY_CREATED", "API key created"),
          entry("API_KEY_ROTATED", "API key replaced"),
          entry("API_KEY_REVOKED", "API key revoked"));

  /** Ids created at about the same time share a prefix, so a short id is the suffix. */
  private static final int SHORT_ID_LENGTH = 8;

  /**
   * The name as words, for example {@code ALREADY_PAID} as "Already paid".
   *
   * @param name an enum constant or its name, in any case; words joined by {@code _} or {@code -}
   */
  public String of(Object name) {
    String text = String.valueOf(name);
    String customLabel = CUSTOM_LABELS.get(text);
    if (customLabel != null || text.isEmpty()) {
      return customLabel == null ? "" : customLabel;
    }
    String words = text.replaceAll("[_-]", " ").toLowerCase(Locale.ROOT);
    return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
  }

  /** Labels the layer that stopped a duplicate: {@code api}, {@code message} or {@code domain}. */
  public String ofLayer(String layer) {
    return of(layerOf(layer).toUpperCase(Locale.ROOT)) + " layer";
  }

  /** Maps a metric's layer tag to its layer: {@code domain_requests} belongs to {@code domain}. */
  public static String layerOf(String metricTag) {
    return metricTag.replace("_requests", "");
  }

  /** Shortens a UUID to its last eight characters. Returns other text unchanged. */
  public String shortId(String id) {
    return Identifiers.isWellFormed(id) ? "…" + id.substring(id.length() - SHORT_ID_LENGTH) : id;
  }

  /** Returns the refund and dispute badges to show beside an order's status. */
  public List<String> badges(OrderBalance balance) {
    List<String> badges = new ArrayList<>();
    if (balance.refundedMinor() > 0) {
      badges.add(balance.refundedMinor() < balance.paidMinor() ? "PARTLY_REFUNDED" : "REFUNDED");
    }
    if (balance.disputedMinor() > 0) {
      badges.add("DISPUTED");
    }
    if (balance.netMinor() < 0) {
      badges.add("OVERDRAWN");
    }
    return badges;
  }

  /** Returns a state's colour category: good, bad, open (still in progress) or plain. */
  public String tone(Object state) {
    return switch (String.valueOf(state)) {
      case "PAID",
          "APPROVED",
          "CAPTURED",
          "APPLIED",
          "DONE",
          "COMPLETED",
          "SENT",
          "TAKEN",
          "ENABLED",
          "WON",
          "CONSUMING",
          "ON_SALE" ->
          "good";
      case "UNAPPLIED",
          "FAILED",
          "FAILING",
          "GONE",
          "GIVEN_UP",
          "PARKED",
          "ABANDONED",
          "LOST",
          "OVERDRAWN",
          "OVERDUE",
          "OWED",
          "LAPSED",
          "BROKER_UNAVAILABLE",
          "DISPUTED" ->
          "bad";
      case "INVENTORY_RESERVED",
          "PENDING",
          "HELD",
          "CAPTURING",
          "RELEASING",
          "RUNNING",
          "WAITING",
          "BEING_SENT",
          "OPEN",
          "REPLACED",
          "TEST_MODE" ->
          "open";
      default -> "plain";
    };
  }

  public String orDash(Object value) {
    return Objects.toString(value, "–");
  }
}
