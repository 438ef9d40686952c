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
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.platform.PurgeRule;
import org.justonce.platform.SqlQuery;

/** What time does to endpoints and their events. Transaction: a new one for each method. */
@ApplicationScoped
class Upkeep {

  private static final int BATCH = 100;

  private static final Log LOG = Log.of(Upkeep.class);

  @Inject private Database database;

  /** For the container. */
  Upkeep() {}

  Upkeep(Database database) {
    this.database = database;
  }

  /**
   * How the endpoints are.
   *
   * @param due the ids of those of which something is to be given up
   */
  record Survey(long oldestWaitingSeconds, long failing, long switchedOff, List<String> due) {}

  /** What is kept for so long after it has ended. */
  static List<PurgeRule> purges(Duration retention) {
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

  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Survey survey(Duration giveUpAfter) {
    EndpointRows rows = new EndpointRows(database);
    List<Endpoint> all = rows.where("1 = 1");
    if (all.isEmpty()) {
      return new Survey(0, 0, 0, List.of());
    }
    Set<String> collecting = rows.collecting();
    Instant now = Columns.now(database);
    Instant cutoff = now.minus(giveUpAfter);
    return new Survey(
        all.stream()
            .filter(one -> one.isEnabled() && isUpTo(one.oldestWaitingSince(), now))
            .mapToLong(one -> Duration.between(one.oldestWaitingSince(), now).toSeconds())
            .max()
            .orElse(0),
        all.stream().filter(one -> one.isEnabled() && one.health().failures() > 0).count(),
        all.stream()
            .filter(
                one -> one.state() == Endpoint.State.GONE || one.state() == Endpoint.State.GIVEN_UP)
            .count(),
        all.stream()
            .filter(
                one ->
                    hasFailedSince(one, cutoff)
                        || (isUpTo(one.offSince(), cutoff) && collecting.contains(one.id()))
                        || isUpTo(
                            one.oldestWaitingSince(),
                            one.state() == Endpoint.State.DELETED ? now : cutoff))
            .map(Endpoint::id)
            .toList());
  }

  /**
   * Switches off an endpoint that has failed for so long; lets one that is off for so long collect
   * no more; and gives up a batch of the events that have waited for so long.
   *
   * @return whether more events may be over
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  boolean giveUp(String id, Duration after) {
    EndpointRows endpoints = new EndpointRows(database);
    Endpoint endpoint = endpoints.lock(id).map(EndpointRows.Locked::endpoint).orElse(null);
    if (endpoint == null) {
      return false;
    }
    DeliveryRows rows = new DeliveryRows(database, id);
    Instant cutoff = rows.now().minus(after);
    if (hasFailedSince(endpoint, cutoff)) {
      endpoints.setState(id, Endpoint.State.GIVEN_UP, rows.now());
      LOG.warn(
          "Webhook endpoint "
              + id
              + " has failed since "
              + endpoint.health().failingSince()
              + " and is switched off");
    }
    if (isUpTo(endpoint.offSince(), cutoff)) {
      endpoints.subscribe(endpoint.tenant(), id, List.of());
    }
    List<Delivery> over =
        rows.overdue(endpoint.state() == Endpoint.State.DELETED ? rows.now() : cutoff, BATCH);
    over.forEach(delivery -> rows.end(delivery, Delivery.Step.FAILED));
    return over.size() == BATCH;
  }

  private static boolean hasFailedSince(Endpoint endpoint, Instant cutoff) {
    return endpoint.isEnabled() && isUpTo(endpoint.health().failingSince(), cutoff);
  }

  private static boolean isUpTo(Instant time, Instant limit) {
    return time != null && !time.isAfter(limit);
  }

  /**
   * The endpoints whose secrets are not under the first key. Throws if one is under a key that this
   * node lacks.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<String> toReseal() {
    SecretKeys keys = SecretKeys.configured();
    SqlQuery<Optional<String>> query =
        new SqlQuery<>(
            "SELECT id, secrets, headers FROM webhook_endpoint" + database.withoutWaiting(),
            row -> {
              List<String> stale =
                  Stream.of(row.getString(2), row.getString(3))
                      .filter(stored -> !keys.isCurrent(stored))
                      .map(keys::open)
                      .toList();
              return stale.isEmpty() ? Optional.empty() : Optional.of(row.getString(1));
            });
    return database.read(query).stream().flatMap(Optional::stream).toList();
  }

  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void reseal(String id) {
    EndpointRows rows = new EndpointRows(database);
    rows.lock(id)
        .ifPresent(
            locked -> {
              rows.setSecrets(id, locked.secrets());
              rows.setHeaders(id, locked.headers());
            });
  }
}
