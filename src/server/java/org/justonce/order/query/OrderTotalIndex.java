package org.justonce.order.query;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.SortedQuery;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;

/**
 * Finds the ranges of the index {@code customer_order_total} that hold an amount. Each range is
 * sorted by time, so a page of it costs the same however many orders have that amount.
 *
 * <p>Transaction: mandatory.
 */
record OrderTotalIndex(Database database) {

  /** The orders of one tenant with one total. */
  record Range(long totalMinor, String currency, String tenant) {}

  /** Returns the ranges for an amount in major units, such as 12.90, in any currency. */
  List<Range> ranges(BigDecimal total, TenantScope tenants) {
    List<Range> ranges = new ArrayList<>();
    SortedQuery.currenciesByDecimals()
        .forEach(
            (decimals, codes) ->
                SortedQuery.minorUnits(total, decimals)
                    .ifPresent(
                        totalMinor ->
                            distinct("currency", totalMinor, null)
                                .filter(codes::contains)
                                .forEach(
                                    currency ->
                                        ranges.addAll(ranges(totalMinor, currency, tenants)))));
    return ranges;
  }

  private List<Range> ranges(long totalMinor, String currency, TenantScope tenants) {
    return (tenants.isAll()
            ? distinct("tenant", totalMinor, currency)
            : tenants.singleTenant().stream())
        .map(tenant -> new Range(totalMinor, currency, tenant))
        .toList();
  }

  /** Returns the distinct values of a column, at the cost of one index lookup per value. */
  private Stream<String> distinct(String column, long totalMinor, String currency) {
    UnaryOperator<String> next =
        last ->
            new ListQuery("SELECT " + column + " FROM customer_order")
                .and("total_minor = ?", totalMinor)
                .and("currency = ?", currency)
                .orderBy(column)
                .after(last)
                .firstRow(database, row -> row.getString(1))
                .orElse(null);
    return Stream.iterate(next.apply(null), Objects::nonNull, next);
  }
}
