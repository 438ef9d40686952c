package org.justonce.inquiry;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.justonce.application.TenantScope;
import org.justonce.application.json.Nfc;
import org.justonce.application.paging.QueryParameter;
import org.justonce.order.search.MetadataIndex;
import org.justonce.platform.Database;
import org.justonce.platform.ListQuery;
import org.justonce.platform.ProblemException;
import org.justonce.platform.SqlQuery;

/** A {@link ListQuery} of one table, with the filters and sort orders of the console's lists. */
final class Selection {

  private final ListQuery query;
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
    this.query = new ListQuery(select);
    this.time = time;
    this.amount = amount;
  }

  /** Narrows it, unless the condition is null. */
  Selection and(String condition) {
    query.and(condition);
    return this;
  }

  /** Narrows it, unless the value is null. Each question mark stands for the value. */
  Selection and(String condition, Object value) {
    query.and(condition, value);
    return this;
  }

  /**
   * Narrows it to a text in any of its stored forms, which stand at the question mark; null for
   * any.
   */
  Selection andText(String condition, String text) {
    return and(condition, Optional.ofNullable(text).map(Nfc::stored));
  }

  /** Narrows it to an amount as people write it, in whichever currency; null for any. */
  Selection andAmount(BigDecimal wanted) {
    if (wanted != null) {
      StringJoiner choices = new StringJoiner(" OR ", "(", ")").add("1 = 0");
      List<Long> values = new ArrayList<>();
      codesByDecimals()
          .forEach(
              (decimals, codes) -> {
                minorUnits(wanted, decimals)
                    .ifPresent(
                        minor -> {
                          choices.add(
                              "%s = ? AND currency IN ('%s')"
                                  .formatted(amount, String.join("', '", codes)));
                          values.add(minor);
                        });
              });
      query.andAll(choices.toString(), values);
    }
    return this;
  }

  /** Empty if the amount has more decimals, or is too large. */
  static OptionalLong minorUnits(BigDecimal amount, int decimals) {
    BigDecimal minor = amount.movePointRight(decimals).stripTrailingZeros();
    return minor.scale() <= 0 && minor.toBigInteger().bitLength() < Long.SIZE
        ? OptionalLong.of(minor.longValueExact())
        : OptionalLong.empty();
  }

  static Map<Integer, List<String>> codesByDecimals() {
    return Currency.getAvailableCurrencies().stream()
        .sorted(Comparator.comparing(Currency::getCurrencyCode))
        .collect(
            Collectors.groupingBy(
                currency -> Math.max(0, currency.getDefaultFractionDigits()),
                Collectors.mapping(Currency::getCurrencyCode, Collectors.toList())));
  }

  /** Narrows orders to those with this searchable value in their metadata; null for any. */
  Selection andMetadata(MetadataIndex index, String value) {
    if (value != null) {
      index.narrow(query, value);
    }
    return this;
  }

  /**
   * As {@link #read}, of the rows that the tenant may see, in a selection that is made for each
   * query.
   */
  static <T extends Sort.Row> List<T> readVisible(
      Owned rows,
      TenantScope tenant,
      Supplier<Selection> wanted,
      Database database,
      Paging page,
      SqlQuery.RowReader<T> reader) {
    return rows.conditions().stream()
        .limit(hasMoneyWithoutOrder(tenant, database) ? Long.MAX_VALUE : 1)
        .flatMap(
            condition ->
                wanted.get().and(condition, tenant.only()).read(database, page, reader).stream())
        .distinct()
        .sorted(page.sort().comparator())
        .limit(page.limit())
        .toList();
  }

  /** Few tenants have; for the others, a list would read its whole span a second time in vain. */
  private static boolean hasMoneyWithoutOrder(TenantScope tenant, Database database) {
    String sql =
        "SELECT 1 FROM payment WHERE tenant = ? AND order_id IS NULL FETCH FIRST ROW ONLY"
            + database.withoutWaiting();
    return tenant.only().stream()
        .anyMatch(name -> !database.read(new SqlQuery<>(sql, row -> true), name).isEmpty());
  }

  Selection within(Span span) {
    return and(time + " > ?", span.after()).and(time + " < ?", span.before());
  }

  /**
   * Reads a page, without waiting for anybody. Transaction: mandatory.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for a cursor that is none
   */
  <T> List<T> read(Database database, Paging page, SqlQuery.RowReader<T> reader) {
    database.limitStatements();
    String direction = page.sort().isDescending() ? " DESC" : "";
    return query
        .orderBy((page.sort().isByTime() ? time : amount) + direction, "id" + direction)
        .after(
            QueryParameter.cursor(page.after(), page.sort()::place),
            last -> List.of(last.value(), last.id()))
        .rows(database, reader, page.limit());
  }
}
