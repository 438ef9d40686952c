package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import org.justonce.order.id.EventIds;
import org.justonce.order.value.PaymentReversalFact;

/**
 * An event as subscribers receive it. Its data shows the order as it was when the event was
 * created. Its id is derived from what happened, so a repetition has the same id.
 */
public record OrderEvent(String id, String type, Instant occurredAt, JsonObject data) {

  /** An event of a type that occurs once for each order, such as {@code order.paid}. */
  static OrderEvent of(Order order, String type, Instant occurredAt) {
    JsonObjectBuilder data = type.equals("order.paid") ? dataWithAmounts(order) : dataOf(order);
    return new OrderEvent(EventIds.of(order.id(), type), type, occurredAt, data.build());
  }

  /** An event of a type that occurs once for each subject, such as a due date. */
  static OrderEvent about(
      Order order, String type, String subject, JsonObjectBuilder extraData, Instant occurredAt) {
    JsonObject data = dataOf(order).addAll(extraData).build();
    return new OrderEvent(EventIds.derive(order.id(), type, subject), type, occurredAt, data);
  }

  /**
   * An event for a change to a refund or dispute.
   *
   * @param recurrence how often the same change has happened to that refund or dispute before
   */
  public static OrderEvent ofReversal(
      Order order, PaymentReversalFact fact, int recurrence, Instant occurredAt) {
    String type = "order." + fact.change().code();
    JsonObject data = dataWithAmounts(order).addAll(fact.json()).build();
    return new OrderEvent(EventIds.of(order.id(), type, fact, recurrence), type, occurredAt, data);
  }

  private static JsonObjectBuilder dataWithAmounts(Order order) {
    return dataOf(order)
        .add("paidMinor", order.paidMinor())
        .add("refundedMinor", order.amounts().refundedMinor())
        .add("disputedMinor", order.amounts().disputedMinor());
  }

  private static JsonObjectBuilder dataOf(Order order) {
    JsonObjectBuilder data =
        JSON.createObjectBuilder()
            .add("orderId", order.id())
            .add("status", order.status().name())
            .add("totalMinor", order.totalMinor())
            .add("currency", order.currency())
            .add("tenant", order.tenant());
    if (order.reference() != null) {
      data.add("reference", order.reference());
    }
    return data;
  }
}
