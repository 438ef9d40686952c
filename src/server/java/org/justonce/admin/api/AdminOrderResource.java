package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.BeanParam;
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
import java.util.Optional;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.Reason;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.ListParameters;
import org.justonce.node.paging.TimeParameter;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.order.api.ChangeResponses;
import org.justonce.order.api.HistoryPageRequest;
import org.justonce.order.api.OfOrder;
import org.justonce.order.api.OrderListParameters;
import org.justonce.order.api.PaidAnswer;
import org.justonce.order.api.PaymentDoor;
import org.justonce.order.api.Refusals;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.erasure.MetadataErasure;
import org.justonce.order.query.OrderFilter;
import org.justonce.order.query.OrderQueries;
import org.justonce.paging.PageResponse;
import org.justonce.paging.QueryParameter;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.provider.checkout.PaymentAttemptView;
import org.justonce.provider.checkout.PaymentAttempts;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;

/** Lets operators search, inspect, mark as paid, capture and cancel orders across tenants. */
@Path("/v1/admin/orders")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@OfOrder // The path parameter "id" is an order id.
@RolesAllowed(Roles.OPS)
@TenantChecked(TenantTable.CUSTOMER_ORDER)
@DelegatingResource
public class AdminOrderResource {

  @Inject private MetadataErasure erasure;
  @Inject private AuditTrail audit;
  @Inject private OrderQueries orders;
  @Inject private DualControl dualControl;
  @Inject private PaymentAttempts attempts;

  @Context private UriInfo uri;

  /** Responds 200 with a page of orders, newest first. Errors: 400, 422. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(
      @BeanParam OrderListParameters parameters,
      @QueryParam("tenant") String tenant,
      @QueryParam("providerRef") String providerRef,
      @QueryParam("createdAfter") String createdAfter,
      @QueryParam("createdBefore") String createdBefore) {
    OrderFilter filter =
        parameters.filter(
            uri.getQueryParameters(),
            CurrentCaller.tenantFilter(QueryParameter.text("tenant", tenant)),
            QueryParameter.text("providerRef", providerRef),
            TimeParameter.between("created", createdAfter, createdBefore));
    ListParameters<OrderStatus> page = parameters.page();
    List<OrderView> found = orders.list(filter, page.after(), page.limit() + 1);
    return PageResponse.of(
        uri, found, page.limit(), AdminOrderResource::adminJson, last -> last.cursor().encode());
  }

  /** Responds 200 with the order and its tenant. Errors: 404. */
  @GET
  @Path("{id}")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response read(@PathParam("id") String id) {
    return orders
        .find(TenantScope.ALL, id)
        .map(order -> Response.ok(adminJson(order)).build())
        .orElseGet(() -> Refusals.orderNotFound(id));
  }

  /** Responds 200 with a page of history with operators' notes, oldest first. Errors: 400, 404. */
  @GET
  @Path("{id}/history")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response history(
      @PathParam("id") String id,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    return HistoryPageRequest.read(limit, after).toResponse(orders, TenantScope.ALL, id, uri);
  }

  /** Responds 200 with the order's payment attempts at providers, oldest first. Errors: 404. */
  @GET
  @Path("{id}/payment-requests")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response attempts(@PathParam("id") String id) {
    return orders
        .find(TenantScope.ALL, id)
        .map(order -> Response.ok(json(attempts.list(order.id()))).build())
        .orElseGet(() -> Refusals.orderNotFound(id));
  }

  private static JsonObject json(List<PaymentAttemptView> attempts) {
    List<JsonObject> items = attempts.stream().map(PaymentAttemptView::json).toList();
    return JSON.createObjectBuilder().add("items", JSON.createArrayBuilder(items)).build();
  }

  /**
   * Ends a payment attempt, and records the operator and the reason in the order's history.
   * Responds 200, even if the attempt had already ended. Errors: 404, 422.
   */
  @POST
  @Path("{id}/payment-requests/{provider}/end")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response endAttempt(
      @PathParam("id") String id, @PathParam("provider") String provider, RequestDocument body) {
    EndAttempt command = EndAttempt.read(body);
    Decision decision = operatorDecision(command.reason());
    Optional<OrderView> order = orders.find(TenantScope.ALL, id);
    if (order.isEmpty()) {
      return Refusals.orderNotFound(id);
    }
    boolean endedNow =
        audit.runAndRecord(
            AuditAction.PAYMENT_ATTEMPT_ENDED,
            order.get().id(),
            command.reason(),
            () ->
                attempts.end(
                    order.get().id(), provider, command.attempt(), Arrival.byOperator(decision)),
            ended -> ended);
    return Response.ok(JSON.createObjectBuilder().add("ended", endedNow).build()).build();
  }

  /** Responds 201 if paid now, 200 for a repeat, 202 if approval is needed; 404, 409, 422. */
  @POST
  @Path("{id}/payments")
  @Idempotent
  @PaymentDoor(Door.OPERATOR) // The channel under which the order's history records a replay.
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response pay(@PathParam("id") String id, RequestDocument body) {
    MarkOrderPaid command = MarkOrderPaid.read(body, id, CurrentCaller.name());
    return dualControl
        .markPaid(command)
        .map(
            result -> PaidAnswer.of(result, AdminOrderResource::adminJson),
            AdminApprovalResource::approvalPending);
  }

  /** Responds 200, even for a repeat, or 202 if approval is needed. Errors: 404, 409, 422. */
  @POST
  @Path("{id}/cancellation")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response cancel(@PathParam("id") String id, RequestDocument body) {
    return toResponse(dualControl.cancel(id, operatorDecision(Reason.read(body).reason())));
  }

  /** Responds 200 with the order, or 202 if approval is needed. Errors: 404, 409, 422. */
  @POST
  @Path("{id}/capture")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response capture(@PathParam("id") String id, RequestDocument body) {
    Reason reason = new Reason(body.text("reason"));
    body.check(reason);
    CapturePayment command = CapturePayment.read(body);
    return toResponse(dualControl.capture(id, command, operatorDecision(reason.reason())));
  }

  private static Response toResponse(ResultOrApproval<ChangeResult> outcome) {
    return outcome.map(
        result ->
            ChangeResponses.toResponse(result, Response.Status.OK, AdminOrderResource::adminJson),
        AdminApprovalResource::approvalPending);
  }

  /** Writes off what the order is still due or owed. */
  @POST
  @Path("{id}/write-off")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response writeOff(@PathParam("id") String id, RequestDocument body) {
    return CorrectionRequests.submit(dualControl, Correction.WriteOff.read(body, id), body);
  }

  /** Erases the order's metadata from all tables and responds 200. Errors: 404, 422. */
  @POST
  @Path("{id}/erasure")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response erase(@PathParam("id") String id, RequestDocument body) {
    audit.runAndRecord(
        AuditAction.METADATA_ERASED,
        Identifiers.inSmallLetters(id),
        Reason.read(body).reason(),
        () -> erasure.erase(id),
        orderExists -> orderExists);
    return read(id);
  }

  private Decision operatorDecision(String reason) {
    return new Decision(CurrentCaller.name(), reason);
  }

  private static JsonObject adminJson(OrderView order) {
    return JSON.createObjectBuilder(order.json()).add("tenant", order.tenant()).build();
  }
}
