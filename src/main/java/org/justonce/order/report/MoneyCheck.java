package org.justonce.order.report;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A comparison of one sum of the daily report with the orders' balances, in minor units.
 *
 * @param listed the report's sum of payments, refunds or disputes, with or without an order
 * @param withoutOrder the part of the report's sum that belongs to no order
 * @param ofOrders the same sum according to the orders' balances
 */
public record MoneyCheck(
    String currency,
    MoneyFigure figure,
    BigInteger listed,
    BigInteger withoutOrder,
    BigInteger ofOrders) {

  /** Adds up the checks by currency and report column. */
  static List<MoneyCheck> totals(List<MoneyCheck> parts) {
    Map<String, Map<MoneyFigure, MoneyCheck>> totals = new TreeMap<>();
    for (MoneyCheck part : parts) {
      totals
          .computeIfAbsent(part.currency, currency -> new EnumMap<>(MoneyFigure.class))
          .merge(part.figure, part, MoneyCheck::plus);
    }
    return totals.values().stream().flatMap(ofCurrency -> ofCurrency.values().stream()).toList();
  }

  private MoneyCheck plus(MoneyCheck other) {
    return new MoneyCheck(
        currency,
        figure,
        listed.add(other.listed),
        withoutOrder.add(other.withoutOrder),
        ofOrders.add(other.ofOrders));
  }

  /** Returns zero, unless the database was edited by hand or the application has a bug. */
  public BigInteger difference() {
    return listed.subtract(withoutOrder).subtract(ofOrders);
  }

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
