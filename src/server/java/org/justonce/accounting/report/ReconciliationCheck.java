package org.justonce.accounting.report;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A comparison of one sum of the daily report with the orders' balances, in minor units.
 *
 * @param reportSum the report's sum of payments, refunds or disputes, with or without an order
 * @param withoutOrder the part of the report's sum that belongs to no order
 * @param ordersSum the same sum according to the orders' balances
 */
public record ReconciliationCheck(
    String currency,
    ReportColumn figure,
    BigInteger reportSum,
    BigInteger withoutOrder,
    BigInteger ordersSum) {

  /** Adds up the checks by currency and report column. */
  static List<ReconciliationCheck> totals(List<ReconciliationCheck> parts) {
    Map<String, Map<ReportColumn, ReconciliationCheck>> totals = new TreeMap<>();
    for (ReconciliationCheck part : parts) {
      totals
          .computeIfAbsent(part.currency, currency -> new EnumMap<>(ReportColumn.class))
          .merge(part.figure, part, ReconciliationCheck::plus);
    }
    return totals.values().stream().flatMap(ofCurrency -> ofCurrency.values().stream()).toList();
  }

  private ReconciliationCheck plus(ReconciliationCheck other) {
    return new ReconciliationCheck(
        currency,
        figure,
        reportSum.add(other.reportSum),
        withoutOrder.add(other.withoutOrder),
        ordersSum.add(other.ordersSum));
  }

  /** Returns zero, unless the database was edited by hand or the application has a bug. */
  public BigInteger difference() {
    return reportSum.subtract(withoutOrder).subtract(ordersSum);
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("currency", currency)
        .add("figure", figure.jsonName())
        .add("listedMinor", reportSum)
        .add("withoutOrderMinor", withoutOrder)
        .add("ordersMinor", ordersSum)
        .add("differenceMinor", difference())
        .build();
  }
}
