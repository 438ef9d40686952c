package org.justonce.node.paging;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.json.Nfc;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.sql.ListQuery;

/** A {@link ListQuery} of one table, with the filters and sort orders of the console's lists. */
public final class SortedQuery {

  private final ListQuery query;
  private final String timeColumn;
  private final String amountSql;

  /**
   * Starts a query without conditions.
   *
   * @param select the SQL before WHERE; the table must have the column {@code id}
   * @param timeColumn the timestamp column to sort and filter by
   * @param amountSql SQL for the amount to sort by, never NULL
   */
  public SortedQuery(String select, String timeColumn, String amountSql) {
    this.query = new ListQuery(select);
    this.timeColumn = timeColumn;
    this.amountSql = amountSql;
  }

  /** Sets the parameters of the SQL before WHERE. Call it before adding any condition. */
  public SortedQuery withSelectValues(List<?> values) {
    query.andAll(null, values);
    return this;
  }

  /** Adds a condition, unless it is null. */
  public SortedQuery and(String condition) {
    query.and(condition);
    return this;
  }

  /** Adds a condition, unless the value is null. Each question mark stands for the value. */
  public SortedQuery and(String condition, Object value) {
    query.and(condition, value);
    return this;
  }

  /** Adds an IN condition with the NFC and NFD Unicode forms of the text, unless it is null. */
  public SortedQuery andText(String condition, String text) {
    return and(condition, Optional.ofNullable(text).map(Nfc::storedForms));
  }

  /** Filters by an amount in major units, such as 12.90, in any currency; null for no filter. */
  public SortedQuery andAmount(BigDecimal majorUnits) {
    if (majorUnits != null) {
      StringJoiner conditions = new StringJoiner(" OR ", "(", ")").add("1 = 0");
      List<Long> values = new ArrayList<>();
      currenciesByDecimals()
          .forEach(
              (decimals, codes) ->
                  minorUnits(majorUnits, decimals)
                      .ifPresent(
                          minor -> {
                            conditions.add(
                                "%s = ? AND currency IN ('%s')"
                                    .formatted(amountSql, String.join("', '", codes)));
                            values.add(minor);
                          }));
      query.andAll(conditions.toString(), values);
    }
    return this;
  }

  /** Converts to minor units; returns empty if the amount has more decimals or overflows. */
  public static OptionalLong minorUnits(BigDecimal amount, int decimals) {
    BigDecimal minor = amount.movePointRight(decimals).stripTrailingZeros();
    return minor.scale() <= 0 && minor.toBigInteger().bitLength() < Long.SIZE
        ? OptionalLong.of(minor.longValueExact())
        : OptionalLong.empty();
  }

  public static Map<Integer, List<String>> currenciesByDecimals() {
    return Currency.getAvailableCurrencies().stream()
        .sorted(Comparator.comparing(Currency::getCurrencyCode))
        .collect(
            Collectors.groupingBy(
                currency -> Math.max(0, currency.getDefaultFractionDigits()),
                Collectors.mapping(Currency::getCurrencyCode, Collectors.toList())));
  }

  /** Returns the underlying query, which has the conditions so far and no sort order. */
  public ListQuery query() {
    return query;
  }

  /** Returns the query for a page of the API, newest first; the cursor is null for the first. */
  public ListQuery newestAfter(ListCursor after) {
    return query.orderBy(timeColumn + " DESC", "id DESC").after(after, ListCursor::keys);
  }

  public SortedQuery within(TimeRange range) {
    return and(timeColumn + " > ?", range.after()).and(timeColumn + " < ?", range.before());
  }

  /**
   * Reads a page, without waiting for locks. Transaction: mandatory.
   *
   * @throws ProblemException 400 {@code invalid-parameter} for an invalid cursor
   */
  public <T> List<T> read(Database database, Paging page, SqlQuery.RowReader<T> reader) {
    database.limitStatements(); // Sets a statement timeout for this transaction.
    String direction = page.sort().isDescending() ? " DESC" : "";
    return query
        .orderBy((page.sort().isByTime() ? timeColumn : amountSql) + direction, "id" + direction)
        .after(
            QueryParameter.cursor(page.after(), page.sort()::parseCursor),
            last -> List.of(last.value(), last.id()))
        .rows(database, reader, page.limit());
  }
}
