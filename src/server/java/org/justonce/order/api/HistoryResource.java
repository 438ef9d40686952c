package org.justonce.order.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.justonce.business.TenantScope;
import org.justonce.order.query.OrderQueries;
import org.justonce.platform.CallerTenant;
import org.justonce.security.Roles;

/** What happened to an order of the caller's tenant. */
@Path("/v1/orders/{id}/history")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@OfOrder
@RolesAllowed(Roles.ORDERS)
public class HistoryResource {

  @Inject private OrderQueries queries;

  @Context private HttpServletRequest request;
  @Context private UriInfo uri;

  /** 200 with a page, oldest first; the Link header leads to the next page; 400, 404. */
  @GET
  public Response list(
      @PathParam("id") String orderId,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    HistoryPageRequest page = HistoryPageRequest.read(limit, after);
    return page.toResponse(queries, TenantScope.of(CallerTenant.require(request)), orderId, uri);
  }
}
