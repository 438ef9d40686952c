package org.justonce.order.report;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.math.BigInteger;

/**
 * A sum of {@link MoneyByDay} over all time beside that of all orders, in minor units.
 *
 * @param listed the sum of all days
 * @param withoutOrder of it, what belongs to no order
 * @param ofOrders what the orders say
 */
public record MoneyCheck(
    String currency,
    MoneyFigure figure,
    BigInteger listed,
    BigInteger withoutOrder,
    BigInteger ofOrders) {

  MoneyCheck plus(MoneyCheck more) {
    return new MoneyCheck(
        currency,
        figure,
        listed.add(more.listed),
        withoutOrder.add(more.withoutOrder),
        ofOrders.add(more.ofOrders));
  }

  /** Nothing, unless somebody has changed the database by hand, or the application is wrong. */
  public BigInteger difference() {
    return listed.subtract(withoutOrder).subtract(ofOrders);
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("currency", currency)
        .add("figure", figure.wireName())
        .add("listedMinor", listed)
        .add("withoutOrderMinor", withoutOrder)
        .add("ordersMinor", ofOrders)
        .add("differenceMinor", difference())
        .build();
  }
}
