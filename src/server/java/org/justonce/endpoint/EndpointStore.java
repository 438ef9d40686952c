package org.justonce.endpoint;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;

/** Stores webhook endpoints and their subscriptions. Transaction: mandatory. */
record EndpointStore(Database database) {

  private static final String SELECT =
      """
      SELECT e.id, e.tenant, e.url, e.events, e.state, e.created_at, e.off_since, e.failures,
        e.failing_since, e.paused_until, e.last_taken_at, e.headers""";

  static final String SELECT_WITH_OLDEST_WAITING =
      SELECT
          + """
      , (SELECT MIN(d.waiting_since) FROM webhook_delivery d WHERE d.endpoint_id = e.id) AS oldest
      FROM webhook_endpoint e""";

  /** An endpoint that this transaction has locked. Its {@code oldestWaitingSince} is not loaded. */
  record Locked(Endpoint endpoint, Secrets secrets, EndpointHeaders headers) {}

  /** Locks an endpoint, even if it is deleted. Waits if another transaction holds the lock. */
  Optional<Locked> lock(String id) {
    return lockWhere("id = ?", id);
  }

  /** Like {@link #lock}, but on PostgreSQL returns empty instead of waiting. */
  Optional<Locked> tryLock(String id) {
    return lockWhere(database.unlocked("webhook_endpoint", "id", "id = ?"), id);
  }

  private Optional<Locked> lockWhere(String condition, String id) {
    SecretCipher cipher = SecretCipher.configured();
    SqlQuery<Locked> query =
        new SqlQuery<>(
            SELECT + ", e.secrets FROM webhook_endpoint e WHERE " + condition,
            row ->
                new Locked(
                    map(row, null),
                    new Secrets(cipher.decrypt(row.getString("secrets"))),
                    new EndpointHeaders(cipher.decrypt(row.getString("headers")))));
    return database.lock(query, id).stream().findFirst();
  }

  /** Finds the endpoints that match an SQL condition, without waiting for locks. */
  List<Endpoint> findWhere(String condition, Object... values) {
    return database.readWithoutWaiting(
        SELECT_WITH_OLDEST_WAITING + " WHERE " + condition,
        EndpointStore::mapWithOldestWaiting,
        values);
  }

  static Endpoint mapWithOldestWaiting(ResultSet row) throws SQLException {
    return map(row, Timestamps.instant(row, "oldest"));
  }

  private static Endpoint map(ResultSet row, Instant oldestWaitingSince) throws SQLException {
    return new Endpoint(
        row.getString("id"),
        row.getString("tenant"),
        row.getString("url"),
        List.of(row.getString("events").split(" ")),
        new EndpointHeaders(SecretCipher.configured().decrypt(row.getString("headers"))).names(),
        Endpoint.State.valueOf(row.getString("state")),
        Timestamps.instant(row, "created_at"),
        Timestamps.instant(row, "off_since"),
        new Endpoint.Health(
            row.getInt("failures"),
            Timestamps.instant(row, "failing_since"),
            Timestamps.instant(row, "paused_until"),
            Timestamps.instant(row, "last_taken_at")),
        oldestWaitingSince);
  }

  /** Adds an enabled endpoint, and returns its id. */
  String add(String tenant, String url, List<String> events, Secrets secrets) {
    String id = Identifiers.next();
    database.execute(
        """
        INSERT INTO webhook_endpoint (id, tenant, url, events, secrets, state, created_at, failures)
        VALUES (?, ?, ?, ?, ?, 'ENABLED', ?, 0)""",
        id,
        tenant,
        url,
        String.join(" ", events),
        SecretCipher.configured().encrypt(secrets.stored()),
        Timestamps.of(Timestamps.now(database)));
    subscribe(tenant, id, events);
    return id;
  }

  void setTarget(String id, String url, List<String> events) {
    database.execute(
        "UPDATE webhook_endpoint SET url = ?, events = ? WHERE id = ?",
        url,
        String.join(" ", events),
        id);
  }

  /** Subscribes the endpoint to exactly these event types. Unchanged rows are not rewritten. */
  void subscribe(String tenant, String id, List<String> events) {
    List<String> currentTypes =
        database.readWithoutWaiting(
            "SELECT type FROM webhook_subscription WHERE tenant = ? AND endpoint_id = ?",
            row -> row.getString(1),
            tenant,
            id);
    for (String type : currentTypes) {
      if (!events.contains(type)) {
        database.execute(
            "DELETE FROM webhook_subscription WHERE tenant = ? AND type = ? AND endpoint_id = ?",
            tenant,
            type,
            id);
      }
    }
    for (String type : events) {
      if (!currentTypes.contains(type)) {
        database.execute(
            "INSERT INTO webhook_subscription (tenant, type, endpoint_id) VALUES (?, ?, ?)",
            tenant,
            type,
            id);
      }
    }
  }

  /** The ids of the endpoints that have at least one subscription. */
  Set<String> subscribedIds() {
    return Set.copyOf(
        database.readWithoutWaiting(
            "SELECT DISTINCT endpoint_id FROM webhook_subscription", row -> row.getString(1)));
  }

  void setState(String id, Endpoint.State state, Instant now) {
    database.execute(
        "UPDATE webhook_endpoint SET state = ?, off_since = ? WHERE id = ?",
        state.name(),
        state == Endpoint.State.ENABLED ? null : Timestamps.of(now),
        id);
  }

  void setHealth(String id, Endpoint.Health health) {
    database.execute(
        """
        UPDATE webhook_endpoint SET failures = ?, failing_since = ?, paused_until = ?, last_taken_at = ?
        WHERE id = ?""",
        health.failures(),
        Timestamps.of(health.failingSince()),
        Timestamps.of(health.pausedUntil()),
        Timestamps.of(health.lastSuccessAt()),
        id);
  }

  void setSecrets(String id, Secrets secrets) {
    database.execute(
        "UPDATE webhook_endpoint SET secrets = ? WHERE id = ?",
        SecretCipher.configured().encrypt(secrets.stored()),
        id);
  }

  /** Replaces the custom headers, unless {@code headers} is null. */
  void setHeaders(String id, EndpointHeaders headers) {
    if (headers != null) {
      database.execute(
          "UPDATE webhook_endpoint SET headers = ? WHERE id = ?",
          SecretCipher.configured().encrypt(headers.stored()),
          id);
    }
  }
}
