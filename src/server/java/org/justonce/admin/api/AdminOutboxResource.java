package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.justonce.admin.AuditedOutbox;
import org.justonce.admin.Reason;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.messaging.EventFilter;
import org.justonce.messaging.EventParking.Parking;
import org.justonce.messaging.EventParking.Retry;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.StoredEvent;
import org.justonce.node.json.NullableText;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.PageRequest;
import org.justonce.node.paging.QueryParameter;
import org.justonce.platform.Problem;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;

/** The events of the outbox, of all tenants: search, read, retry, park. */
@Path("/v1/admin/outbox-events")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminOutboxResource {

  @Inject private OutboxEvents events;
  @Inject private AuditedOutbox changes;

  /** 200 with a page of events; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("state") String state,
      @QueryParam("stream") String stream,
      @QueryParam("type") String type,
      @QueryParam("order") String order,
      @BeanParam PageRequest page) {
    OutboxSearch search = new OutboxSearch(state, stream, type, order);
    OutboxEvents.Order sortOrder = search.sortOrder();
    EventFilter filter = search.filter();
    String after = page.after(QueryParameter::idCursor);
    return page.respond(
        limit -> events.listByTime(filter, sortOrder, after, limit),
        OutboxEventView::json,
        StoredEvent::id);
  }

  /** 200 with the event, and the size and hash of its body; 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return name(id)
        .flatMap(events::find)
        .flatMap(event -> events.payload(id).map(payload -> whole(event, payload)))
        .orElseGet(AdminOutboxResource::notFound);
  }

  private Response whole(StoredEvent event, StoredEvent.Payload payload) {
    return Response.ok(OutboxEventView.json(event, payload, events.waitsFor(event).orElse(null)))
        .build();
  }

  /** 200, also when it is being sent or sent; 404, 422. */
  @POST
  @Path("{id}/retry")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response retry(@PathParam("id") String id, RequestDocument body) {
    Reason reason = Reason.read(body);
    return name(id)
        .map(known -> changes.retry(known, reason, CurrentCaller.name()))
        .filter(retry -> retry.outcome() != Retry.Outcome.UNKNOWN)
        .map(AdminOutboxResource::done)
        .orElseGet(AdminOutboxResource::notFound);
  }

  private static Response done(Retry retry) {
    return Response.ok(
            JSON.createObjectBuilder()
                .add("outcome", retry.outcome().name())
                .add("waitsFor", NullableText.of(retry.waitsFor()))
                .build())
        .build();
  }

  /** 200, also when it was parked before, or is sent; 404, 409, 422. */
  @POST
  @Path("{id}/park")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response park(@PathParam("id") String id, RequestDocument body) {
    Reason reason = Reason.read(body);
    Parking outcome =
        name(id)
            .map(known -> changes.park(known, reason, CurrentCaller.name()))
            .orElse(Parking.UNKNOWN);
    return switch (outcome) {
      case PARKED, ALREADY_PARKED, ALREADY_SENT ->
          Response.ok(JSON.createObjectBuilder().add("outcome", outcome.name()).build()).build();
      case CLAIMED ->
          Problem.of(
                  MessagingProblem.OUTBOX_EVENT_CLAIMED,
                  "A node is sending the events of this stream at the moment.")
              .toResponse();
      case UNKNOWN -> notFound();
    };
  }

  /** Nothing else is worth a look. */
  private static Optional<String> name(String id) {
    return Optional.of(id).filter(Identifiers::isWellFormed);
  }

  private static Response notFound() {
    return Problem.of(MessagingProblem.OUTBOX_EVENT_NOT_FOUND, "No event has this id.")
        .toResponse();
  }
}
