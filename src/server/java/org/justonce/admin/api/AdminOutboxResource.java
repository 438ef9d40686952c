package org.justonce.admin.api;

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
import org.justonce.admin.AuditedOutbox;
import org.justonce.admin.Reason;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.messaging.OutboxEvents;
import org.justonce.node.json.RequestDocument;
import org.justonce.operations.OutboxResponses;
import org.justonce.operations.OutboxSearch;
import org.justonce.paging.PageRequest;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** The events of the outbox, of all tenants: search, read, retry, park. */
@Path("/v1/admin/outbox-events")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminOutboxResource {

  @Inject private OutboxEvents events;
  @Inject private OutboxResponses responses;
  @Inject private AuditedOutbox changes;

  /** 200 with a page of events; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("state") String state,
      @QueryParam("stream") String stream,
      @QueryParam("type") String type,
      @QueryParam("order") String order,
      @BeanParam PageRequest page) {
    return responses.list(events::listByTime, new OutboxSearch(state, stream, type, order), page);
  }

  /** 200 with the event, and the size and hash of its body; 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return responses.read(id);
  }

  /** 200, also when it is being sent or sent; 404, 422. */
  @POST
  @Path("{id}/retry")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response retry(@PathParam("id") String id, RequestDocument body) {
    Reason reason = Reason.read(body);
    return responses.retry(id, known -> changes.retry(known, reason, CurrentCaller.name()));
  }

  /** 200, also when it was parked before, or is sent; 404, 409, 422. */
  @POST
  @Path("{id}/park")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response park(@PathParam("id") String id, RequestDocument body) {
    Reason reason = Reason.read(body);
    return responses.park(id, known -> changes.park(known, reason, CurrentCaller.name()));
  }
}
