package org.justonce.speed.plain;

import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A new order of the benchmark baseline. Its product is locked, and its rows are not yet written.
 *
 * @param remainingStock the units of the product that remain available after this order
 */
record PendingOrder(PlainOrder order, int remainingStock) {

  /** Equals the setting of the benchmarked Justonce, whose expiry job sees these orders. */
  private static final Duration RESERVATION_TIME = Duration.ofDays(1);

  /** Locks the product. Returns empty if the stock is insufficient. */
  static Optional<PendingOrder> lockProduct(Connection connection, JsonObject body)
      throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            """
            SELECT sku, available, currency, moved, name, price_minor, withdrawn_at
            FROM product WHERE sku = ? FOR UPDATE""")) {
      query.setString(1, line(body).getString("sku"));
      int quantity = line(body).getInt("quantity");
      try (ResultSet row = query.executeQuery()) {
        return row.next() && row.getInt("available") >= quantity
            ? Optional.of(new PendingOrder(order(body, row), row.getInt("available") - quantity))
            : Optional.empty();
      }
    }
  }

  /** Like {@link #lockProduct}, but also reduces the stock in the same statement. */
  static Optional<PendingOrder> reserveStock(Connection connection, JsonObject body)
      throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            """
            UPDATE product SET available = available - ? WHERE sku = ? AND available >= ?
            RETURNING available, price_minor""")) {
      query.setInt(1, line(body).getInt("quantity"));
      query.setString(2, line(body).getString("sku"));
      query.setInt(3, line(body).getInt("quantity"));
      try (ResultSet row = query.executeQuery()) {
        return row.next()
            ? Optional.of(new PendingOrder(order(body, row), row.getInt("available")))
            : Optional.empty();
      }
    }
  }

  private static JsonObject line(JsonObject body) {
    return body.getJsonArray("lines").getJsonObject(0);
  }

  private static PlainOrder order(JsonObject body, ResultSet product) throws SQLException {
    int quantity = line(body).getInt("quantity");
    long price = product.getLong("price_minor");
    OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MICROS);
    return new PlainOrder(
        nextId(),
        "INVENTORY_RESERVED",
        body.getString("currency"),
        price * quantity,
        now,
        now.plus(RESERVATION_TIME),
        line(body).getString("sku"),
        quantity,
        price);
  }

  /** Returns a time-ordered id, as Justonce uses, which makes index inserts much cheaper. */
  static String nextId() {
    return new UUID(System.currentTimeMillis() << 16, ThreadLocalRandom.current().nextLong())
        .toString();
  }

  SqlWrite stockUpdate() {
    return SqlWrite.of(
        "UPDATE product SET available = ? WHERE sku = ?", remainingStock, order.sku());
  }

  /** Returns the INSERT statements of the order and its line, which skip Justonce's trigger. */
  List<SqlWrite> inserts(Object tenant) {
    return List.of(
        SqlWrite.of(
            """
            INSERT INTO customer_order
              (id, tenant, status, currency, total_minor, last_sequence, version, created_at,
               expires_at, reference, metadata, adjustments, partial_payments, paid_minor,
               refunded_minor, disputed_minor)
            VALUES (?, ?, ?, ?, ?, 1, 1, ?, ?, NULL, NULL, NULL, 0, NULL, 0, 0)""",
            order.id(),
            tenant,
            order.status(),
            order.currency(),
            order.totalMinor(),
            order.createdAt(),
            order.expiresAt()),
        SqlWrite.of(
            """
            INSERT INTO order_line (order_id, line_number, sku, quantity, unit_price_minor, is_counted)
            VALUES (?, 1, ?, ?, ?, 1)""",
            order.id(),
            order.sku(),
            order.quantity(),
            order.unitPriceMinor()));
  }
}
