package org.justonce.accounting.report;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.text.NullableText;

/**
 * A row of the daily report: the sums of one day, provider and currency, or a total of rows.
 *
 * @param day in the business time zone; null in a total
 * @param provider null in a total
 * @param currency null for payments whose provider event could not be parsed
 * @param sums in minor units
 * @param unreadable the number of payments whose amount is unknown
 */
public record DailyTotals(
    LocalDate day,
    String provider,
    String currency,
    Map<ReportColumn, BigInteger> sums,
    long unreadable) {

  DailyTotals(LocalDate day, String provider, String currency) {
    this(day, provider, currency, Map.of(), 0);
  }

  public BigInteger sum(ReportColumn column) {
    return column == ReportColumn.RECEIVED
        ? sum(ReportColumn.APPLIED)
            .add(sum(ReportColumn.UNAPPLIED))
            .add(sum(ReportColumn.UNAPPLIED_REFUNDED))
        : sums.getOrDefault(column, BigInteger.ZERO);
  }

  /** Returns the payments received minus refunds and disputes, in minor units. */
  public BigInteger net() {
    return sum(ReportColumn.RECEIVED)
        .subtract(sum(ReportColumn.REFUNDS))
        .subtract(sum(ReportColumn.DISPUTED));
  }

  DailyTotals plus(Map<ReportColumn, BigInteger> moreSums, long moreUnreadable) {
    Map<ReportColumn, BigInteger> newSums = new EnumMap<>(ReportColumn.class);
    newSums.putAll(sums);
    moreSums.forEach((column, sum) -> newSums.merge(column, sum, BigInteger::add));
    return new DailyTotals(day, provider, currency, newSums, unreadable + moreUnreadable);
  }

  /** The totals, one for each currency. */
  public static List<DailyTotals> totals(List<DailyTotals> days) {
    Map<String, DailyTotals> totals = new TreeMap<>();
    for (DailyTotals row : days) {
      String key = row.currency == null ? "" : row.currency;
      DailyTotals subtotal = totals.getOrDefault(key, new DailyTotals(null, null, row.currency));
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
    for (ReportColumn column : ReportColumn.values()) {
      json.add(column.jsonName() + "Minor", sum(column));
    }
    return json.add("unreadable", unreadable).build();
  }
}
