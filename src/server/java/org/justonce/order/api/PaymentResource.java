package org.justonce.order.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.justonce.business.TenantScope;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.OrderService;
import org.justonce.order.OrderView;
import org.justonce.order.PaymentResult;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ValueDate;
import org.justonce.platform.CallerTenant;
import org.justonce.security.ApprovalThresholds;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.security.Roles;

/** The API's door for payment facts. */
@Path("/v1/orders/{id}/payments")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@OfOrder
@RolesAllowed({Roles.PAYMENTS, Roles.PAYMENTS_IN})
@DelegatingResource
public class PaymentResource {

  @Inject private ApprovalThresholds thresholds;
  @Inject private AuditTrail audit;
  @Inject private OrderService orders;

  @Context private HttpServletRequest request;

  /** 201 when the fact settled the order, 200 when it had before; 404, 409, 422. */
  @POST
  @Idempotent
  @PaymentDoor(Door.API)
  @Consumes(MediaType.APPLICATION_JSON)
  public Response pay(@PathParam("id") String orderId, RequestDocument body) {
    String tenant = CallerTenant.require(request);
    PaymentFact fact = PaymentFact.read(body, orderId);
    Arrival arrival = Arrival.byApi().withValueDate(ValueDate.read(body));
    body.refuseUnknownMembers();
    body.throwIfInvalid();
    thresholds.rejectOperatorsIfEnabled();
    return PaidAnswer.of(
        audit.runAndRecord(
            AuditAction.ORDER_MARKED_PAID,
            fact.orderId(),
            null,
            () -> orders.markPaid(TenantScope.of(tenant), fact, arrival),
            PaymentResult.Applied.class::isInstance),
        OrderView::json);
  }
}
