package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
  record Work(
      String endpointId, int failures, boolean isDown, boolean hasFresh, boolean hasRetries) {}

  /** Of each enabled endpoint. Transaction: a new one. */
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
        pausedUntil != null,
        isOpen && row.getTimestamp("fresh") != null,
        isOpen && retry != null && !retry.isAfter(now));
  }

  /**
   * Records tries that are over, and claims the next ones. Recording a try again changes nothing.
   *
   * <p>Transaction: a new one.
   *
   * @return empty when another holds the endpoint, whose node may be paused; nothing was done
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Optional<List<Sending>> turn(
      String endpointId, List<Sending.Done> done, DeliveryWindow room, DeliveryRules rules) {
    EndpointRows endpoints = new EndpointRows(database);
    Optional<EndpointRows.Locked> locked = endpoints.lockIfFree(endpointId);
    if (locked.isEmpty() && endpoints.where("e.id = ?", endpointId).isEmpty()) {
      return Optional.of(List.of());
    }
    return locked.map(own -> turn(endpoints, own, done, room, rules));
  }

  private List<Sending> turn(
      EndpointRows endpoints,
      EndpointRows.Locked locked,
      List<Sending.Done> done,
      DeliveryWindow room,
      DeliveryRules rules) {
    Endpoint endpoint = locked.endpoint();
    DeliveryRows rows = new DeliveryRows(database, endpoint.id());
    Endpoint.Health health = endpoint.health();
    boolean isGone = false;
    for (Sending.Done one : done) {
      if (rows.note(one.attempt())) {
        boolean counts = settle(rows, one, rules);
        if (one.sending().url().equals(endpoint.url())) {
          health = counts ? after(one.attempt(), health, rows.now(), rules) : health;
          isGone |= one.attempt().isGone();
        }
      }
    }
    if (!health.equals(endpoint.health())) {
      endpoints.setHealth(endpoint.id(), health);
    }
    if (isGone && endpoint.isEnabled()) {
      endpoints.setState(endpoint.id(), Endpoint.State.GONE, rows.now());
      LOG.warn("Webhook endpoint " + endpoint.id() + " answered 410 and is switched off");
    }
    if (isGone || !endpoint.isEnabled() || health.isPausedAt(rows.now())) {
      return List.of();
    }
    return claim(rows, room, health.isDown(), rules).stream()
        .map(
            delivery ->
                new Sending(
                    endpoint.id(), endpoint.url(), locked.secrets(), locked.headers(), delivery))
        .toList();
  }

  /**
   * Ends or pauses the delivery.
   *
   * @return whether the try counts for the endpoint's health. A failure that no retry follows does
   *     not, since there might be no success for days: that of a test, or of an overtaken try
   */
  private static boolean settle(DeliveryRows rows, Sending.Done done, DeliveryRules rules) {
    Delivery delivery = done.sending().delivery();
    if (done.attempt().isTaken()) {
      rows.end(delivery, Delivery.Step.TAKEN);
      return true;
    }
    if (delivery.isTest()) {
      rows.end(delivery, Delivery.Step.FAILED);
      return false;
    }
    int number = delivery.tries() + 1;
    return rows.pause(
        delivery.eventId(),
        number,
        Collections.max(List.of(rules.pauseOfEvent(number), done.attempt().retryAfter())));
  }

  private static Endpoint.Health after(
      Attempt attempt, Endpoint.Health health, Instant now, DeliveryRules rules) {
    return attempt.isTaken() ? health.afterSuccess(now) : health.afterFailure(attempt, now, rules);
  }

  /** An endpoint that seems down gets its newest event: perhaps it only fails on the older ones. */
  private static List<Delivery> claim(
      DeliveryRows rows, DeliveryWindow room, boolean isDown, DeliveryRules rules) {
    List<Delivery> claimed = new ArrayList<>();
    if (room.forRetries(isDown) > 0) {
      claimUpTo(room.forRetries(isDown), rows.due(rules.maxConcurrent()), rows, rules, claimed);
    }
    if (claimed.size() < room.inAll(isDown)) {
      claimUpTo(
          room.inAll(isDown),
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
