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
 * The money of one provider in one currency on one day, or of several together.
 *
 * @param day in the business time zone; null in a total
 * @param provider null in a total
 * @param currency null for payments without readable data
 * @param sums in minor units
 * @param unreadable how many payments may have brought money of which nobody knows how much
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

  /** In minor units. */
  public BigInteger sum(MoneyFigure figure) {
    return figure == MoneyFigure.ARRIVED
        ? sum(MoneyFigure.APPLIED).add(sum(MoneyFigure.WAITING)).add(sum(MoneyFigure.RETURNED))
        : sums.getOrDefault(figure, BigInteger.ZERO);
  }

  /** What was received, less refunds and disputes, in minor units. */
  public BigInteger net() {
    return sum(MoneyFigure.ARRIVED)
        .subtract(sum(MoneyFigure.GIVEN_BACK))
        .subtract(sum(MoneyFigure.DISPUTED));
  }

  MoneyOfDay plus(Map<MoneyFigure, BigInteger> more, long moreUnreadable) {
    Map<MoneyFigure, BigInteger> all = new EnumMap<>(MoneyFigure.class);
    all.putAll(sums);
    more.forEach((figure, sum) -> all.merge(figure, sum, BigInteger::add));
    return new MoneyOfDay(day, provider, currency, all, unreadable + moreUnreadable);
  }

  /** The totals, one for each currency. */
  public static List<MoneyOfDay> totals(List<MoneyOfDay> days) {
    Map<String, MoneyOfDay> totals = new TreeMap<>();
    for (MoneyOfDay one : days) {
      String key = one.currency == null ? "" : one.currency;
      MoneyOfDay known = totals.getOrDefault(key, new MoneyOfDay(null, null, one.currency));
      totals.put(key, known.plus(one.sums, one.unreadable));
    }
    return new ArrayList<>(totals.values());
  }

  /** As the API shows it. */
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
