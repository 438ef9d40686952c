package org.justonce.admin.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.approval.DualControl;
import org.justonce.business.TenantScope;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.api.OfOrder;
import org.justonce.platform.CallerTenant;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundView;
import org.justonce.refund.api.RefundResource;
import org.justonce.refund.request.RefundService;
import org.justonce.security.Roles;

/** Lets operators request and list the refunds of an order. */
@Path("/v1/admin/orders/{id}/refunds")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@OfOrder // The path parameter "id" is an order id.
@RolesAllowed(Roles.OPS)
@TenantChecked(TenantTable.CUSTOMER_ORDER)
@DelegatingResource
public class AdminOrderRefundResource {

  @Inject private DualControl dualControl;
  @Inject private RefundService refunds;
  @Inject private KeyHeader keyHeader;

  @Context private HttpServletRequest request;

  /** Requests a refund as the tenant API does, but requires a reason for the order's history. */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response requestRefund(@PathParam("id") String orderId, RequestDocument body) {
    body.text("reason"); // Records a validation error if the reason is missing.
    RefundKey key = RefundKey.ofHeader(CallerTenant.keyScope(request), keyHeader.fields(request));
    RefundOrder command = RefundOrder.read(body).withKey(key);
    return dualControl
        .refund(orderId, command)
        .map(
            result ->
                RefundResource.toResponse(
                    result, Response.Status.CREATED, RefundView::jsonForOperators),
            AdminApprovalResource::approvalPending);
  }

  /** Responds 200 with the refunds requested through Justonce, oldest first. Errors: 404. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(@PathParam("id") String orderId) {
    return RefundResource.toListResponse(
        refunds.ofOrder(TenantScope.ALL, orderId), orderId, RefundView::jsonForOperators);
  }
}
