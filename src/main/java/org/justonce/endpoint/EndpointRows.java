package org.justonce.endpoint;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlQuery;

/** The rows of endpoints and of what they subscribe to. Transaction: mandatory. */
final class EndpointRows {

  private static final String COLUMNS =
      """
      SELECT e.id, e.tenant, e.url, e.events, e.state, e.created_at, e.off_since, e.failures,
        e.failing_since, e.paused_until, e.last_taken_at, e.headers""";

  static final String WITH_OLDEST =
      COLUMNS
          + """
      , (SELECT MIN(d.waiting_since) FROM webhook_delivery d WHERE d.endpoint_id = e.id) AS oldest
      FROM webhook_endpoint e""";

  private final Database database;

  EndpointRows(Database database) {
    this.database = database;
  }

  /** An endpoint that this transaction has locked. It does not tell of its oldest event. */
  record Locked(Endpoint endpoint, Secrets secrets, EndpointHeaders headers) {}

  /** Locks an endpoint, also a deleted one; a rival that holds it is waited for. */
  Optional<Locked> lock(String id) {
    return lockWhere("id = ?", id);
  }

  /** As {@link #lock}, but on PostgreSQL empty when a rival holds it. */
  Optional<Locked> lockIfFree(String id) {
    return lockWhere(database.unlocked("webhook_endpoint", "id", "id = ?"), id);
  }

  private Optional<Locked> lockWhere(String condition, String id) {
    SqlQuery<Locked> query =
        new SqlQuery<>(
            COLUMNS + ", e.secrets FROM webhook_endpoint e WHERE " + condition,
            row ->
                new Locked(
                    of(row, null),
                    new Secrets(SecretKeys.configured().open(row.getString("secrets"))),
                    new EndpointHeaders(SecretKeys.configured().open(row.getString("headers")))));
    return database.lock(query, id).stream().findFirst();
  }

  /** Those that meet the condition, which may end with an order and a limit. Waits for nobody. */
  List<Endpoint> where(String condition, Object... values) {
    return database.read(
        new SqlQuery<>(
            WITH_OLDEST + " WHERE " + condition + database.withoutWaiting(),
            EndpointRows::withOldest),
        values);
  }

  static Endpoint withOldest(ResultSet row) throws SQLException {
    return of(row, Columns.instant(row, "oldest"));
  }

  private static Endpoint of(ResultSet row, Instant oldest) throws SQLException {
    return new Endpoint(
        row.getString("id"),
        row.getString("tenant"),
        row.getString("url"),
        List.of(row.getString("events").split(" ")),
        new EndpointHeaders(SecretKeys.configured().open(row.getString("headers"))).names(),
        Endpoint.State.valueOf(row.getString("state")),
        Columns.instant(row, "created_at"),
        Columns.instant(row, "off_since"),
        new Endpoint.Health(
            row.getInt("failures"),
            Columns.instant(row, "failing_since"),
            Columns.instant(row, "paused_until"),
            Columns.instant(row, "last_taken_at")),
        oldest);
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
        SecretKeys.configured().seal(secrets.stored()),
        Columns.of(Columns.now(database)));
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

  /** From now on the endpoint collects exactly these types. Those that stay are not touched. */
  void subscribe(String tenant, String id, List<String> events) {
    List<String> before =
        database.read(
            new SqlQuery<>(
                "SELECT type FROM webhook_subscription WHERE tenant = ? AND endpoint_id = ?"
                    + database.withoutWaiting(),
                row -> row.getString(1)),
            tenant,
            id);
    for (String type : before) {
      if (!events.contains(type)) {
        database.execute(
            "DELETE FROM webhook_subscription WHERE tenant = ? AND type = ? AND endpoint_id = ?",
            tenant,
            type,
            id);
      }
    }
    for (String type : events) {
      if (!before.contains(type)) {
        database.execute(
            "INSERT INTO webhook_subscription (tenant, type, endpoint_id) VALUES (?, ?, ?)",
            tenant,
            type,
            id);
      }
    }
  }

  /** The ids of the endpoints that collect events. */
  Set<String> collecting() {
    return Set.copyOf(
        database.read(
            new SqlQuery<>(
                "SELECT DISTINCT endpoint_id FROM webhook_subscription" + database.withoutWaiting(),
                row -> row.getString(1))));
  }

  void setState(String id, Endpoint.State state, Instant now) {
    database.execute(
        "UPDATE webhook_endpoint SET state = ?, off_since = ? WHERE id = ?",
        state.name(),
        state == Endpoint.State.ENABLED ? null : Columns.of(now),
        id);
  }

  void setHealth(String id, Endpoint.Health health) {
    database.execute(
        """
        UPDATE webhook_endpoint SET failures = ?, failing_since = ?, paused_until = ?, last_taken_at = ?
        WHERE id = ?""",
        health.failures(),
        Columns.of(health.failingSince()),
        Columns.of(health.pausedUntil()),
        Columns.of(health.lastTakenAt()),
        id);
  }

  void setSecrets(String id, Secrets secrets) {
    database.execute(
        "UPDATE webhook_endpoint SET secrets = ? WHERE id = ?",
        SecretKeys.configured().seal(secrets.stored()),
        id);
  }

  /** Null leaves them as they are. */
  void setHeaders(String id, EndpointHeaders headers) {
    if (headers != null) {
      database.execute(
          "UPDATE webhook_endpoint SET headers = ? WHERE id = ?",
          SecretKeys.configured().seal(headers.stored()),
          id);
    }
  }
}
