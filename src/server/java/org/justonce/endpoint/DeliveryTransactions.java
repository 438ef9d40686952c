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

/**
 * The database transactions of webhook delivery. One transaction per endpoint records its finished
 * attempts and claims (leases to this node) its next deliveries.
 *
 * <p>An event is claimed only if no earlier event of its order is pending, so events stay in
 * sequence across nodes. The claim of a crashed node expires by the database's clock.
 */
@ApplicationScoped
class DeliveryTransactions {

  private static final Log LOG = Log.of(DeliveryTransactions.class);

  /** How many extra deliveries to read, because some will be blocked by earlier events. */
  private static final int EXTRA_CANDIDATES = 32;

  private static final String FIRST_DUE =
      "(SELECT MIN(d.due_at) FROM webhook_delivery d WHERE d.endpoint_id = e.id AND d.state = '%s')";

  @Inject private Database database;

  /** For the container. */
  DeliveryTransactions() {}

  DeliveryTransactions(Database database) {
    this.database = database;
  }

  /** The health of an enabled endpoint, and whether new events or retries are due for it. */
  record Backlog(
      String endpointId, int failures, boolean isDown, boolean hasNew, boolean hasRetries) {}

  /** Returns the backlog of each enabled endpoint. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Backlog> findBacklogs() {
    String sql =
        """
        SELECT e.id, e.failures, e.paused_until, %s AS fresh, %s AS retry, CURRENT_TIMESTAMP AS seen_at
        FROM webhook_endpoint e WHERE e.state = 'ENABLED'%s"""
            .formatted(
                FIRST_DUE.formatted("NEW"),
                FIRST_DUE.formatted("TRIED"),
                database.withoutWaiting());
    return database.read(sql, DeliveryTransactions::toBacklog);
  }

  private static Backlog toBacklog(ResultSet row) throws SQLException {
    Instant now = Timestamps.instant(row, "seen_at");
    Instant pausedUntil = Timestamps.instant(row, "paused_until");
    Instant nextRetryAt = Timestamps.instant(row, "retry");
    boolean isReady = pausedUntil == null || !pausedUntil.isAfter(now);
    return new Backlog(
        row.getString("id"),
        row.getInt("failures"),
        pausedUntil != null,
        isReady && row.getTimestamp("fresh") != null,
        isReady && nextRetryAt != null && !nextRetryAt.isAfter(now));
  }

  /**
   * Records finished attempts, idempotently, and claims the next deliveries.
   *
   * <p>Transaction: a new one.
   *
   * @return the claimed deliveries; empty, with no change, if another transaction has locked the
   *     endpoint
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Optional<List<ClaimedDelivery>> recordAndClaim(
      String endpointId,
      List<ClaimedDelivery.Result> results,
      DeliveryWindow window,
      DeliveryRules rules) {
    EndpointStore endpoints = new EndpointStore(database);
    Optional<EndpointStore.Locked> locked = endpoints.tryLock(endpointId);
    if (locked.isEmpty() && endpoints.findWhere("e.id = ?", endpointId).isEmpty()) {
      return Optional.of(List.of());
    }
    return locked.map(endpoint -> recordAndClaim(endpoints, endpoint, results, window, rules));
  }

  private List<ClaimedDelivery> recordAndClaim(
      EndpointStore endpoints,
      EndpointStore.Locked locked,
      List<ClaimedDelivery.Result> results,
      DeliveryWindow window,
      DeliveryRules rules) {
    Endpoint endpoint = locked.endpoint();
    DeliveryQueue queue = new DeliveryQueue(database, endpoint.id());
    Endpoint.Health health = endpoint.health();
    boolean isGone = false;
    for (ClaimedDelivery.Result result : results) {
      Attempt attempt = result.attempt();
      if (queue.recordAttempt(attempt)) {
        boolean affectsHealth = endOrScheduleRetry(queue, result, rules);
        if (result.claim().url().equals(endpoint.url())) {
          if (affectsHealth) {
            health =
                attempt.isSuccessful()
                    ? health.afterSuccess(queue.now())
                    : health.afterFailure(attempt, queue.now(), rules);
          }
          isGone |= attempt.isGone();
        }
      }
    }
    if (!health.equals(endpoint.health())) {
      endpoints.setHealth(endpoint.id(), health);
    }
    if (isGone && endpoint.isEnabled()) {
      endpoints.setState(endpoint.id(), Endpoint.State.GONE, queue.now());
      LOG.warn("Webhook endpoint " + endpoint.id() + " answered 410 and is switched off");
    }
    if (isGone || !endpoint.isEnabled() || health.isPausedAt(queue.now())) {
      return List.of();
    }
    return claim(queue, window, health.isDown(), rules).stream()
        .map(
            delivery ->
                new ClaimedDelivery(
                    endpoint.id(), endpoint.url(), locked.secrets(), locked.headers(), delivery))
        .toList();
  }

  /**
   * Applies the result of an attempt to its delivery.
   *
   * @return whether the attempt affects the endpoint's health. A failed test event or superseded
   *     attempt does not: no retry follows, so the endpoint might count as failing for days
   */
  private static boolean endOrScheduleRetry(
      DeliveryQueue queue, ClaimedDelivery.Result result, DeliveryRules rules) {
    Delivery delivery = result.claim().delivery();
    if (result.attempt().isSuccessful()) {
      queue.end(delivery, Delivery.Step.TAKEN);
      return true;
    }
    if (delivery.isTest()) {
      queue.end(delivery, Delivery.Step.FAILED);
      return false;
    }
    int attemptNumber = delivery.tries() + 1;
    return queue.scheduleRetry(
        delivery.eventId(),
        attemptNumber,
        Collections.max(List.of(rules.eventBackoff(attemptNumber), result.attempt().retryAfter())));
  }

  /**
   * Claims retries, then new events. An endpoint that is down gets its newest event first, in case
   * only the older events fail.
   */
  private static List<Delivery> claim(
      DeliveryQueue queue, DeliveryWindow window, boolean isDown, DeliveryRules rules) {
    List<Delivery> claimed = new ArrayList<>();
    int slots = window.freeSlots(isDown);
    int retrySlots = window.freeRetrySlots(isDown);
    if (retrySlots > 0) {
      claimUpTo(retrySlots, queue.findDueRetries(rules.maxConcurrent()), queue, rules, claimed);
    }
    if (claimed.size() < slots) {
      List<Delivery> candidates = queue.findNew(isDown, rules.maxConcurrent() + EXTRA_CANDIDATES);
      claimUpTo(slots, candidates, queue, rules, claimed);
    }
    return claimed;
  }

  private static void claimUpTo(
      int limit,
      List<Delivery> candidates,
      DeliveryQueue queue,
      DeliveryRules rules,
      List<Delivery> claimed) {
    for (Delivery candidate : candidates) {
      if (claimed.size() < limit && queue.tryClaim(candidate, rules.claimDuration())) {
        claimed.add(candidate);
      }
    }
  }
}
