package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;

/**
 * Read-only queries for webhook endpoints and their deliveries, attempts and resends. Lists are
 * newest first and continue after the id {@code after}. A null filter matches everything.
 *
 * <p>Transaction: required. No query waits for a lock.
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
   * Returns the endpoint, which must belong to a tenant in the given scope.
   *
   * @throws ProblemException 404 {@code endpoint-not-found}
   */
  public Endpoint get(TenantScope tenant, String id) {
    return find(id)
        .filter(endpoint -> tenant.includes(endpoint.tenant()))
        .orElseThrow(EndpointProblem::notFound);
  }

  /** The endpoint of any tenant, unless it was deleted. */
  public Optional<Endpoint> find(String id) {
    return Optional.ofNullable(Identifiers.inSmallLetters(id))
        .filter(Identifiers::isWellFormed)
        .flatMap(
            validId ->
                new EndpointStore(database)
                    .findWhere("e.id = ? AND e.state <> 'DELETED'", validId).stream().findFirst());
  }

  /**
   * Lists endpoints.
   *
   * @param isTroubled whether they are failing or were switched off automatically; null for all
   */
  public List<Endpoint> endpoints(TenantScope tenant, Boolean isTroubled, String after, int limit) {
    String troubled =
        "(e.state IN ('GONE', 'GIVEN_UP') OR (e.state = 'ENABLED' AND e.failures > 0))";
    return new ListQuery(EndpointStore.SELECT_WITH_OLDEST_WAITING)
        .and("e.state <> 'DELETED'")
        .and(isTroubled == null ? null : isTroubled ? troubled : "NOT " + troubled)
        .and("e.tenant = ?", tenant.singleTenant())
        .orderBy("e.id DESC")
        .after(after)
        .rows(database, EndpointStore::mapWithOldestWaiting, limit);
  }

  public List<Delivery> deliveries(
      Endpoint endpoint, Delivery.State state, String orderId, String after, int limit) {
    String stateCondition =
        state == null
            ? null
            : state == Delivery.State.WAITING
                ? "waiting_since IS NOT NULL"
                : "state = '" + state.name() + "'";
    return new ListQuery(Delivery.SELECT)
        .and(stateCondition)
        .and("endpoint_id = ?", endpoint.id())
        .and("stream = ?", Identifiers.inSmallLetters(orderId))
        .orderBy("created_at DESC", "event_id DESC")
        .after(after, last -> List.of(createdAt(endpoint, last), last))
        // Sort by all columns of the index, so that the database uses it.
        .orderBy("endpoint_id DESC", "created_at DESC", "event_id DESC")
        .rows(database, Delivery::of, limit);
  }

  /** Returns when the event was queued or, if the delivery was purged, the time in its id. */
  private Instant createdAt(Endpoint endpoint, String eventId) {
    return new ListQuery("SELECT created_at FROM webhook_delivery")
        .and("endpoint_id = ?", endpoint.id())
        .and("event_id = ?", eventId)
        .firstRow(database, row -> Timestamps.instant(row, "created_at"))
        .orElseGet(
            () -> Identifiers.isWellFormed(eventId) ? Identifiers.timeOf(eventId) : Instant.EPOCH);
  }

  public Optional<Delivery> delivery(Endpoint endpoint, String eventId) {
    if (!Identifiers.isWellFormed(eventId)) {
      return Optional.empty();
    }
    return new ListQuery(Delivery.SELECT)
        .and("endpoint_id = ?", endpoint.id())
        .and("event_id = ?", eventId)
        .firstRow(database, Delivery::of);
  }

  /** Counts the pending events of the endpoint, up to the limit. */
  public int countWaiting(Endpoint endpoint, int limit) {
    String sql =
        """
        SELECT COUNT(*) FROM (SELECT event_id FROM webhook_delivery
          WHERE endpoint_id = ? AND waiting_since IS NOT NULL FETCH FIRST %d ROWS ONLY) counted"""
            .formatted(limit);
    return database.readWithoutWaiting(sql, row -> row.getInt(1), endpoint.id()).get(0);
  }

  public List<Attempt> attempts(Endpoint endpoint, String eventId, String after, int limit) {
    return new ListQuery(
            "SELECT id, event_id, tried_at, duration_ms, status, answer FROM webhook_attempt")
        .and("endpoint_id = ?", endpoint.id())
        .and("event_id = ?", Identifiers.inSmallLetters(eventId))
        .orderBy("id DESC")
        .after(after)
        .rows(
            database,
            row ->
                new Attempt(
                    row.getString("id"),
                    row.getString("event_id"),
                    Timestamps.instant(row, "tried_at"),
                    row.getInt("duration_ms"),
                    row.getObject("status", Integer.class),
                    row.getString("answer")),
            limit);
  }

  /** Lists the resends to one endpoint, or all resends if the id is null. */
  public List<Resend> resends(String endpointId, String after, int limit) {
    return new ListQuery(Resend.SELECT)
        .and("endpoint_id = ?", endpointId)
        .orderBy("id DESC")
        .after(after)
        .rows(database, Resend::of, limit);
  }
}
