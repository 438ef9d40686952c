package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.justonce.payment.Door;

/**
 * An entry of an order's history, as the API and the console show it. The fields after {@code at}
 * are null where they do not apply.
 *
 * @param entryId the sort key; empty for the entry "placed", which has no row of its own
 */
public record HistoryView(
    String entryId,
    String type,
    Instant at,
    Door door,
    AttemptOutcome outcome,
    String reason,
    String provider,
    String providerRef,
    Long amountMinor,
    String currency,
    String deliveryId,
    String actor,
    String note) {

  /**
   * The entries of a page; on the first page behind the order's being placed.
   *
   * @param forOperators whether the reader is one: who of them decided, and why, is not for tenants
   */
  public static List<HistoryView> of(
      Order order, List<HistoryEntry> entries, boolean firstPage, boolean forOperators) {
    List<HistoryView> views = new ArrayList<>();
    if (firstPage) {
      Instant at = order.createdAt();
      views.add(
          new HistoryView(
              "", "placed", at, null, null, null, null, null, null, null, null, null, null));
    }
    for (HistoryEntry entry : entries) {
      views.add(
          new HistoryView(
              entry.id(),
              type(order, entry),
              entry.occurredAt(),
              entry.door(),
              entry.outcome(),
              entry.reason(),
              entry.provider(),
              entry.providerRef(),
              entry.amountMinor(),
              entry.currency(),
              entry.deliveryId(),
              forOperators ? entry.actor() : null,
              forOperators ? entry.note() : null));
    }
    return views;
  }

  public HistoryView withNote(String newNote) {
    return new HistoryView(
        entryId,
        type,
        at,
        door,
        outcome,
        reason,
        provider,
        providerRef,
        amountMinor,
        currency,
        deliveryId,
        actor,
        newNote);
  }

  /** Returns the layer that stopped a payment attempt; null for none. */
  public String stoppedBy() {
    return outcome == null ? null : outcome.stoppedBy();
  }

  public JsonObject json() {
    JsonObjectBuilder json = JSON.createObjectBuilder().add("type", type).add("at", at.toString());
    addIfKnown(json, "door", door == null ? null : door.name());
    addIfKnown(json, "outcome", outcome == null ? null : outcome.name());
    addIfKnown(json, "stoppedBy", stoppedBy());
    addIfKnown(json, "reason", reason);
    addIfKnown(json, "provider", provider);
    addIfKnown(json, "providerRef", providerRef);
    if (amountMinor != null) {
      json.add("amountMinor", amountMinor);
    }
    addIfKnown(json, "currency", currency);
    addIfKnown(json, "deliveryId", deliveryId);
    addIfKnown(json, "actor", actor);
    addIfKnown(json, "note", note);
    return json.build();
  }

  /** The attempt that settled the order is how it was paid, unless it was paid in parts. */
  private static String type(Order order, HistoryEntry entry) {
    return switch (entry.type()) {
      case PAYMENT_ATTEMPT -> {
        if (entry.outcome() != AttemptOutcome.APPLIED) {
          yield "payment-attempt";
        }
        yield order.balance().allowsPartialPayments() && entry.amountMinor() < order.totalMinor()
            ? "part-paid"
            : "paid";
      }
      case RESOLUTION -> "payment-resolution";
      case CANCELLED -> "cancelled";
      case EXPIRED -> "expired";
    };
  }

  private static void addIfKnown(JsonObjectBuilder json, String name, String value) {
    if (value != null) {
      json.add(name, value);
    }
  }
}
