package org.justonce.speed.plain;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** Places orders of one line, and shows them. */
@Path("/v1/orders")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class PlainOrders {

  private static final Duration RESERVATION = Duration.ofMinutes(30);

  @Resource(lookup = "jdbc/justonce")
  private DataSource database;

  /** 201 with Location and the order, 409 when too few pieces are left. */
  @POST
  @Transactional(rollbackOn = SQLException.class)
  public Response place(@Context HttpServletRequest request, JsonObject body) throws SQLException {
    JsonObject line = body.getJsonArray("lines").getJsonObject(0);
    String sku = line.getString("sku");
    int quantity = line.getInt("quantity");
    try (Connection connection = database.getConnection()) {
      long price;
      int available;
      try (PreparedStatement query =
          connection.prepareStatement(
              """
              SELECT sku, available, currency, moved, name, price_minor, withdrawn_at
              FROM product WHERE sku = ? FOR UPDATE""")) {
        query.setString(1, sku);
        try (ResultSet row = query.executeQuery()) {
          if (!row.next() || row.getInt("available") < quantity) {
            return Response.status(Response.Status.CONFLICT).build();
          }
          price = row.getLong("price_minor");
          available = row.getInt("available");
        }
      }
      update(
          connection, "UPDATE product SET available = ? WHERE sku = ?", available - quantity, sku);
      OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MICROS);
      PlainOrder order =
          new PlainOrder(
              nextId(),
              "INVENTORY_RESERVED",
              body.getString("currency"),
              price * quantity,
              now,
              now.plus(RESERVATION),
              sku,
              quantity,
              price);
      update(
          connection,
          """
          INSERT INTO customer_order
            (id, tenant, status, currency, total_minor, last_sequence, version, created_at,
             expires_at, reference, metadata, adjustments, partial_payments, paid_minor,
             refunded_minor, disputed_minor)
          VALUES (?, ?, ?, ?, ?, 1, 1, ?, ?, NULL, NULL, NULL, 0, NULL, 0, 0)""",
          order.id(),
          request.getAttribute(PlainLogin.TENANT),
          order.status(),
          order.currency(),
          order.totalMinor(),
          order.createdAt(),
          order.expiresAt());
      update(
          connection,
          """
          INSERT INTO order_line (order_id, line_number, sku, quantity, unit_price_minor)
          VALUES (?, 1, ?, ?, ?)""",
          order.id(),
          order.sku(),
          order.quantity(),
          order.unitPriceMinor());
      update(
          connection,
          """
          INSERT INTO outbox
            (id, stream, sequence, type, payload, created_at, sent_at, claimed_by, claimed_until,
             trace_context, parked_at)
          VALUES (?, ?, 1, 'order.placed', ?, ?, ?, NULL, NULL, NULL, NULL)""",
          nextId(),
          order.id(),
          order.event().toString(),
          order.createdAt(),
          order.createdAt());
      return Response.created(URI.create("v1/orders/" + order.id())).entity(order.json()).build();
    }
  }

  /** Ascending as the product's, which spares the indexes much work. */
  private static String nextId() {
    return new UUID(System.currentTimeMillis() << 16, ThreadLocalRandom.current().nextLong())
        .toString();
  }

  private static void update(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      statement.executeUpdate();
    }
  }

  /** 200 with the order, 404 for those of others too. */
  @GET
  @Path("{id}")
  @Transactional(rollbackOn = SQLException.class)
  public Response read(@Context HttpServletRequest request, @PathParam("id") String id)
      throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement query =
            connection.prepareStatement(
                """
                SELECT o.tenant, o.status, o.currency, o.total_minor, o.created_at, o.expires_at,
                  l.sku, l.quantity, l.unit_price_minor
                FROM customer_order o JOIN order_line l ON l.order_id = o.id
                WHERE o.id = ?""")) {
      query.setString(1, id);

      try (ResultSet row = query.executeQuery()) {
        return row.next() && row.getString("tenant").equals(request.getAttribute(PlainLogin.TENANT))
            ? Response.ok(read(id, row).json()).build()
            : Response.status(Response.Status.NOT_FOUND).build();
      }
    }
  }

  private static PlainOrder read(String id, ResultSet row) throws SQLException {
    return new PlainOrder(
        id,
        row.getString("status"),
        row.getString("currency"),
        row.getLong("total_minor"),
        row.getObject("created_at", OffsetDateTime.class),
        row.getObject("expires_at", OffsetDateTime.class),
        row.getString("sku"),
        row.getInt("quantity"),
        row.getLong("unit_price_minor"));
  }
}
