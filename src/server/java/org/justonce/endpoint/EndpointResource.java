package org.justonce.endpoint;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.justonce.business.TenantScope;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ShownOnce;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.RequestDocumentReader;
import org.justonce.node.json.SecretOverlap;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.platform.CallerTenant;
import org.justonce.security.Roles;

/** The REST resource for a tenant's webhook endpoints. An unknown endpoint id yields 404. */
@Path("/v1/webhook-endpoints")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.ORDERS)
@DelegatingResource
public class EndpointResource {

  private static final String SECRET_FIELD = "secret";
  private static final Duration DEFAULT_SECRET_OVERLAP = Duration.ofDays(1);

  @Inject private EndpointService endpoints;
  @Inject private OutboundSwitch outbound;
  @Inject private EndpointQueries queries;
  @Inject private EndpointLists lists;
  @Inject private EndpointSettings settings;
  @Inject private ResendService resends;

  @Context private HttpServletRequest request;

  /** 201 with Location and the endpoint, whose secret is shown once; 409, 422. */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response create(RequestDocument body) {
    EndpointService.WithSecret result =
        endpoints.create(tenant(), EndpointChange.parseCreation(body, settings.targetPolicy()));
    return Response.status(Response.Status.CREATED)
        .header(
            HttpHeaders.LOCATION,
            request.getContextPath() + "/api/v1/webhook-endpoints/" + result.endpoint().id())
        .entity(shownOnce(result))
        .build();
  }

  /** Builds a response body whose secret is not stored, so that a replay does not show it. */
  private static ShownOnce shownOnce(EndpointService.WithSecret result) {
    return ShownOnce.of(
        JSON.createObjectBuilder(result.endpoint().json())
            .add(SECRET_FIELD, result.secrets().newest())
            .build(),
        SECRET_FIELD);
  }

  /** 200 with a page of endpoints, newest first; 400. */
  @GET
  public Response list(@QueryParam("troubled") String troubled, @BeanParam PageQuery page) {
    return lists.endpoints(TenantScope.of(tenant()), troubled, page);
  }

  /** 200 with the endpoint, without its secret. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return Response.ok(queries.get(TenantScope.of(tenant()), id).json()).build();
  }

  /** 200 with the updated endpoint; 422. */
  @PATCH
  @Path("{id}")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response change(@PathParam("id") String id, RequestDocument body) {
    TenantScope scope = TenantScope.of(tenant());
    EndpointChange change = EndpointChange.parseUpdate(body, settings.targetPolicy());
    return Response.ok(endpoints.change(scope, id, change).json()).build();
  }

  /** 204 after deleting the endpoint. */
  @DELETE
  @Path("{id}")
  @Idempotent
  public Response delete(@PathParam("id") String id) {
    endpoints.delete(tenant(), id);
    return Response.noContent().build();
  }

  /** 200 with a new secret, shown once; 409, 422. Old secrets stay valid for the "overlap". */
  @POST
  @Path("{id}/rotation")
  @Idempotent
  public Response rotate(@PathParam("id") String id, byte[] body) {
    String tenant = tenant();
    RequestDocument document = RequestDocumentReader.optional(body);
    String text = document.optionalText("overlap");
    Duration overlap =
        text == null || !document.errors().isEmpty()
            ? DEFAULT_SECRET_OVERLAP
            : SecretOverlap.read(document, text);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return Response.ok(shownOnce(endpoints.rotate(tenant, id, overlap))).build();
  }

  /** 202 with the delivery of a test event; 409. */
  @POST
  @Path("{id}/test")
  @Idempotent
  public Response test(@PathParam("id") String id) {
    outbound.requireOn(EndpointProblem.ENDPOINT_OFF);
    return Response.accepted(endpoints.queueTestEvent(tenant(), id).json()).build();
  }

  /** 200 with a page of the endpoint's past and pending deliveries; 400. */
  @GET
  @Path("{id}/deliveries")
  public Response deliveries(
      @PathParam("id") String id,
      @QueryParam("state") String state,
      @QueryParam("orderId") String orderId,
      @BeanParam PageQuery page) {
    return lists.deliveries(queries.get(TenantScope.of(tenant()), id), state, orderId, page);
  }

  /** 200 with a page of delivery attempts and their responses; 400. */
  @GET
  @Path("{id}/attempts")
  public Response attempts(
      @PathParam("id") String id,
      @QueryParam("eventId") String eventId,
      @BeanParam PageQuery page) {
    return lists.attempts(queries.get(TenantScope.of(tenant()), id), eventId, page);
  }

  /** Sends past events again: 202 with the resend; 409, 422. */
  @POST
  @Path("{id}/resends")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response resend(@PathParam("id") String id, RequestDocument body) {
    String tenant = tenant();
    EventSelection selection = EventSelection.read(body);
    body.refuseUnknownMembers();
    body.throwIfInvalid();
    return Response.accepted(resends.resendToEndpoint(TenantScope.of(tenant), id, selection).json())
        .build();
  }

  /** 200 with a page of resends; 400. */
  @GET
  @Path("{id}/resends")
  public Response resends(@PathParam("id") String id, @BeanParam PageQuery page) {
    return lists.resends(queries.get(TenantScope.of(tenant()), id).id(), page);
  }

  private String tenant() {
    return CallerTenant.require(request);
  }
}
