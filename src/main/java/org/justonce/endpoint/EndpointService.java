package org.justonce.endpoint;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.FieldError;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Makes and changes endpoints.
 *
 * <p>Transaction: required. Changes of one endpoint wait for each other. Each method that takes an
 * id throws {@link ProblemException} 404 {@code endpoint-not-found} before it changes anything.
 */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class EndpointService {

  /** Each makes every order of the tenant write a row more. Requests at once may get a few more. */
  static final int MOST_OF_A_TENANT = 20;

  @Inject private Database database;

  /** For the container. */
  EndpointService() {}

  EndpointService(Database database) {
    this.database = database;
  }

  /** An endpoint with the secret that it has just got. */
  record WithSecret(Endpoint endpoint, Secrets secrets) {}

  /**
   * Makes an endpoint. It hears of all that happens after the commit.
   *
   * @throws ProblemException 409 {@code endpoint-limit}
   */
  WithSecret create(String tenant, EndpointChange wanted) {
    EndpointRows rows = new EndpointRows(database);
    if (rows.where("e.tenant = ? AND e.state <> 'DELETED'", tenant).size() >= MOST_OF_A_TENANT) {
      throw EndpointProblem.ENDPOINT_LIMIT.exception(
          "You have " + MOST_OF_A_TENANT + " endpoints already.");
    }
    Secrets secrets = Secrets.first();
    String id = rows.add(tenant, wanted.url(), wanted.events(), secrets);
    rows.setHeaders(id, wanted.headers());
    return new WithSecret(asItIs(id), secrets);
  }

  /**
   * Changes an endpoint. With a new URL, or told to be enabled, it starts afresh: what waits is
   * tried at once.
   */
  public Endpoint change(TenantScope tenant, String id, EndpointChange change) {
    EndpointRows rows = new EndpointRows(database);
    Endpoint before = lock(database, tenant, id).endpoint();
    DeliveryRows deliveries = new DeliveryRows(database, before.id());
    String url = Objects.requireNonNullElse(change.url(), before.url());
    List<String> events = Objects.requireNonNullElse(change.events(), before.events());
    boolean isEnabled = Objects.requireNonNullElse(change.enabled(), before.isEnabled());
    if (!url.equals(before.url()) && change.headers() == null && !before.headerNames().isEmpty()) {
      // or whoever may change the URL could read them there
      throw new ProblemException(
          Problem.validation(
              List.of(
                  new FieldError(
                      "headers",
                      "required",
                      "must be given again with a new url; {} removes them"))));
    }
    rows.setHeaders(before.id(), change.headers());
    rows.setTarget(before.id(), url, events);
    rows.subscribe(before.tenant(), before.id(), events);
    if (change.enabled() != null && (isEnabled || before.state() != Endpoint.State.DISABLED)) {
      rows.setState(
          before.id(),
          isEnabled ? Endpoint.State.ENABLED : Endpoint.State.DISABLED,
          deliveries.now());
    }
    if (isEnabled && (change.enabled() != null || !url.equals(before.url()))) {
      rows.setHealth(before.id(), before.health().afresh());
      deliveries.endPauses();
    }
    return asItIs(before.id());
  }

  /** Forgets an endpoint and its secrets. What waits for it is not sent. */
  void delete(String tenant, String id) {
    EndpointRows rows = new EndpointRows(database);
    Endpoint endpoint = lock(database, TenantScope.of(tenant), id).endpoint();
    rows.subscribe(endpoint.tenant(), endpoint.id(), List.of());
    rows.setSecrets(endpoint.id(), new Secrets(""));
    rows.setHeaders(endpoint.id(), EndpointHeaders.NONE);
    rows.setState(endpoint.id(), Endpoint.State.DELETED, Columns.now(database));
  }

  /**
   * Gives an endpoint a new secret. Its events carry the old signatures too until the overlap ends.
   *
   * @throws ProblemException 409 {@code endpoint-limit}
   */
  WithSecret rotate(String tenant, String id, Duration overlap) {
    EndpointRows.Locked locked = lock(database, TenantScope.of(tenant), id);
    Instant now = Columns.now(database);
    Secrets secrets = locked.secrets().rotated(now, overlap);
    if (secrets.countAt(now) > Secrets.MOST) {
      throw EndpointProblem.ENDPOINT_LIMIT.exception(
          Secrets.MOST
              + " secrets are valid already. Wait until an overlap ends, or rotate with the overlap PT0S.");
    }
    new EndpointRows(database).setSecrets(locked.endpoint().id(), secrets);
    return new WithSecret(asItIs(locked.endpoint().id()), secrets);
  }

  /**
   * Puts a test event in line, and ends the endpoint's pause.
   *
   * @throws ProblemException 409 {@code endpoint-off}
   */
  Delivery test(String tenant, String id) {
    Endpoint endpoint = requireEnabled(lock(database, TenantScope.of(tenant), id).endpoint());
    DeliveryRows rows = new DeliveryRows(database, endpoint.id());
    String eventId = Identifiers.next();
    JsonObject body =
        JSON.createObjectBuilder()
            .add("id", eventId)
            .add("type", Delivery.TEST)
            .add("timestamp", rows.now().toString())
            .add("sequence", 1)
            .add("data", JSON.createObjectBuilder().add("endpointId", endpoint.id()))
            .build();
    rows.putInLine(new WaitingEvent(eventId, eventId, 1, Delivery.TEST, body.toString(), null));
    new EndpointRows(database).setHealth(endpoint.id(), endpoint.health().woken(rows.now()));
    return rows.find(eventId).orElseThrow();
  }

  static EndpointRows.Locked lock(Database database, TenantScope tenant, String id) {
    return Optional.ofNullable(Identifiers.inSmallLetters(id))
        .filter(Identifiers::isWellFormed)
        .flatMap(new EndpointRows(database)::lock)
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

  private Endpoint asItIs(String id) {
    return new EndpointRows(database).where("e.id = ?", id).get(0);
  }
}
