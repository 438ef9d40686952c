package org.justonce.speed.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.text.Sha256;

/**
 * The cheapest possible order with an idempotency key, as a benchmark baseline: it claims the key,
 * places the order, stores the response and sends the event.
 *
 * <p>It makes four database round trips, which do less than Justonce's three: the claim has no
 * timeout, and there is no statement for webhook endpoints. It validates nothing and replays
 * nothing.
 */
@ApplicationScoped
class BaselineKeyedOrders {

  @Inject private BaselineOutboxRelay events;

  /** Returns 201 with the order, or 409 if the key is already used or the stock is insufficient. */
  Response place(Connection connection, Object tenant, String key, JsonObject body)
      throws SQLException {
    Optional<PendingOrder> pending =
        keyClaimInsert(tenant, key, body).execute(connection) == 1
            ? PendingOrder.reserveStock(connection, body)
            : Optional.empty();
    if (pending.isEmpty()) {
      return Response.status(Response.Status.CONFLICT).build();
    }
    PlainOrder order = pending.get().order();
    List<SqlWrite> writes = new ArrayList<>(pending.get().inserts(tenant));
    writes.add(events.prepareEvent(order));
    String location = "v1/orders/" + order.id();
    byte[] response = order.json().toString().getBytes(UTF_8);
    writes.add(
        SqlWrite.of(
            """
            UPDATE idempotency_record
            SET state = 'COMPLETED', status = 201, headers = ?, body = ?,
              completed_at = clock_timestamp()
            WHERE tenant = ? AND idempotency_key = ?""",
            location,
            response,
            tenant,
            key));
    SqlWrite.combine(writes).execute(connection);
    return Response.created(URI.create(location)).entity(response).build();
  }

  private static SqlWrite keyClaimInsert(Object tenant, String key, JsonObject body) {
    return SqlWrite.of(
        """
        INSERT INTO idempotency_record
          (tenant, idempotency_key, fingerprint, state, created_at, expires_at)
        VALUES (?, ?, ?, 'PROCESSING', clock_timestamp(), clock_timestamp() + interval '1 day')
        ON CONFLICT DO NOTHING""",
        tenant,
        key,
        Sha256.hex(body.toString()));
  }
}
