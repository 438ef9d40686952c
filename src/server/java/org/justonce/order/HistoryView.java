package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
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

  /** The first entry of each history, which has no row. */
  public static HistoryView placed(Order order) {
    Instant at = order.createdAt();
    return new HistoryView(
        "", "placed", at, null, null, null, null, null, null, null, null, null, null);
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

  private static void addIfKnown(JsonObjectBuilder json, String name, String value) {
    if (value != null) {
      json.add(name, value);
    }
  }
}
