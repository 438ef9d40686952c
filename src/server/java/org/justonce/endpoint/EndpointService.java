package org.justonce.endpoint;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;

/**
 * Creates, updates and deletes webhook endpoints.
 *
 * <p>Transaction: required. Changes of one endpoint are serialized by its lock. An unknown id
 * throws {@link ProblemException} 404 {@code endpoint-not-found} before anything changes.
 */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class EndpointService {

  /** Limits the delivery rows written per event. Concurrent requests may slightly exceed it. */
  static final int MAX_PER_TENANT = 20;

  @Inject private Database database;

  /** For the container. */
  EndpointService() {}

  EndpointService(Database database) {
    this.database = database;
  }

  /** An endpoint with its newly generated secret. */
  record WithSecret(Endpoint endpoint, Secrets secrets) {}

  /**
   * Creates an endpoint, which receives the events that occur after the commit.
   *
   * @throws ProblemException 409 {@code endpoint-limit}
   */
  WithSecret create(String tenant, EndpointChange settings) {
    EndpointStore store = new EndpointStore(database);
    if (store.findWhere("e.tenant = ? AND e.state <> 'DELETED'", tenant).size() >= MAX_PER_TENANT) {
      throw EndpointProblem.ENDPOINT_LIMIT.exception(
          "You have " + MAX_PER_TENANT + " endpoints already.");
    }
    Secrets secrets = Secrets.generate();
    String id = store.add(tenant, settings.url(), settings.events(), secrets);
    store.setHeaders(id, settings.headers());
    return new WithSecret(reload(id), secrets);
  }

  /** Updates an endpoint. Enabling it or changing its URL clears its failures and backoffs. */
  public Endpoint change(TenantScope tenant, String id, EndpointChange change) {
    EndpointStore store = new EndpointStore(database);
    Endpoint before = lock(database, tenant, id).endpoint();
    DeliveryQueue deliveries = new DeliveryQueue(database, before.id());
    String url = Objects.requireNonNullElse(change.url(), before.url());
    List<String> events = Objects.requireNonNullElse(change.events(), before.events());
    boolean isEnabled = Objects.requireNonNullElse(change.enabled(), before.isEnabled());
    if (!url.equals(before.url()) && change.headers() == null && !before.headerNames().isEmpty()) {
      // Otherwise anyone who may change the URL could have the secret headers sent to themselves.
      FieldError error =
          new FieldError(
              "headers", "required", "must be given again with a new url; {} removes them");
      throw new ProblemException(Problem.validation(List.of(error)));
    }
    store.setHeaders(before.id(), change.headers());
    store.setTarget(before.id(), url, events);
    store.subscribe(before.tenant(), before.id(), events);
    if (change.enabled() != null && (isEnabled || before.state() != Endpoint.State.DISABLED)) {
      Endpoint.State state = isEnabled ? Endpoint.State.ENABLED : Endpoint.State.DISABLED;
      store.setState(before.id(), state, deliveries.now());
    }
    if (isEnabled && (change.enabled() != null || !url.equals(before.url()))) {
      store.setHealth(before.id(), before.health().withoutFailures());
      deliveries.clearBackoffs();
    }
    return reload(before.id());
  }

  /** Marks an endpoint as deleted and erases its secrets. Its pending events are not sent. */
  void delete(String tenant, String id) {
    EndpointStore store = new EndpointStore(database);
    Endpoint endpoint = lock(database, TenantScope.of(tenant), id).endpoint();
    store.subscribe(endpoint.tenant(), endpoint.id(), List.of());
    store.setSecrets(endpoint.id(), new Secrets(""));
    store.setHeaders(endpoint.id(), EndpointHeaders.NONE);
    store.setState(endpoint.id(), Endpoint.State.DELETED, Timestamps.now(database));
  }

  /**
   * Gives an endpoint a new secret. Its events carry the old signatures too until the overlap ends.
   *
   * @throws ProblemException 409 {@code endpoint-limit}
   */
  WithSecret rotate(String tenant, String id, Duration overlap) {
    EndpointStore.Locked locked = lock(database, TenantScope.of(tenant), id);
    Instant now = Timestamps.now(database);
    Secrets secrets = locked.secrets().rotated(now, overlap);
    if (secrets.countValidAt(now) > Secrets.MAX_VALID) {
      throw EndpointProblem.ENDPOINT_LIMIT.exception(
          Secrets.MAX_VALID
              + " secrets are valid already. Wait until an overlap ends, or rotate with the overlap PT0S.");
    }
    new EndpointStore(database).setSecrets(locked.endpoint().id(), secrets);
    return new WithSecret(reload(locked.endpoint().id()), secrets);
  }

  /**
   * Queues a test event, and ends the endpoint's backoff.
   *
   * @throws ProblemException 409 {@code endpoint-off}
   */
  Delivery queueTestEvent(String tenant, String id) {
    Endpoint endpoint = requireEnabled(lock(database, TenantScope.of(tenant), id).endpoint());
    DeliveryQueue queue = new DeliveryQueue(database, endpoint.id());
    String eventId = Identifiers.next();
    JsonObject body =
        JSON.createObjectBuilder()
            .add("id", eventId)
            .add("type", Delivery.TEST_EVENT_TYPE)
            .add("timestamp", queue.now().toString())
            .add("sequence", 1)
            .add("data", JSON.createObjectBuilder().add("endpointId", endpoint.id()))
            .build();
    queue.enqueue(
        new WaitingEvent(eventId, eventId, 1, Delivery.TEST_EVENT_TYPE, body.toString(), null));
    new EndpointStore(database)
        .setHealth(endpoint.id(), endpoint.health().withBackoffEnded(queue.now()));
    return queue.find(eventId).orElseThrow();
  }

  static EndpointStore.Locked lock(Database database, TenantScope tenant, String id) {
    return Optional.ofNullable(Identifiers.inSmallLetters(id))
        .filter(Identifiers::isWellFormed)
        .flatMap(new EndpointStore(database)::lock)
        .filter(locked -> locked.endpoint().state() != Endpoint.State.DELETED)
        .filter(locked -> tenant.includes(locked.endpoint().tenant()))
        .orElseThrow(EndpointProblem::notFound);
  }

  static Endpoint requireEnabled(Endpoint endpoint) {
    if (!endpoint.isEnabled()) {
      throw EndpointProblem.ENDPOINT_OFF.exception(
          "The endpoint is switched off. Enable it first.");
    }
    return endpoint;
  }

  private Endpoint reload(String id) {
    return new EndpointStore(database).findWhere("e.id = ?", id).get(0);
  }
}
