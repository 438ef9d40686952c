package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.platform.SqlQuery;

/**
 * The database's part of delivering: who has work, what came of tries, and what is tried next.
 *
 * <p>An event is claimed only when no earlier one of its order waits, so the order holds whichever
 * nodes send, pause or die. A claim whose node has died ends by the database's clock.
 */
@ApplicationScoped
class DeliveryTurns {

  private static final Log LOG = Log.of(DeliveryTurns.class);

  /** Read beyond the room, since some will have to step behind others. */
  private static final int SPARE = 32;

  private static final String FIRST_DUE =
      "(SELECT MIN(d.due_at) FROM webhook_delivery d WHERE d.endpoint_id = e.id AND d.state = '%s')";

  @Inject private Database database;

  /** For the container. */
  DeliveryTurns() {}

  DeliveryTurns(Database database) {
    this.database = database;
  }

  /** What an enabled endpoint could be sent now. */
  record Work(String endpointId, int failures, boolean hasFresh, boolean hasRetries) {}

  /** Of each enabled endpoint; two index entries are read for each. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Work> look() {
    String sql =
        """
        SELECT e.id, e.failures, e.paused_until, %s AS fresh, %s AS retry, CURRENT_TIMESTAMP AS seen_at
        FROM webhook_endpoint e WHERE e.state = 'ENABLED'%s"""
            .formatted(
                FIRST_DUE.formatted("NEW"),
                FIRST_DUE.formatted("TRIED"),
                database.withoutWaiting());
    return database.read(new SqlQuery<>(sql, DeliveryTurns::work));
  }

  private static Work work(ResultSet row) throws SQLException {
    Instant now = Columns.instant(row, "seen_at");
    Instant pausedUntil = Columns.instant(row, "paused_until");
    Instant retry = Columns.instant(row, "retry");
    boolean isOpen = pausedUntil == null || !pausedUntil.isAfter(now);
    return new Work(
        row.getString("id"),
        row.getInt("failures"),
        isOpen && row.getTimestamp("fresh") != null,
        isOpen && retry != null && !retry.isAfter(now));
  }

  /**
   * Records tries that are over, and claims the next ones. Recording a try again changes nothing.
   *
   * <p>Transaction: a new one. It waits for others that work on this endpoint.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Sending> turn(String endpointId, List<Sending.Done> done, Room room, DeliveryRules rules) {
    EndpointRows endpoints = new EndpointRows(database);
    EndpointRows.Locked locked = endpoints.lock(endpointId).orElse(null);
    if (locked == null) {
      return List.of();
    }
    Endpoint endpoint = locked.endpoint();
    DeliveryRows rows = new DeliveryRows(database, endpointId);
    Endpoint.Health health = endpoint.health();
    boolean isGone = false;
    for (Sending.Done one : done) {
      if (record(rows, one, rules) && one.sending().url().equals(endpoint.url())) {
        health = after(one, health, rows.now(), rules);
        isGone |= one.attempt().isGone();
      }
    }
    if (!health.equals(endpoint.health())) {
      endpoints.setHealth(endpointId, health);
    }
    if (isGone && endpoint.isEnabled()) {
      endpoints.setState(endpointId, Endpoint.State.GONE, rows.now());
      LOG.warn("Webhook endpoint " + endpointId + " answered 410 and is switched off");
    }
    if (isGone || !endpoint.isEnabled() || health.isPausedAt(rows.now())) {
      return List.of();
    }
    return claim(rows, room, health.failures(), rules).stream()
        .map(delivery -> new Sending(endpointId, endpoint.url(), locked.secrets(), delivery))
        .toList();
  }

  /** False when it was recorded before. */
  private static boolean record(DeliveryRows rows, Sending.Done done, DeliveryRules rules) {
    if (!rows.note(done.attempt())) {
      return false;
    }
    Delivery delivery = done.sending().delivery();
    if (done.attempt().isTaken()) {
      rows.end(delivery, Delivery.Step.TAKEN);
    } else if (delivery.isTest()) {
      rows.end(delivery, Delivery.Step.FAILED);
    } else {
      int number = delivery.tries() + 1;
      rows.pause(delivery.eventId(), number, rules.pauseOfEvent(number));
    }
    return true;
  }

  /** A failed test does not count: nothing retries it, so no success might follow for days. */
  private static Endpoint.Health after(
      Sending.Done done, Endpoint.Health health, Instant now, DeliveryRules rules) {
    if (done.attempt().isTaken()) {
      return health.afterSuccess(now);
    }
    return done.sending().delivery().isTest() ? health : health.afterFailure(now, rules);
  }

  /** An endpoint that seems down gets its newest event: perhaps it only refuses the older ones. */
  private static List<Delivery> claim(
      DeliveryRows rows, Room room, int failures, DeliveryRules rules) {
    List<Delivery> claimed = new ArrayList<>();
    if (room.forRetries(failures) > 0) {
      claimUpTo(room.forRetries(failures), rows.due(rules.maxConcurrent()), rows, rules, claimed);
    }
    if (claimed.size() < room.inAll(failures)) {
      boolean isDown = failures >= DeliveryRules.FAILURES_OF_AN_OUTAGE;
      claimUpTo(
          room.inAll(failures),
          rows.fresh(isDown, rules.maxConcurrent() + SPARE),
          rows,
          rules,
          claimed);
    }
    return claimed;
  }

  private static void claimUpTo(
      int most,
      List<Delivery> candidates,
      DeliveryRows rows,
      DeliveryRules rules,
      List<Delivery> claimed) {
    for (Delivery candidate : candidates) {
      if (claimed.size() < most && rows.claim(candidate, rules.claim())) {
        claimed.add(candidate);
      }
    }
  }
}
