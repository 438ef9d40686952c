package org.justonce.endpoint;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.justonce.business.TenantScope;
import org.justonce.dialect.SqlQuery;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** A webhook endpoint with its own tenant in a test database. Each call commits a transaction. */
final class WebhookFixture {

  static final String URL = "https://shop.example/events";

  final String tenant = "t-" + UUID.randomUUID();
  final String endpointId;

  private final TestDatabase database;

  WebhookFixture(TestDatabase database, List<String> eventTypes) {
    this.database = database;
    this.endpointId =
        commit(
                db ->
                    new EndpointService(db)
                        .create(tenant, new EndpointChange(URL, eventTypes, true)))
            .endpoint()
            .id();
  }

  <T> T commit(Function<Database, T> work) {
    return database.commit(entityManager -> work.apply(new Database(entityManager)));
  }

  /** Queues an event whose body is order id plus sequence, such as "a1", and returns its id. */
  String publish(String orderId, int sequence) {
    return publish(tenant, orderId, sequence, sequence == 1 ? "order.placed" : "order.paid");
  }

  String publish(String orderTenant, String orderId, int sequence, String type) {
    WaitingEvent event =
        new WaitingEvent(Identifiers.next(), orderId, sequence, type, orderId + sequence, null);
    SqlChange insert = new Subscribers().enqueueStatement(orderTenant, event);
    commit(db -> db.execute(insert.sql(), insert.values().toArray()));
    return event.id();
  }

  /** Records the attempts, and leases due deliveries like a node with no requests in flight. */
  List<ClaimedDelivery> recordAndClaim(List<ClaimedDelivery.Result> results) {
    return recordAndClaim(results, new DeliveryWindow(16, 0, 0));
  }

  List<ClaimedDelivery> recordAndClaim(
      List<ClaimedDelivery.Result> results, DeliveryWindow window) {
    return commit(
            db ->
                new DeliveryTransactions(db)
                    .recordAndClaim(endpointId, results, window, DeliveryRulesTest.DEFAULT_RULES))
        .orElse(List.of());
  }

  List<ClaimedDelivery> claim() {
    return recordAndClaim(List.of());
  }

  static List<ClaimedDelivery.Result> resultsWithStatus(List<ClaimedDelivery> claims, int status) {
    return claims.stream()
        .map(
            claim ->
                new ClaimedDelivery.Result(
                    claim,
                    new Attempt(
                        Identifiers.next(),
                        claim.delivery().eventId(),
                        StoredInstant.now(),
                        5,
                        status,
                        "said " + status)))
        .toList();
  }

  static Delivery newDelivery(String id, String body) {
    return new Delivery(id, "order", 1, "order.paid", body, Delivery.Step.NEW, 0, null, null, null);
  }

  static List<String> bodies(List<ClaimedDelivery> claims) {
    return claims.stream().map(claim -> claim.delivery().payload()).toList();
  }

  Endpoint endpoint() {
    return commit(db -> new EndpointQueries(db).get(TenantScope.of(tenant), endpointId));
  }

  Endpoint change(EndpointChange change) {
    return commit(db -> new EndpointService(db).change(TenantScope.of(tenant), endpointId, change));
  }

  Delivery delivery(String eventId) {
    return commit(db -> new DeliveryQueue(db, endpointId).find(eventId)).orElseThrow();
  }

  boolean hasDueDeliveries() {
    return commit(db -> new DeliveryTransactions(db).findBacklogs()).stream()
        .anyMatch(
            work -> work.endpointId().equals(endpointId) && (work.hasNew() || work.hasRetries()));
  }

  /** Simulates elapsed time by moving this endpoint's stored timestamps back. */
  void advanceTime(Duration time) {
    for (String column : List.of("due_at", "waiting_since", "ended_at")) {
      moveTimestampsBack("webhook_delivery", "endpoint_id", "event_id", column, time);
    }
    for (String column : List.of("failing_since", "paused_until", "off_since")) {
      moveTimestampsBack("webhook_endpoint", "id", "id", column, time);
    }
  }

  private void moveTimestampsBack(
      String table, String ownerColumn, String idColumn, String column, Duration time) {
    SqlQuery<Object[]> shiftedTimes =
        new SqlQuery<>(
            "SELECT %1$s, %2$s FROM %3$s WHERE %4$s = ? AND %1$s IS NOT NULL"
                .formatted(column, idColumn, table, ownerColumn),
            row ->
                new Object[] {
                  Timestamps.of(row.getTimestamp(1).toInstant().minus(time)),
                  row.getString(2),
                  endpointId
                });
    commit(
        db ->
            db.executeBatch(
                "UPDATE %s SET %s = ? WHERE %s = ? AND %s = ?"
                    .formatted(table, column, idColumn, ownerColumn),
                db.read(shiftedTimes, endpointId)));
  }

  /** Gives up this endpoint's overdue deliveries, as the periodic maintenance does. */
  void giveUpOverdue() {
    giveUpOverdue(false);
  }

  void giveUpOverdue(boolean areCallsStopped) {
    Duration configured = DeliveryRulesTest.DEFAULT_RULES.giveUpAfter();
    Duration giveUpAfter =
        commit(db -> new EndpointMaintenance(db).effectiveGiveUpAfter(configured, areCallsStopped));
    boolean hasMore =
        commit(db -> new EndpointMaintenance(db).summarize(giveUpAfter))
            .overdueIds()
            .contains(endpointId);
    while (hasMore) {
      hasMore = commit(db -> new EndpointMaintenance(db).giveUp(endpointId, giveUpAfter));
    }
  }
}
