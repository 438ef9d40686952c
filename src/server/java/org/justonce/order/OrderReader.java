package org.justonce.order;

import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.SqlQuery;
import org.justonce.payment.receipt.Payment;
import org.justonce.sql.LayersUnit;

/**
 * Reads an order by plain JDBC, because shops poll their orders: an unpaid order takes one round
 * trip and no transaction. {@code OrderMappingsTest} checks this reader against the JPA mapping.
 */
@NodeSingleton
class OrderReader {

  /**
   * Takes the order's id twice. The subquery must not refer to the order's row: Derby would keep
   * that row locked while it waits for a refund, whose transaction goes on to change the order.
   */
  static final SqlQuery<Row> ORDER_WITH_LINES =
      new SqlQuery<>(
          """
          SELECT o.id, o.tenant, o.status, o.last_sequence, o.version, o.created_at, o.expires_at,
                 o.reference, o.metadata, o.adjustments, o.currency, o.total_minor,
                 o.partial_payments, o.paid_minor, o.refunded_minor, o.disputed_minor, o.lost_minor, o.written_off_minor,
                 o.provider_wait, o.due_at, o.manual_capture, o.authorization_status, o.authorization_json,
                 l.line_number, l.sku, l.quantity, l.unit_price_minor, l.untracked_sku, l.name, l.product_name,
                 (SELECT COUNT(*) FROM refund r WHERE r.order_id = ? AND r.return_lines IS NOT NULL) AS return_count
          FROM customer_order o JOIN order_line l ON l.order_id = o.id WHERE o.id = ?""",
          Row::new);

  private static final SqlQuery<Payment> PAYMENTS =
      new SqlQuery<>(
          """
          SELECT id, provider, provider_ref, amount_minor, currency, recorded_at, resolved_at
          FROM payment WHERE order_id = ? ORDER BY recorded_at, id""",
          Payment::new);

  private static final SqlQuery<OrderLineReader.Row> LINES =
      new SqlQuery<>(OrderLineReader.sql(1), OrderLineReader::row);

  record Row(Order order, OrderLine line, boolean hasReturns) {

    Row(ResultSet row) throws SQLException {
      this(new Order(row), new OrderLine(row), row.getInt("return_count") > 0);
    }
  }

  private final DataSource dataSource;

  @Inject
  OrderReader(@LayersUnit DataSource dataSource) {
    this.dataSource = dataSource;
  }

  Optional<OrderView> read(String tenant, String id) {
    try (Connection connection = dataSource.getConnection()) {
      List<Row> rows = ORDER_WITH_LINES.on(connection, id, id);
      if (rows.isEmpty() || !rows.get(0).order().tenant().equals(tenant)) {
        return Optional.empty();
      }
      Order order = rows.get(0).order();
      List<OrderLine> lines =
          rows.stream()
              .map(Row::line)
              .sorted(Comparator.comparingInt(OrderLine::lineNumber))
              .toList();
      List<OrderView.Line> views =
          rows.get(0).hasReturns() || lines.stream().anyMatch(OrderLine::lacksName)
              ? OrderLineReader.byOrder(LINES.on(connection, id)).get(id)
              : OrderLine.views(lines);
      List<Payment> payments = order.paidMinor() > 0 ? PAYMENTS.on(connection, id) : List.of();
      return Optional.of(OrderView.of(order, views, payments));
    } catch (SQLException e) {
      throw new PersistenceException(e);
    }
  }
}
