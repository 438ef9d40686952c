package org.justonce.order.report;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.application.json.NullableText;

/**
 * A row of the daily report: the sums of one day, provider and currency, or a total of rows.
 *
 * @param day in the business time zone; null in a total
 * @param provider null in a total
 * @param currency null for payments without readable data
 * @param sums in minor units
 * @param unreadable the number of payments whose amount is unknown
 */
public record MoneyOfDay(
    LocalDate day,
    String provider,
    String currency,
    Map<MoneyFigure, BigInteger> sums,
    long unreadable) {

  MoneyOfDay(LocalDate day, String provider, String currency) {
    this(day, provider, currency, Map.of(), 0);
  }

  public BigInteger sum(MoneyFigure figure) {
    return figure == MoneyFigure.ARRIVED
        ? sum(MoneyFigure.APPLIED).add(sum(MoneyFigure.WAITING)).add(sum(MoneyFigure.RETURNED))
        : sums.getOrDefault(figure, BigInteger.ZERO);
  }

  /** Returns the payments received minus refunds and disputes, in minor units. */
  public BigInteger net() {
    return sum(MoneyFigure.ARRIVED)
        .subtract(sum(MoneyFigure.GIVEN_BACK))
        .subtract(sum(MoneyFigure.DISPUTED));
  }

  MoneyOfDay plus(Map<MoneyFigure, BigInteger> moreSums, long moreUnreadable) {
    Map<MoneyFigure, BigInteger> newSums = new EnumMap<>(MoneyFigure.class);
    newSums.putAll(sums);
    moreSums.forEach((figure, sum) -> newSums.merge(figure, sum, BigInteger::add));
    return new MoneyOfDay(day, provider, currency, newSums, unreadable + moreUnreadable);
  }

  /** The totals, one for each currency. */
  public static List<MoneyOfDay> totals(List<MoneyOfDay> days) {
    Map<String, MoneyOfDay> totals = new TreeMap<>();
    for (MoneyOfDay row : days) {
      String key = row.currency == null ? "" : row.currency;
      MoneyOfDay subtotal = totals.getOrDefault(key, new MoneyOfDay(null, null, row.currency));
      totals.put(key, subtotal.plus(row.sums, row.unreadable));
    }
    return new ArrayList<>(totals.values());
  }

  public JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("day", day.toString())
            .add("provider", provider)
            .add("currency", NullableText.of(currency));
    for (MoneyFigure figure : MoneyFigure.values()) {
      json.add(figure.wireName() + "Minor", sum(figure));
    }
    return json.add("unreadable", unreadable).build();
  }
}
