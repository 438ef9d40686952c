package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import org.justonce.order.event.EventIds;
import org.justonce.order.id.OrderIds;
import org.justonce.payment.reversal.PaymentReversalFact;

/**
 * An event as subscribers receive it. Its data shows the order as it was when the event was
 * created. Its id is derived from what happened, so a repetition has the same id.
 */
public record OrderEvent(String id, String type, Instant occurredAt, JsonObject data) {

  /**
   * An event of a type that occurs once for each order. All attempts of an order share the id of
   * {@code order.paid}, since after a restore another attempt may be the one that is paid.
   */
  static OrderEvent of(Order order, String type, Instant occurredAt) {
    boolean isPaid = type.equals("order.paid");
    JsonObjectBuilder data = isPaid ? dataWithAmounts(order) : dataOf(order);
    String subjectId = isPaid ? OrderIds.firstAttempt(order.id()) : order.id();
    return new OrderEvent(EventIds.of(subjectId, type), type, occurredAt, data.build());
  }

  /** An event of a type that occurs once for each subject, such as a due date. */
  static OrderEvent about(
      Order order, String type, String subject, JsonObjectBuilder extraData, Instant occurredAt) {
    JsonObject data = dataOf(order).addAll(extraData).build();
    return new OrderEvent(EventIds.derive(order.id(), type, subject), type, occurredAt, data);
  }

  /** An event for a change to a refund or dispute. */
  static OrderEvent ofReversal(
      String id, Order order, PaymentReversalFact fact, Instant occurredAt) {
    JsonObject data = dataWithAmounts(order).addAll(fact.json()).build();
    return new OrderEvent(id, typeOf(fact), occurredAt, data);
  }

  static String typeOf(PaymentReversalFact fact) {
    return "order." + fact.change().code();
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
    if (order.isUncollectable()) {
      data.add("writtenOffMinor", order.amounts().writtenOffMinor());
    }
    return data;
  }
}
