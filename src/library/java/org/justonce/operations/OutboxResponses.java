package org.justonce.operations;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.messaging.EventFilter;
import org.justonce.messaging.EventParking.Discard;
import org.justonce.messaging.EventParking.Parking;
import org.justonce.messaging.EventParking.Retry;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.messaging.StoredEvent.Sending;
import org.justonce.messaging.jms.Destinations;
import org.justonce.messaging.outbox.OutboxRelay;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.Problem;
import org.justonce.sql.Identifiers;
import org.justonce.text.NullableText;

/**
 * Responds to operators' requests about the outbox. Each change is a function of the event's id, so
 * that its caller can record who made it.
 */
@ApplicationScoped
public class OutboxResponses {

  /** Of an event that is deleted between two reads. It stays, since it may end a page. */
  private static final Sending PURGED = new Sending(null, 0, null);

  @Inject private OutboxEvents events;
  @Inject private OutboxRelay relay;

  /** One of the list methods of {@link OutboxEvents}. */
  public interface Listing {
    List<StoredEvent> page(EventFilter filter, OutboxEvents.Order order, String after, int limit);
  }

  /** 200 with a page of events; the Link header leads to the next page; 400. */
  public Response list(Listing listing, OutboxSearch search, PageRequest page) {
    OutboxEvents.Order order = search.sortOrder();
    EventFilter filter = search.filter();
    String after = page.after(QueryParameter::idCursor);
    return page.respond(
        limit -> json(listing.page(filter, order, after, limit)),
        Function.identity(),
        event -> event.getString("id"));
  }

  /** 200 with the event, and the size and hash of its payload; 404. */
  public Response read(String id) {
    return wellFormed(id)
        .flatMap(events::find)
        .flatMap(event -> events.payload(id).map(payload -> whole(event, payload)))
        .orElseGet(OutboxResponses::notFound);
  }

  /** 200, also when it is being sent or sent; 404. */
  public Response retry(String id, Function<String, Retry> change) {
    return wellFormed(id)
        .map(change)
        .filter(retry -> retry.outcome() != Retry.Outcome.UNKNOWN)
        .map(
            retry ->
                Success.outcome(retry.outcome()).add("waitsFor", NullableText.of(retry.waitsFor())))
        .map(Success::ok)
        .orElseGet(OutboxResponses::notFound);
  }

  /** 200, also when it was parked before, or is sent; 404, 409. */
  public Response park(String id, Function<String, Parking> change) {
    Parking outcome = wellFormed(id).map(change).orElse(Parking.UNKNOWN);
    return switch (outcome) {
      case PARKED, ALREADY_PARKED, ALREADY_SENT -> Success.ok(Success.outcome(outcome));
      case CLAIMED -> claimed();
      case UNKNOWN -> notFound();
    };
  }

  /** 200, also when it was dropped before, or is sent; 404, 409. */
  public Response discard(String id, Function<String, Discard> change) {
    Discard outcome = wellFormed(id).map(change).orElse(Discard.UNKNOWN);
    return switch (outcome) {
      case DISCARDED, ALREADY_DROPPED, ALREADY_SENT -> Success.ok(Success.outcome(outcome));
      case BEHIND_ANOTHER ->
          Problem.of(
                  MessagingProblem.OUTBOX_EVENT_BEHIND_ANOTHER,
                  "An earlier event of this stream is waiting. List the stream with order=OLDEST.")
              .toResponse();
      case CLAIMED -> claimed();
      case UNKNOWN -> notFound();
    };
  }

  private Response whole(StoredEvent event, StoredEvent.Payload payload) {
    return Success.ok(
        JSON.createObjectBuilder(json(List.of(event)).getFirst())
            .add("waitsFor", NullableText.of(events.waitsFor(event)))
            .add("payloadBytes", payload.bytes())
            .add("payloadSha256", payload.sha256()));
  }

  private List<JsonObject> json(List<StoredEvent> page) {
    Map<String, Sending> sending = events.sending(page);
    return page.stream()
        .map(event -> json(event, sending.getOrDefault(event.id(), PURGED)))
        .toList();
  }

  private JsonObject json(StoredEvent event, Sending sending) {
    return JSON.createObjectBuilder()
        .add("id", event.id())
        .add("stream", event.stream())
        .add("sequence", event.sequence())
        .add("type", event.type())
        .add("state", event.state().name())
        .add("destination", NullableText.of(destinationOf(sending)))
        .add("attempts", sending.attempts())
        .add("lastError", NullableText.of(lastErrorOf(event, sending)))
        .add("claimedBy", NullableText.of(event.claimedBy()))
        .add("claimedUntil", NullableText.of(event.claimedUntil()))
        .add("createdAt", event.createdAt().toString())
        .add("sentAt", NullableText.of(event.sentAt()))
        .add("parkedAt", NullableText.of(event.parkedAt()))
        .build();
  }

  private static Optional<String> destinationOf(Sending sending) {
    return Optional.ofNullable(sending.destination())
        .or(() -> Destinations.configured().topic().map("topic:"::concat));
  }

  /** A relay that cannot reach the broker makes no attempts, so its own failure is the reason. */
  private String lastErrorOf(StoredEvent event, Sending sending) {
    return event.state() == StoredEvent.State.WAITING
        ? relay.failure().orElse(sending.lastError())
        : sending.lastError();
  }

  private static Optional<String> wellFormed(String id) {
    return Optional.of(id).filter(Identifiers::isWellFormed);
  }

  private static Response claimed() {
    return Problem.of(
            MessagingProblem.OUTBOX_EVENT_CLAIMED,
            "A node is sending the events of this stream at the moment.")
        .toResponse();
  }

  private static Response notFound() {
    return Problem.of(
            MessagingProblem.OUTBOX_EVENT_NOT_FOUND,
            "No event has this id, or it can no longer be sent.")
        .toResponse();
  }
}
