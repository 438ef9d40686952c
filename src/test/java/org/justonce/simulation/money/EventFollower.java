package org.justonce.simulation.money;

import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A shop that knows an order's refunds and disputes only from events, and skips repeated ids. */
final class EventFollower {
  record Totals(long refundedMinor, long disputedMinor) {}

  private final Map<String, JsonObject> latestEventByRef = new HashMap<>();
  private Totals latestTotals = new Totals(0, 0);

  /**
   * Reads an order's events. No event takes back a reversal that an unpaid order was told of, and
   * whose payment then stays unapplied. So such an event counts only if it has one of the true
   * references.
   */
  EventFollower(List<JsonObject> events, List<String> trueRefs) {
    Set<String> seenIds = new HashSet<>();
    for (JsonObject event : events) {
      JsonObject data = event.getJsonObject("data");
      if (seenIds.add(event.getString("id")) && data.containsKey("refundedMinor")) {
        latestTotals = new Totals(data.getInt("refundedMinor"), data.getInt("disputedMinor"));
        String ref = reversalRefOf(data);
        if (data.getString("status").equals("PAID") || trueRefs.contains(ref)) {
          latestEventByRef.put(ref, event);
        } else {
          latestEventByRef.remove(ref);
        }
      }
    }
  }

  /** The provider's reference of the refund or dispute; empty for any other event. */
  static String reversalRefOf(JsonObject eventData) {
    return eventData.getString("refundRef", eventData.getString("disputeRef", ""));
  }

  /** The order's totals in the latest event that has them. */
  Totals latestTotals() {
    return latestTotals;
  }

  /** The totals that result if the latest event of each refund and dispute counts. */
  Totals sumOfReversals() {
    return new Totals(
        sumOf("order.refunded"), sumOf("order.disputed") + sumOf("order.dispute-lost"));
  }

  private long sumOf(String eventType) {
    return latestEventByRef.values().stream()
        .filter(event -> event.getString("type").equals(eventType))
        .mapToLong(event -> event.getJsonObject("data").getInt("amountMinor"))
        .sum();
  }
}
