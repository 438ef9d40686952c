package org.justonce.order;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.command.ReturnLines;
import org.justonce.platform.Database;

/**
 * Reads order lines with what other tables know of them: the units that refunds have returned, and
 * the product's present name for a line that was placed before names were kept.
 */
public final class OrderLineReader {

  /** A line has one row for each of its order's returns. */
  private static final String LINES =
      """
      SELECT l.order_id, l.line_number, COALESCE(l.sku, l.untracked_sku), l.quantity, l.unit_price_minor,
        CASE WHEN l.name IS NULL AND l.product_name IS NULL
          THEN (SELECT p.name FROM product p WHERE p.sku = COALESCE(l.sku, l.untracked_sku))
          ELSE COALESCE(l.name, l.product_name) END,
        r.return_lines
      FROM order_line l LEFT JOIN refund r ON r.order_id = l.order_id AND r.return_lines IS NOT NULL
      WHERE l.order_id IN (%s)""";

  record Row(String orderId, int lineNumber, OrderView.Line line) {}

  private OrderLineReader() {}

  /**
   * Reads the lines of orders, by order id. It waits for no lock, because a caller that has locked
   * an order must not wait for a product. Transaction: mandatory.
   */
  public static Map<String, List<OrderView.Line>> read(Database database, List<String> orderIds) {
    if (orderIds.isEmpty()) {
      return Map.of();
    }
    return byOrder(
        database.readWithoutWaiting(
            sql(orderIds.size()), OrderLineReader::row, orderIds.toArray()));
  }

  static String sql(int orderCount) {
    return LINES.formatted(String.join(", ", Collections.nCopies(orderCount, "?")));
  }

  static Row row(ResultSet row) throws SQLException {
    String sku = row.getString(3);
    String returnLines = row.getString(7);
    int returned =
        ReturnLines.parse(returnLines).stream()
            .filter(line -> line.sku().equals(sku))
            .mapToInt(PlaceOrder.Line::quantity)
            .sum();
    return new Row(
        row.getString(1),
        row.getInt(2),
        new OrderView.Line(sku, row.getString(6), row.getInt(4), row.getLong(5), returned));
  }

  static Map<String, List<OrderView.Line>> byOrder(List<Row> rows) {
    Map<String, Map<Integer, OrderView.Line>> numbered = new HashMap<>();
    for (Row row : rows) {
      numbered
          .computeIfAbsent(row.orderId(), id -> new TreeMap<>())
          .merge(row.lineNumber(), row.line(), OrderView.Line::plusReturnsOf);
    }
    Map<String, List<OrderView.Line>> lines = new HashMap<>();
    numbered.forEach((orderId, byNumber) -> lines.put(orderId, List.copyOf(byNumber.values())));
    return lines;
  }
}
