package org.justonce.endpoint;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.justonce.application.TenantScope;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlChange;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.TestDatabase;

/** One endpoint of a tenant of its own in a test's database; each call is a transaction. */
final class Line {

  static final String URL = "https://shop.example/events";

  final String tenant = "t-" + UUID.randomUUID();
  final String id;

  private final TestDatabase database;

  Line(TestDatabase database, List<String> events) {
    this.database = database;
    this.id =
        in(db -> new EndpointService(db).create(tenant, new EndpointChange(URL, events, true)))
            .endpoint()
            .id();
  }

  <T> T in(Function<Database, T> work) {
    return database.commit(entityManager -> work.apply(new Database(entityManager)));
  }

  /** As an order tells of it. Returns the event's id. */
  String tell(String order, int sequence) {
    return tell(tenant, order, sequence, sequence == 1 ? "order.placed" : "order.paid");
  }

  String tell(String ofTenant, String order, int sequence, String type) {
    WaitingEvent event =
        new WaitingEvent(Identifiers.next(), order, sequence, type, order + sequence, null);
    SqlChange keeping = new Subscribers().keeping(ofTenant, event);
    in(db -> db.execute(keeping.sql(), keeping.values().toArray()));
    return event.id();
  }

  /** Records the tries, and claims as a node does that has nothing under way. */
  List<ClaimedDelivery> turn(List<ClaimedDelivery.Result> done) {
    return turn(done, new DeliveryWindow(16, 0, 0));
  }

  List<ClaimedDelivery> turn(List<ClaimedDelivery.Result> done, DeliveryWindow room) {
    return in(db -> new DeliveryTurns(db).recordAndClaim(id, done, room, DeliveryRulesTest.USUAL))
        .orElse(List.of());
  }

  List<ClaimedDelivery> claim() {
    return turn(List.of());
  }

  static List<ClaimedDelivery.Result> answered(List<ClaimedDelivery> sent, int status) {
    return sent.stream()
        .map(
            one ->
                new ClaimedDelivery.Result(
                    one,
                    new Attempt(
                        Identifiers.next(),
                        one.delivery().eventId(),
                        StoredInstant.now(),
                        5,
                        status,
                        "said " + status)))
        .toList();
  }

  static List<String> bodies(List<ClaimedDelivery> sent) {
    return sent.stream().map(one -> one.delivery().payload()).toList();
  }

  Endpoint endpoint() {
    return in(db -> new EndpointQueries(db).get(TenantScope.of(tenant), id));
  }

  Endpoint change(EndpointChange change) {
    return in(db -> new EndpointService(db).change(TenantScope.of(tenant), id, change));
  }

  Delivery delivery(String eventId) {
    return in(db -> new DeliveryQueue(db, id).find(eventId)).orElseThrow();
  }

  boolean hasWork() {
    return in(db -> new DeliveryTurns(db).findBacklogs()).stream()
        .anyMatch(work -> work.endpointId().equals(id) && (work.hasNew() || work.hasRetries()));
  }

  /** Lets the time pass, for this endpoint. */
  void pass(Duration time) {
    for (String column : List.of("due_at", "waiting_since", "ended_at")) {
      shift("webhook_delivery", "endpoint_id", "event_id", column, time);
    }
    for (String column : List.of("failing_since", "paused_until", "off_since")) {
      shift("webhook_endpoint", "id", "id", column, time);
    }
  }

  private void shift(String table, String owner, String key, String column, Duration time) {
    SqlQuery<Object[]> earlier =
        new SqlQuery<>(
            "SELECT %1$s, %2$s FROM %3$s WHERE %4$s = ? AND %1$s IS NOT NULL"
                .formatted(column, key, table, owner),
            row ->
                new Object[] {
                  Timestamps.of(row.getTimestamp(1).toInstant().minus(time)), row.getString(2), id
                });
    in(
        db ->
            db.executeBatch(
                "UPDATE %s SET %s = ? WHERE %s = ? AND %s = ?".formatted(table, column, key, owner),
                db.read(earlier, id)));
  }

  /** What the upkeep does, if its survey says that something is due. */
  void keepUp() {
    Duration after = DeliveryRulesTest.USUAL.giveUpAfter();
    boolean more = in(db -> new Upkeep(db).survey(after)).overdueIds().contains(id);
    while (more) {
      more = in(db -> new Upkeep(db).giveUp(id, after));
    }
  }
}
