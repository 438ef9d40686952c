package org.justonce.speed.plain;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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
import java.time.OffsetDateTime;
import java.util.Optional;
import javax.sql.DataSource;

/** The benchmark baseline's resource for placing and reading single-line orders. */
@Path("/v1/orders")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class PlainOrders {

  @Resource(lookup = "jdbc/justonce")
  private DataSource database;

  @Inject private BaselineKeyedOrders keyedOrders;

  /**
   * Returns 201 with the order, or 409 if the stock is insufficient. {@link BaselineKeyedOrders}
   * handles requests with an idempotency key.
   */
  @POST
  @Transactional(rollbackOn = SQLException.class)
  public Response place(@Context HttpServletRequest request, JsonObject body) throws SQLException {
    Object tenant = request.getAttribute(PlainLogin.TENANT_ATTRIBUTE);
    String key = request.getHeader("Idempotency-Key");
    try (Connection connection = database.getConnection()) {
      return key == null
          ? place(connection, tenant, body)
          : keyedOrders.place(connection, tenant, key, body);
    }
  }

  private static Response place(Connection connection, Object tenant, JsonObject body)
      throws SQLException {
    Optional<PendingOrder> pending = PendingOrder.lockProduct(connection, body);
    if (pending.isEmpty()) {
      return Response.status(Response.Status.CONFLICT).build();
    }
    pending.get().stockUpdate().execute(connection);
    for (SqlWrite write : pending.get().inserts(tenant)) {
      write.execute(connection);
    }
    PlainOrder order = pending.get().order();
    SqlWrite.of(
            """
          INSERT INTO outbox
            (id, stream, sequence, type, payload, created_at, sent_at, claimed_by, claimed_until,
             trace_context, parked_at)
          VALUES (?, ?, 1, 'order.placed', ?, ?, ?, NULL, NULL, NULL, NULL)""",
            PendingOrder.nextId(),
            order.id(),
            order.eventPayload().toString(),
            order.createdAt(),
            order.createdAt())
        .execute(connection);
    return Response.created(URI.create("v1/orders/" + order.id())).entity(order.json()).build();
  }

  /** Returns 200 with the order, or 404 if it does not exist or belongs to another tenant. */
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
        return row.next()
                && row.getString("tenant").equals(request.getAttribute(PlainLogin.TENANT_ATTRIBUTE))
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
