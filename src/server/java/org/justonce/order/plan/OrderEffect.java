package org.justonce.order.plan;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import org.justonce.node.json.RequestDocument;

/**
 * What an operator's command does to one order, in minor units.
 *
 * @param outstandingMinor what is due or owed before the command
 * @param reversedMinor what is refunded or disputed before the command; for a refund, this includes
 *     pending refunds
 * @param amountMinor the money that the order gains; negative if it loses money
 * @param returnedMinor the part of that money that is refunded or disputed already, and pays
 *     nothing
 * @param writeOffMinor the debt that is given up; negative if a write-off is taken back
 */
public record OrderEffect(
    String orderId,
    String tenant,
    long outstandingMinor,
    long reversedMinor,
    long amountMinor,
    long returnedMinor,
    long writeOffMinor) {

  public static JsonArray json(List<OrderEffect> effects) {
    JsonArrayBuilder array = JSON.createArrayBuilder();
    for (OrderEffect effect : effects) {
      JsonObjectBuilder json =
          JSON.createObjectBuilder()
              .add("orderId", effect.orderId)
              .add("tenant", effect.tenant)
              .add("outstandingMinor", effect.outstandingMinor)
              .add("reversedMinor", effect.reversedMinor)
              .add("amountMinor", effect.amountMinor)
              .add("writeOffMinor", effect.writeOffMinor);
      array.add(effect.returnedMinor == 0 ? json : json.add("returnedMinor", effect.returnedMinor));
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
        json.containsKey("returnedMinor") ? fields.int64("returnedMinor") : 0,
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
        returnedMinor + other.returnedMinor,
        writeOffMinor + other.writeOffMinor);
  }

  public OrderEffect withPendingRefunds(long minor) {
    return new OrderEffect(
        orderId,
        tenant,
        outstandingMinor,
        reversedMinor + minor,
        amountMinor,
        returnedMinor,
        writeOffMinor);
  }

  public OrderEffect withWriteOff(long minor) {
    return new OrderEffect(
        orderId, tenant, outstandingMinor, reversedMinor, amountMinor, returnedMinor, minor);
  }

  public OrderEffect withReturned(long minor) {
    return new OrderEffect(
        orderId, tenant, outstandingMinor, reversedMinor, amountMinor, minor, writeOffMinor);
  }

  /** The money that the order gains, less what has gone back already. */
  public long netMinor() {
    return amountMinor - returnedMinor;
  }
}
