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
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.DecideRefund;
import org.justonce.admin.approval.DualControl;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.TimeSlice;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundView;
import org.justonce.refund.api.RefundResource;
import org.justonce.refund.request.RefundService;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Lists the refunds of all orders, and lets operators record their results. */
@Path("/v1/admin/refunds")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@TenantChecked(TenantTable.REFUND)
@DelegatingResource
public class AdminRefundResource {

  @Inject private RefundService refunds;
  @Inject private DualControl dualControl;

  /** Responds 200 with a page of refunds, oldest first. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(@QueryParam("status") String status, @BeanParam PageRequest page) {
    RefundStatus wanted = QueryParameter.name("status", status, RefundStatus.class);
    return page.respond(
        limit ->
            refunds.list(
                CurrentCaller.scope(),
                wanted,
                TimeSlice.oldestFirst(page.after(ListCursor::decode)),
                limit),
        RefundView::jsonForOperators,
        last -> last.cursor().encode());
  }

  /**
   * Records a refund's result, or takes such a record back. Responds 200, even for a repeat, or 202
   * if a second person must approve. Errors: 404, 409, 422, 502, 504.
   */
  @POST
  @Path("{id}/resolution")
  @Idempotent(hold = Idempotent.Hold.LEASED) // The key is leased, as this may call the provider.
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response decide(@PathParam("id") String id, RequestDocument body) {
    DecideRefund command = DecideRefund.read(body, CurrentCaller.name());
    return dualControl
        .resolveRefund(id, command.record(), command.decision())
        .map(
            result ->
                RefundResource.toResponse(result, Response.Status.OK, RefundView::jsonForOperators),
            AdminApprovalResource::approvalPending);
  }
}
