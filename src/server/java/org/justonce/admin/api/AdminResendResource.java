package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.admin.AuditedEndpoints;
import org.justonce.admin.ResendEvents;
import org.justonce.endpoint.EndpointLists;
import org.justonce.endpoint.PageQuery;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Starts and lists resends of events to a webhook endpoint or to the JMS topic. */
@Path("/v1/admin/event-resends")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminResendResource {

  @Inject private EndpointLists listResponses;
  @Inject private AuditedEndpoints endpoints;

  /** Responds 200 with a page of resends, newest first. Errors: 400. */
  @GET
  public Response list(@BeanParam PageQuery page) {
    return listResponses.resends(null, page);
  }

  /** Responds 202 with the new resend. Errors: 404, 409, 422. */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response resend(RequestDocument body) {
    return Response.accepted(endpoints.resend(ResendEvents.read(body), CurrentCaller.name()).json())
        .build();
  }
}
