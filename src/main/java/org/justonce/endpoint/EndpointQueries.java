package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ProblemException;
import org.justonce.platform.SqlQuery;

/**
 * Reads endpoints, what they were told and what they answered. Lists are newest first, and begin
 * behind the id {@code after}. A filter of null takes all.
 *
 * <p>Transaction: required. Waits for nobody.
 */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class EndpointQueries {

  @Inject private Database database;

  /** For the container. */
  EndpointQueries() {}

  EndpointQueries(Database database) {
    this.database = database;
  }

  /**
   * The endpoint.
   *
   * @param tenant who must own it; null for any
   * @throws ProblemException 404 {@code endpoint-not-found}
   */
  public Endpoint get(String tenant, String id) {
    return find(id)
        .filter(one -> tenant == null || one.tenant().equals(tenant))
        .orElseThrow(EndpointProblem::notFound);
  }

  /** The endpoint of any tenant, unless it was deleted. */
  public Optional<Endpoint> find(String id) {
    return Optional.ofNullable(Identifiers.inSmallLetters(id))
        .filter(Identifiers::isWellFormed)
        .flatMap(
            known ->
                new EndpointRows(database)
                    .where("e.id = ? AND e.state <> 'DELETED'", known).stream().findFirst());
  }

  /**
   * The endpoints of a tenant; if told so, only those that fail or that Justonce has switched off.
   */
  public List<Endpoint> endpoints(String tenant, boolean troubled, String after, int limit) {
    String which =
        troubled
            ? "(e.state IN ('GONE', 'GIVEN_UP') OR (e.state = 'ENABLED' AND e.failures > 0))"
            : "e.state <> 'DELETED'";
    Search search = new Search(which).and("e.tenant = ?", tenant).and("e.id < ?", after);
    return new EndpointRows(database).where(search.page("e.id", limit), search.values());
  }

  public List<Delivery> deliveries(
      Endpoint endpoint, Delivery.State state, String orderId, String after, int limit) {
    String ofState =
        state == null
            ? "1 = 1"
            : state == Delivery.State.WAITING
                ? "waiting_since IS NOT NULL"
                : "state = '" + state.name() + "'";
    Search search =
        new Search(ofState)
            .and("endpoint_id = ?", endpoint.id())
            .and("stream = ?", Identifiers.inSmallLetters(orderId))
            .and("event_id < ?", after);
    return read(Delivery.COLUMNS + search.page("event_id", limit), Delivery::of, search);
  }

  /** The delivery of one event. */
  public Optional<Delivery> delivery(Endpoint endpoint, String eventId) {
    if (!Identifiers.isWellFormed(eventId)) {
      return Optional.empty();
    }
    Search search =
        new Search("1 = 1").and("endpoint_id = ?", endpoint.id()).and("event_id = ?", eventId);
    return read(Delivery.COLUMNS + search.page("event_id", 1), Delivery::of, search).stream()
        .findFirst();
  }

  /** How many events wait for the endpoint; it counts no further than the most. */
  public int waiting(Endpoint endpoint, int most) {
    String sql =
        """
        SELECT COUNT(*) FROM (SELECT event_id FROM webhook_delivery
          WHERE endpoint_id = ? AND waiting_since IS NOT NULL FETCH FIRST %d ROWS ONLY) counted"""
            .formatted(most);
    return database
        .read(new SqlQuery<>(sql + database.withoutWaiting(), row -> row.getInt(1)), endpoint.id())
        .get(0);
  }

  public List<Attempt> attempts(Endpoint endpoint, String eventId, String after, int limit) {
    Search search =
        new Search("1 = 1")
            .and("endpoint_id = ?", endpoint.id())
            .and("event_id = ?", Identifiers.inSmallLetters(eventId))
            .and("id < ?", after);
    return read(
        "SELECT id, event_id, tried_at, duration_ms, status, answer FROM webhook_attempt WHERE "
            + search.page("id", limit),
        row ->
            new Attempt(
                row.getString("id"),
                row.getString("event_id"),
                Columns.instant(row, "tried_at"),
                row.getInt("duration_ms"),
                row.getObject("status", Integer.class),
                row.getString("answer")),
        search);
  }

  /** The resends to an endpoint, or to anywhere. */
  public List<Resend> resends(String endpointId, String after, int limit) {
    Search search = new Search("1 = 1").and("endpoint_id = ?", endpointId).and("id < ?", after);
    return read(Resend.COLUMNS + search.page("id", limit), Resend::of, search);
  }

  private <T> List<T> read(String sql, SqlQuery.RowReader<T> reader, Search search) {
    return database.read(new SqlQuery<>(sql + database.withoutWaiting(), reader), search.values());
  }

  /** A condition that grows. */
  private static final class Search {

    private final StringBuilder sql;
    private final List<String> values = new ArrayList<>();

    Search(String first) {
      sql = new StringBuilder(first);
    }

    Search and(String condition, String value) {
      if (value != null) {
        sql.append(" AND ").append(condition);
        values.add(value);
      }
      return this;
    }

    String page(String key, int limit) {
      return sql + " ORDER BY " + key + " DESC FETCH FIRST " + limit + " ROWS ONLY";
    }

    Object[] values() {
      return values.toArray();
    }
  }
}
