package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.justonce.business.TenantScope;
import org.justonce.messaging.WaitingEvent;
import org.justonce.node.Configured;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;
import org.justonce.setting.Setting;
import org.justonce.sql.Identifiers;

/**
 * Starts and advances resends of past events, which keep their ids and bodies. A time span is
 * processed page by page, by any node, and continues after a restart.
 */
@ApplicationScoped
public class ResendService {

  static final int MAX_RUNNING = 5;

  /** How long a node reserves a resend to process one page; also the backoff after a failure. */
  private static final Duration CLAIM_DURATION = Duration.ofSeconds(30);

  @Inject private Database database;

  @Inject
  @Configured(Setting.OUTBOX_RETENTION)
  private Duration retention;

  /** For the container. */
  ResendService() {}

  ResendService(Database database, Duration retention) {
    this.database = database;
    this.retention = retention;
  }

  /**
   * Resends to a webhook endpoint either one event of its tenant, or the subscribed events of a
   * time span, including events that predate the endpoint. Transaction: required.
   *
   * @param tenant the scope that must include the endpoint's tenant
   * @throws ProblemException 404 {@code endpoint-not-found}, {@code event-not-found}; 409 {@code
   *     endpoint-off}, {@code endpoint-limit}
   */
  @Transactional(dontRollbackOn = ProblemException.class)
  public Resend resendToEndpoint(TenantScope tenant, String endpointId, EventSelection selection) {
    Endpoint endpoint =
        EndpointService.requireEnabled(
            EndpointService.lock(database, tenant, endpointId).endpoint());
    if (selection.eventId() == null) {
      String stillRunning = "due_at IS NOT NULL AND endpoint_id = ?" + database.withoutWaiting();
      if (read(stillRunning, endpoint.id()).size() >= MAX_RUNNING) {
        throw EndpointProblem.ENDPOINT_LIMIT.exception(
            MAX_RUNNING + " resends are running already.");
      }
      return add(endpoint.id(), selection, false);
    }
    DeliveryQueue queue = new DeliveryQueue(database, endpoint.id());
    queue.enqueue(
        queue
            .find(selection.eventId())
            .map(
                event ->
                    new WaitingEvent(
                        event.eventId(),
                        event.stream(),
                        event.sequence(),
                        event.type(),
                        event.payload(),
                        null))
            .or(() -> findInOutbox(selection, event -> endpoint.tenant().equals(event.tenant())))
            .orElseThrow(ResendService::notFound));
    return add(endpoint.id(), selection, true);
  }

  /**
   * Resends events that were published to the JMS topic before. Transaction: required.
   *
   * @throws ProblemException 404 {@code event-not-found}
   */
  @Transactional(dontRollbackOn = ProblemException.class)
  public Resend resendToTopic(EventSelection selection) {
    if (selection.eventId() != null
        && findInOutbox(selection, PastEvents.PastEvent::isSent).isEmpty()) {
      throw notFound();
    }
    return add(null, selection, false);
  }

  private Optional<WaitingEvent> findInOutbox(
      EventSelection selection, Predicate<PastEvents.PastEvent> filter) {
    return new PastEvents(database)
        .find(selection.eventId())
        .filter(filter)
        .map(PastEvents.PastEvent::event);
  }

  private static ProblemException notFound() {
    return EndpointProblem.EVENT_NOT_FOUND.exception(
        "No event that could be sent there again has this id.");
  }

  /** Inserts a resend. Its time span ends now at the latest, so that the resend can finish. */
  private Resend add(String endpointId, EventSelection selection, boolean isDone) {
    String id = Identifiers.next();
    Instant now = Timestamps.now(database);
    boolean isSpan = selection.eventId() == null;
    Instant latest = isSpan ? new PastEvents(database).timeAfterAllEvents(now) : now;
    Instant to = selection.to() == null || selection.to().isAfter(latest) ? latest : selection.to();
    database.execute(
        """
        INSERT INTO event_resend (id, endpoint_id, event_id, span_from, span_to, too_old, place,
          events, asked_at, due_at, ended_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
        id,
        endpointId,
        selection.eventId(),
        Timestamps.of(selection.from()),
        isSpan ? Timestamps.of(to) : null,
        isSpan && selection.from().isBefore(now.minus(retention)) ? 1 : 0,
        "",
        isDone ? 1 : 0,
        Timestamps.of(now),
        isDone ? null : Timestamps.of(now),
        isDone ? Timestamps.of(now) : null);
    return read("id = ?", id).get(0);
  }

  private List<Resend> read(String condition, Object... values) {
    return database.read(Resend.SELECT + " WHERE " + condition, Resend::of, values);
  }

  /** Claims the resend that has waited longest, for one page. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Optional<Resend> claim() {
    String claim =
        "UPDATE event_resend SET due_at = %s WHERE %s"
            .formatted(
                database.nowPlus(CLAIM_DURATION),
                database.unlocked("event_resend", "id", "id = ? AND due_at <= " + database.now()));
    for (Resend due :
        read(
            "due_at <= CURRENT_TIMESTAMP ORDER BY due_at FETCH FIRST 10 ROWS ONLY"
                + database.withoutWaiting())) {
      if (database.execute(claim, due.id()) == 1) {
        return Optional.of(read("id = ?", due.id()).get(0));
      }
    }
    return Optional.empty();
  }

  /** The next events of a resend, of all types. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  PastEvents.Page nextPage(Resend resend) {
    PastEvents pastEvents = new PastEvents(database);
    EventSelection selection = resend.selection();
    TenantScope tenant =
        resend.endpointId() == null
            ? TenantScope.ALL
            : TenantScope.of(
                new EndpointStore(database)
                    .findWhere("e.id = ?", resend.endpointId()).stream()
                        .map(Endpoint::tenant)
                        .findFirst()
                        .orElse(""));
    return selection.eventId() == null
        ? pastEvents.page(tenant, resend.cursor(), selection.from(), selection.to())
        : new PastEvents.Page(pastEvents.find(selection.eventId()).stream().toList(), null);
  }

  /**
   * Queues a page of events for the endpoint, unless another node has done so. Ends the resend if
   * the endpoint was deleted. Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void enqueuePage(Resend resend, PastEvents.Page page) {
    Optional<Endpoint> endpoint =
        new EndpointStore(database)
            .lock(resend.endpointId())
            .map(EndpointStore.Locked::endpoint)
            .filter(target -> target.state() != Endpoint.State.DELETED);
    if (endpoint.isEmpty()) {
      tryAdvance(resend, null, 0);
      return;
    }
    List<WaitingEvent> events =
        page.events().stream()
            .map(PastEvents.PastEvent::event)
            .filter(event -> endpoint.get().events().contains(event.type()))
            .toList();
    if (tryAdvance(resend, page.cursor(), events.size())) {
      events.forEach(new DeliveryQueue(database, resend.endpointId())::enqueue);
    }
  }

  /**
   * Records that a page is done, and releases the claim. Transaction: required.
   *
   * @param cursor null after the last page
   * @return false if another node has already processed the page
   */
  @Transactional
  boolean tryAdvance(Resend resend, String cursor, int events) {
    String assignment = cursor == null ? "due_at = NULL, ended_at = " : "due_at = ";
    return database.execute(
            "UPDATE event_resend SET last_event_id = ?, events = events + ?, %s%s WHERE id = ? AND last_event_id = ? AND ended_at IS NULL"
                .formatted(assignment, database.now()),
            cursor == null ? resend.cursor() : cursor,
            events,
            resend.id(),
            resend.cursor())
        == 1;
  }
}
