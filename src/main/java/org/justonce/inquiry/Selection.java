package org.justonce.inquiry;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.justonce.application.json.Nfc;
import org.justonce.application.paging.QueryParameter;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.platform.SqlQuery;
import org.justonce.security.CurrentCaller;

/** A query of one table that is narrowed step by step, then read page by page. */
final class Selection {

  private final StringBuilder sql;
  private final List<Object> values = new ArrayList<>();
  private final String time;
  private final String amount;

  /**
   * Of all rows.
   *
   * @param select up to the name of the table, which has the column {@code id}
   * @param time the column to sort and to narrow by time
   * @param amount SQL for the amount to sort by, never NULL
   */
  Selection(String select, String time, String amount) {
    this.sql = new StringBuilder(select).append(" WHERE 1 = 1");
    this.time = time;
    this.amount = amount;
  }

  /** Narrows it, unless the value is null. Each question mark stands for the value. */
  Selection and(String condition, Object value) {
    if (value != null) {
      Object bound = value instanceof Enum<?> constant ? constant.name() : value;
      sql.append(" AND ").append(condition);
      condition.chars().filter(sign -> sign == '?').forEach(any -> values.add(bound));
    }
    return this;
  }

  /** Narrows it to a text in any of its stored forms, which stand at {@code %s}; null for any. */
  Selection andText(String condition, String text) {
    if (text != null) {
      List<String> forms = Nfc.stored(text);
      sql.append(" AND ")
          .append(condition.formatted(String.join(", ", Collections.nCopies(forms.size(), "?"))));
      values.addAll(forms);
    }
    return this;
  }

  /** Narrows it to an amount as people write it, in whichever currency; null for any. */
  Selection andAmount(BigDecimal wanted) {
    if (wanted != null) {
      StringJoiner choices = new StringJoiner(" OR ", " AND (", ")").add("1 = 0");
      codesByDecimals()
          .forEach(
              (decimals, codes) -> {
                BigDecimal minor = wanted.movePointRight(decimals).stripTrailingZeros();
                if (minor.scale() <= 0 && minor.toBigInteger().bitLength() < Long.SIZE) {
                  choices.add("%s = ? AND currency IN (%s)".formatted(amount, codes));
                  values.add(minor.longValueExact());
                }
              });
      sql.append(choices);
    }
    return this;
  }

  private static Map<Integer, String> codesByDecimals() {
    return Currency.getAvailableCurrencies().stream()
        .sorted(Comparator.comparing(Currency::getCurrencyCode))
        .collect(
            Collectors.groupingBy(
                currency -> Math.max(0, currency.getDefaultFractionDigits()),
                Collectors.mapping(
                    currency -> "'" + currency.getCurrencyCode() + "'", Collectors.joining(", "))));
  }

  /** Narrows it to what the current caller may see. */
  Selection visible(Owned rows) {
    return and(rows.condition(), CurrentCaller.boundTenant());
  }

  Selection within(Span span) {
    return and(time + " > ?", span.after() == null ? null : Timestamp.from(span.after()))
        .and(time + " < ?", span.before() == null ? null : Timestamp.from(span.before()));
  }

  /**
   * Reads a page, without waiting for anybody. Transaction: mandatory.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for a cursor that is none
   */
  <T> List<T> read(Database database, Paging page, SqlQuery.RowReader<T> reader) {
    String column = page.sort().isByTime() ? time : amount;
    boolean isDescending = page.sort().isDescending();
    Sort.Place place = QueryParameter.cursor(page.after(), page.sort()::place);
    if (place != null) {
      sql.append(
          " AND %1$s %2$s= ? AND (%1$s %2$s ? OR id %2$s ?)"
              .formatted(column, isDescending ? "<" : ">"));
      Collections.addAll(values, place.value(), place.value(), place.id());
    }
    sql.append(
        " ORDER BY %1$s%2$s, id%2$s FETCH FIRST %3$s ROWS ONLY"
            .formatted(column, isDescending ? " DESC" : "", page.limit()));
    return database.read(new SqlQuery<>(sql + database.withoutWaiting(), reader), values.toArray());
  }
}
