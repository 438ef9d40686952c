package org.justonce.order.plan;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.util.List;
import org.justonce.application.json.RequestDocument;

/**
 * What an operator's command does to one order, in minor units.
 *
 * @param outstandingMinor what is due or owed before the command
 * @param reversedMinor what is refunded or disputed before the command; for a refund, this includes
 *     pending refunds
 * @param amountMinor the money that the order gains; negative if it loses money
 * @param writeOffMinor the debt that is given up; negative if a write-off is taken back
 */
public record OrderEffect(
    String orderId,
    String tenant,
    long outstandingMinor,
    long reversedMinor,
    long amountMinor,
    long writeOffMinor) {

  public static JsonArray json(List<OrderEffect> effects) {
    JsonArrayBuilder array = JSON.createArrayBuilder();
    for (OrderEffect effect : effects) {
      array.add(
          JSON.createObjectBuilder()
              .add("orderId", effect.orderId)
              .add("tenant", effect.tenant)
              .add("outstandingMinor", effect.outstandingMinor)
              .add("reversedMinor", effect.reversedMinor)
              .add("amountMinor", effect.amountMinor)
              .add("writeOffMinor", effect.writeOffMinor));
    }
    return array.build();
  }

  /** Reads an element of the array that {@link #json} returns. */
  public static OrderEffect read(JsonObject json) {
    RequestDocument fields = new RequestDocument(json);
    return new OrderEffect(
        fields.text("orderId"),
        fields.text("tenant"),
        fields.int64("outstandingMinor"),
        fields.int64("reversedMinor"),
        fields.int64("amountMinor"),
        fields.int64("writeOffMinor"));
  }

  /** Adds the changes of another effect on the same order. */
  public OrderEffect plus(OrderEffect other) {
    return new OrderEffect(
        orderId,
        tenant,
        outstandingMinor,
        reversedMinor,
        amountMinor + other.amountMinor,
        writeOffMinor + other.writeOffMinor);
  }

  public OrderEffect withPendingRefunds(long minor) {
    return new OrderEffect(
        orderId, tenant, outstandingMinor, reversedMinor + minor, amountMinor, writeOffMinor);
  }

  public OrderEffect withWriteOff(long minor) {
    return new OrderEffect(orderId, tenant, outstandingMinor, reversedMinor, amountMinor, minor);
  }
}
