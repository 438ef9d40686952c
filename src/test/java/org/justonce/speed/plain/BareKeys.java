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
import org.justonce.platform.Sha256;

/**
 * The floor: the least that an order with a new key costs while the key is claimed before the
 * operation runs, the answer is stored after it, and the event is sent.
 *
 * <p>It makes four round trips, with less in them than in the product's three: no time limit for
 * the claim, no statement for webhook endpoints. It has no layers, checks nothing, and replays
 * nothing.
 */
@ApplicationScoped
class BareKeys {

  @Inject private BareEvents events;

  /** 201 with Location and the order; 409 for a known key, and when too few pieces are left. */
  Response place(Connection connection, Object tenant, String key, JsonObject body)
      throws SQLException {
    Optional<Placing> placing =
        claim(tenant, key, body).on(connection) == 1
            ? Placing.beginByTaking(connection, body)
            : Optional.empty();
    if (placing.isEmpty()) {
      return Response.status(Response.Status.CONFLICT).build();
    }
    PlainOrder order = placing.get().order();
    List<Write> writes = new ArrayList<>(placing.get().inserts(tenant));
    writes.add(events.appending(order));
    String location = "v1/orders/" + order.id();
    byte[] answer = order.json().toString().getBytes(UTF_8);
    writes.add(
        Write.of(
            """
            UPDATE idempotency_record
            SET state = 'COMPLETED', status = 201, headers = ?, body = ?,
              completed_at = clock_timestamp()
            WHERE tenant = ? AND idempotency_key = ?""",
            location,
            answer,
            tenant,
            key));
    Write.joined(writes).on(connection);
    return Response.created(URI.create(location)).entity(answer).build();
  }

  private static Write claim(Object tenant, String key, JsonObject body) {
    return Write.of(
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
