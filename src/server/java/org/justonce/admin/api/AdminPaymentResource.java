package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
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
import java.util.function.Function;
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.Reason;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.VisibleReceipts;
import org.justonce.admin.approval.DualControl;
import org.justonce.correction.Correction;
import org.justonce.correction.ResolutionResult;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.api.Refusals;
import org.justonce.order.query.PaymentList;
import org.justonce.order.query.PaymentQueries;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.Problem;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundView;
import org.justonce.refund.api.RefundResource;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** The payments of all tenants: list, record, read, resolve, correct. */
@Path("/v1/admin/payments")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@TenantChecked(TenantTable.PAYMENT)
@DelegatingResource
public class AdminPaymentResource {

  @Inject private PaymentQueries payments;
  @Inject private PaymentList paymentList;
  @Inject private DualControl money;
  @Inject private VisibleReceipts receipts;
  @Inject private KeyHeader keyHeader;

  @Context private HttpServletRequest request;

  /** 200 with a page of payments, oldest first; the Link header leads to the next page. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(@QueryParam("status") String status, @BeanParam PageRequest page) {
    Payment.Status wanted = QueryParameter.name("status", status, Payment.Status.class);
    return page.respond(
        limit ->
            paymentList.oldestFirst(
                CurrentCaller.scope(), wanted, page.after(ListCursor::decode), limit),
        PaymentView::json,
        last -> last.cursor().encode());
  }

  /** Records a payment without an order. Responds 201, 200 for a repeat, or 202; 409, 422. */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response record(RequestDocument body) {
    MarkOrderPaid command = MarkOrderPaid.read(body, null, CurrentCaller.name());
    return money
        .recordPayment(command)
        .map(
            result ->
                toResponse(
                    result,
                    recorded ->
                        Response.status(
                                recorded.alreadyResolved()
                                    ? Response.Status.OK
                                    : Response.Status.CREATED)
                            .entity(payments.asVisible(recorded.payment()).json())
                            .build()),
            AdminApprovalResource::approvalPending);
  }

  /** 200 with the payment and the event that was received; 404. */
  @GET
  @Path("{id}")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response read(@PathParam("id") String id) {
    return payments
        .find(id)
        .map(payment -> Response.ok(payment.jsonWithEvent()).build())
        .orElseGet(() -> Refusals.paymentNotFound(id));
  }

  /** 200 with the resolved payment, also when it was resolved so before; 404, 409, 422. */
  @POST
  @Path("{id}/resolution")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response resolve(@PathParam("id") String id, RequestDocument body) {
    ResolvePayment command = ResolvePayment.read(body, CurrentCaller.name());
    return money
        .resolve(id, command)
        .map(result -> toResponse(result, this::resolved), AdminApprovalResource::approvalPending);
  }

  private Response resolved(ResolutionResult.Resolved resolved) {
    return Response.ok(
            JSON.createObjectBuilder()
                .add("alreadyResolved", resolved.alreadyResolved())
                .add("payment", payments.asVisible(resolved.payment()).json())
                .build())
        .build();
  }

  private static Response toResponse(
      ResolutionResult result, Function<ResolutionResult.Resolved, Response> ifResolved) {
    return switch (result) {
      case ResolutionResult.Resolved resolved -> ifResolved.apply(resolved);
      case ResolutionResult.Invalid invalid -> Problem.validation(invalid.errors()).toResponse();
      case ResolutionResult.Refused refused -> Refusals.toResponse(refused.refusal());
    };
  }

  /**
   * 201 with the refund of an unapplied payment, 200 when it was asked for before; 400, 404, 409,
   * 422.
   */
  @POST
  @Path("{id}/refunds")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response refund(@PathParam("id") String id, RequestDocument body) {
    Decision decision = new Decision(CurrentCaller.name(), Reason.read(body).reason());
    RefundKey key = RefundKey.ofHeader(CallerTenant.keyScope(request), keyHeader.fields(request));
    return money
        .refundUnapplied(id, decision, key)
        .map(
            result ->
                RefundResource.toResponse(
                    result, Response.Status.CREATED, RefundView::jsonForOperators),
            AdminApprovalResource::approvalPending);
  }

  /** Responds 200 with the payment's receipt. Errors: 404, also for an unreadable payment. */
  @GET
  @Path("{id}/receipt")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response readReceipt(@PathParam("id") String id) {
    return receipts
        .ofPayment(id)
        .map(receipt -> Response.ok(receipt.json()).build())
        .orElseGet(() -> Refusals.paymentNotFound(id));
  }

  /** Takes the payment off its order, and applies it to another if the request names one. */
  @POST
  @Path("{id}/move")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response move(@PathParam("id") String id, RequestDocument body) {
    return CorrectionRequests.submit(money, Correction.Move.read(body, id), body);
  }

  /** Records that this payment and another are the same money. */
  @POST
  @Path("{id}/merge")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  @RolesAllowed({Roles.FINANCE, Roles.OPS})
  public Response merge(@PathParam("id") String id, RequestDocument body) {
    return CorrectionRequests.submit(money, Correction.Merge.read(body, id), body);
  }
}
