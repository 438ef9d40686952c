package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.dialect.PurgeRule;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.platform.Log;

/** Periodic maintenance of webhook endpoints. Transaction: a new one for each method. */
@ApplicationScoped
class EndpointMaintenance {

  private static final int BATCH_SIZE = 100;
  private static final Duration ENDLESS = Duration.ofDays(36_500);

  private static final Log LOG = Log.of(EndpointMaintenance.class);

  @Inject private Database database;

  /** For the container. */
  EndpointMaintenance() {}

  EndpointMaintenance(Database database) {
    this.database = database;
  }

  /**
   * The state of all endpoints, for metrics and maintenance.
   *
   * @param overdueIds the endpoints to disable or unsubscribe, or whose events waited too long
   */
  record Summary(
      long oldestWaitingSeconds,
      long failingCount,
      long autoDisabledCount,
      List<String> overdueIds) {}

  /** The rules for purging ended deliveries, attempts, resends and deleted endpoints. */
  static List<PurgeRule> purgeRules(Duration retention) {
    return List.of(
        new PurgeRule(
            "webhook_delivery", List.of("endpoint_id", "event_id"), "ended_at", retention, "1 = 1"),
        new PurgeRule(
            "webhook_attempt", List.of("endpoint_id", "id"), "tried_at", retention, "1 = 1"),
        new PurgeRule("event_resend", List.of("id"), "ended_at", retention, "1 = 1"),
        new PurgeRule(
            "webhook_endpoint",
            List.of("id"),
            "off_since",
            Duration.ofDays(1),
            """
            state = 'DELETED' AND (SELECT MIN(d.waiting_since) FROM webhook_delivery d
              WHERE d.endpoint_id = webhook_endpoint.id) IS NULL"""));
  }

  /**
   * Returns the time after which events and endpoints are given up. It is endless while outbound
   * calls are stopped, and for the configured time afterwards, so that each event gets its
   * attempts.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Duration effectiveGiveUpAfter(Duration configured, boolean areCallsStopped) {
    if (areCallsStopped) {
      database.execute("UPDATE outbound_stop SET seen_at = CURRENT_TIMESTAMP");
    }
    List<Instant> recentStop =
        database.read(
            "SELECT seen_at FROM outbound_stop WHERE seen_at > "
                + database.nowPlus(configured.negated()),
            row -> Timestamps.instant(row, "seen_at"));
    return recentStop.isEmpty() ? configured : ENDLESS;
  }

  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Summary summarize(Duration giveUpAfter) {
    EndpointStore store = new EndpointStore(database);
    List<Endpoint> endpoints = store.findWhere("1 = 1");
    if (endpoints.isEmpty()) {
      return new Summary(0, 0, 0, List.of());
    }
    List<Endpoint> enabledEndpoints = endpoints.stream().filter(Endpoint::isEnabled).toList();
    Set<String> subscribedIds = store.subscribedIds();
    Instant now = Timestamps.now(database);
    Instant cutoff = now.minus(giveUpAfter);
    return new Summary(
        enabledEndpoints.stream()
            .filter(endpoint -> isAtOrBefore(endpoint.oldestWaitingSince(), now))
            .mapToLong(endpoint -> Duration.between(endpoint.oldestWaitingSince(), now).toSeconds())
            .max()
            .orElse(0),
        enabledEndpoints.stream().filter(endpoint -> endpoint.health().failures() > 0).count(),
        endpoints.stream()
            .map(Endpoint::state)
            .filter(state -> state == Endpoint.State.GONE || state == Endpoint.State.GIVEN_UP)
            .count(),
        endpoints.stream()
            .filter(
                endpoint ->
                    hasFailedSince(endpoint, cutoff)
                        || (isAtOrBefore(endpoint.disabledSince(), cutoff)
                            && subscribedIds.contains(endpoint.id()))
                        || isAtOrBefore(
                            endpoint.oldestWaitingSince(),
                            endpoint.state() == Endpoint.State.DELETED ? now : cutoff))
            .map(Endpoint::id)
            .toList());
  }

  /**
   * Applies {@code giveUpAfter}: disables an endpoint that has failed that long, unsubscribes an
   * endpoint that has been off that long, and fails a batch of events that have waited that long.
   *
   * @return whether more overdue events may be left
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  boolean giveUp(String id, Duration giveUpAfter) {
    EndpointStore endpoints = new EndpointStore(database);
    Endpoint endpoint = endpoints.lock(id).map(EndpointStore.Locked::endpoint).orElse(null);
    if (endpoint == null) {
      return false;
    }
    DeliveryQueue queue = new DeliveryQueue(database, id);
    Instant cutoff = queue.now().minus(giveUpAfter);
    if (hasFailedSince(endpoint, cutoff)) {
      endpoints.setState(id, Endpoint.State.GIVEN_UP, queue.now());
      LOG.warn(
          "Webhook endpoint %s has failed since %s and is switched off"
              .formatted(id, endpoint.health().failingSince()));
    }
    if (isAtOrBefore(endpoint.disabledSince(), cutoff)) {
      endpoints.subscribe(endpoint.tenant(), id, List.of());
    }
    List<Delivery> overdue =
        queue.findOverdue(
            endpoint.state() == Endpoint.State.DELETED ? queue.now() : cutoff, BATCH_SIZE);
    overdue.forEach(delivery -> queue.end(delivery, Delivery.Step.FAILED));
    return overdue.size() == BATCH_SIZE;
  }

  private static boolean hasFailedSince(Endpoint endpoint, Instant cutoff) {
    return endpoint.isEnabled() && isAtOrBefore(endpoint.health().failingSince(), cutoff);
  }

  private static boolean isAtOrBefore(Instant time, Instant limit) {
    return time != null && !time.isAfter(limit);
  }

  /** Finds the endpoints whose secrets use an old key. Throws if this node lacks such a key. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<String> findIdsToReencrypt() {
    SecretCipher cipher = SecretCipher.configured();
    SqlQuery<Optional<String>> query =
        new SqlQuery<>(
            "SELECT id, secrets, headers FROM webhook_endpoint" + database.withoutWaiting(),
            row -> {
              List<String> stale =
                  Stream.of(row.getString(2), row.getString(3))
                      .filter(stored -> !cipher.isCurrent(stored))
                      .map(cipher::decrypt)
                      .toList();
              return stale.isEmpty() ? Optional.empty() : Optional.of(row.getString(1));
            });
    return database.read(query).stream().flatMap(Optional::stream).toList();
  }

  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void reencrypt(String id) {
    EndpointStore store = new EndpointStore(database);
    store
        .lock(id)
        .ifPresent(
            locked -> {
              store.setSecrets(id, locked.secrets());
              store.setHeaders(id, locked.headers());
            });
  }
}
