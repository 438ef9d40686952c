package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.approval.DualControl;
import org.justonce.correction.Correction;
import org.justonce.idempotency.Idempotent;
import org.justonce.inquiry.Backlogs;
import org.justonce.inquiry.UnassignedReversal;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.paging.PageLimit;
import org.justonce.paging.PageResponse;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Serves the refunds and disputes ("reversals") that operators assign to parts of a receipt. */
@Path("/v1/admin/reversals")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@TenantChecked(TenantTable.MONEY_BACK)
@DelegatingResource
public class AdminReversalResource {

  @Inject private Backlogs backlogs;
  @Inject private DualControl dualControl;
  @Context private UriInfo uri;

  /** Responds 200 with a page of the unassigned reversals, oldest first. Errors: 400. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(@QueryParam("limit") String limit, @QueryParam("after") String after) {
    int size = PageLimit.read(limit);
    Paging page = new Paging(Sort.OLDEST, after, size + 1);
    List<UnassignedReversal> found = backlogs.unassignedReversals(CurrentCaller.scope(), page);
    return PageResponse.of(uri, found, size, UnassignedReversal::json, Sort.OLDEST::cursor);
  }

  /** Divides the refund or dispute among the parts of its receipt. */
  @POST
  @Path("{id}/assignment")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response assign(@PathParam("id") String id, RequestDocument body) {
    return CorrectionRequests.submit(dualControl, Correction.Assign.read(body, id), body);
  }
}
