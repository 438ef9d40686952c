package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.admin.AuditedEndpoints;
import org.justonce.admin.Reason;
import org.justonce.business.TenantScope;
import org.justonce.endpoint.EndpointLists;
import org.justonce.endpoint.EndpointQueries;
import org.justonce.endpoint.PageQuery;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.paging.QueryParameter;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Lists, inspects, enables and disables the webhook endpoints of all tenants. */
@Path("/v1/admin/webhook-endpoints")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminEndpointResource {

  @Inject private EndpointQueries queries;
  @Inject private EndpointLists listResponses;
  @Inject private AuditedEndpoints endpoints;

  /** Responds 200 with a page of endpoints, newest first. Errors: 400. */
  @GET
  public Response list(
      @QueryParam("tenant") String tenant,
      @QueryParam("troubled") String troubled,
      @BeanParam PageQuery page) {
    return listResponses.endpoints(
        TenantScope.ofFilter(QueryParameter.text("tenant", tenant)), troubled, page);
  }

  /** Responds 200 with the endpoint. Errors: 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return Response.ok(queries.get(TenantScope.ALL, id).json()).build();
  }

  /** Responds 200 with the updated endpoint. Errors: 404, 422. */
  @PATCH
  @Path("{id}")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response setEnabled(@PathParam("id") String id, RequestDocument body) {
    boolean enabled = body.truth("enabled");
    String reason = Reason.read(body).reason();
    return Response.ok(endpoints.setEnabled(id, enabled, reason, CurrentCaller.name()).json())
        .build();
  }

  /** Responds 200 with a page of the endpoint's past and pending deliveries. Errors: 400, 404. */
  @GET
  @Path("{id}/deliveries")
  public Response deliveries(
      @PathParam("id") String id,
      @QueryParam("state") String state,
      @QueryParam("orderId") String orderId,
      @BeanParam PageQuery page) {
    return listResponses.deliveries(queries.get(TenantScope.ALL, id), state, orderId, page);
  }

  /** Responds 200 with a page of delivery attempts and their responses. Errors: 400, 404. */
  @GET
  @Path("{id}/attempts")
  public Response attempts(
      @PathParam("id") String id,
      @QueryParam("eventId") String eventId,
      @BeanParam PageQuery page) {
    return listResponses.attempts(queries.get(TenantScope.ALL, id), eventId, page);
  }
}
