package org.justonce.order.api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.justonce.business.TenantScope;
import org.justonce.http.SecondAttempt;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.RequestDocumentReader;
import org.justonce.node.paging.ListParameters;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.CaptureService;
import org.justonce.order.DeadlineService;
import org.justonce.order.OrderService;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderStore;
import org.justonce.order.OrderView;
import org.justonce.order.PlaceResult;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.command.ExtendOrder;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.query.OrderFilter;
import org.justonce.order.query.OrderQueries;
import org.justonce.paging.PageResponse;
import org.justonce.payment.Arrival;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.Problem;
import org.justonce.security.ApprovalThresholds;
import org.justonce.security.Roles;

/** The REST resource by which a tenant places, reads, cancels, extends and captures orders. */
@Path("/v1/orders")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
@OfOrder // The path parameter "id" is an order id.
@RolesAllowed(Roles.ORDERS)
@DelegatingResource
public class OrderResource {

  @Inject private OrderService orders;
  @Inject private CaptureService captures;
  @Inject private DeadlineService deadlines;
  @Inject private ApprovalThresholds approvalThresholds;
  @Inject private OrderQueries queries;
  @Inject private OrderStore store;

  @Context private HttpServletRequest request;
  @Context private UriInfo uri;

  /** 201 with the order, or 200 if its order number is a repeat; 409 and 422 reserve no stock. */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response place(byte[] body) {
    String tenant = CallerTenant.require(request);
    PlaceOrder command = PlaceOrder.read(RequestDocumentReader.required(body));
    // With a key, the order's SQL waits, and KeyedRequest.complete commits it with this response.
    PlaceResult result = orders.placeWithPostponedWrites(tenant, command);
    // If stock or price have changed by then, it places the order again, under the products' locks.
    SecondAttempt.offer(request, () -> toResponse(orders.place(tenant, command)));
    return toResponse(result);
  }

  private Response toResponse(PlaceResult result) {
    return switch (result) {
      case PlaceResult.Placed(OrderView order) -> orderResponse(Response.Status.CREATED, order);
      case PlaceResult.PlacedBefore(OrderView order) -> orderResponse(Response.Status.OK, order);
      case PlaceResult.Invalid invalid -> Problem.validation(invalid.errors()).toResponse();
      case PlaceResult.Refused refused -> refused.problem().toResponse();
    };
  }

  private Response orderResponse(Response.Status status, OrderView order) {
    return Response.status(status)
        .header(HttpHeaders.LOCATION, ordersPath() + "/" + order.id())
        .tag(order.version())
        .type(MediaType.APPLICATION_JSON)
        .entity(order.json())
        .build();
  }

  /** 200 with the order, 304 if the ETag matches, 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id, @Context Request preconditions) {
    return store
        .findCommitted(CallerTenant.require(request), id)
        .map(order -> conditionalResponse(order, preconditions))
        .orElseGet(() -> Refusals.orderNotFound(id));
  }

  private static Response conditionalResponse(OrderView order, Request preconditions) {
    Response.ResponseBuilder notModified =
        preconditions.evaluatePreconditions(new EntityTag(order.version()));
    return notModified != null
        ? notModified.build()
        : Response.ok(order.json()).tag(order.version()).build();
  }

  /** 200 with a page of orders, newest first; the Link header leads to the next page. */
  @GET
  public Response list(@BeanParam OrderListParameters parameters) {
    ListParameters<OrderStatus> page = parameters.page();
    OrderFilter filter =
        parameters.filter(uri.getQueryParameters(), tenant(), null, TimeRange.UNBOUNDED);
    List<OrderView> found = queries.list(filter, page.after(), page.limit() + 1);
    return PageResponse.of(
        uri, found, page.limit(), OrderView::json, last -> last.cursor().encode());
  }

  /** Omits host and scheme: the caller controls them, and this response is stored for retries. */
  private String ordersPath() {
    return request.getContextPath() + "/api/v1/orders";
  }

  /** 200 with the order, also when it was cancelled before; 400, 404, 409, 422. */
  @POST
  @Path("{id}/cancellation")
  @Idempotent
  public Response cancel(@PathParam("id") String id, byte[] body) {
    RequestDocument emptyBody = RequestDocumentReader.optional(body);
    emptyBody.refuseUnknownMembers();
    emptyBody.throwIfInvalid();
    if (approvalThresholds.isEnabled() && queries.isInvoiceOrManualCapture(id)) {
      approvalThresholds.rejectOperatorsIfEnabled();
    }
    return ChangeResponses.toResponse(
        orders.cancel(tenant(), id, Arrival.byApi()), Response.Status.OK, OrderView::json);
  }

  /** 200 with the order and its new dates; 404, 409, 422. */
  @POST
  @Path("{id}/extension")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response extend(@PathParam("id") String id, byte[] body) {
    TenantScope tenant = tenant();
    ExtendOrder command = ExtendOrder.read(RequestDocumentReader.required(body));
    // An operator could otherwise cancel without a second approval, by setting an early expiry.
    approvalThresholds.rejectOperatorsIfEnabled();
    return ChangeResponses.toResponse(
        deadlines.extend(tenant, id, command, Arrival.byApi()),
        Response.Status.OK,
        OrderView::json);
  }

  /** 202 with the order; the capture is sent after commit. 200 for a repeat; 400, 404, 409, 422. */
  @POST
  @Path("{id}/capture")
  @Idempotent
  @RolesAllowed({Roles.PAYMENTS, Roles.PAYMENTS_IN}) // PAYMENTS_IN lacks only the refund right.
  public Response capture(@PathParam("id") String id, byte[] body) {
    TenantScope tenant = tenant();
    CapturePayment command = CapturePayment.read(RequestDocumentReader.optional(body));
    approvalThresholds.rejectOperatorsIfEnabled();
    return ChangeResponses.toResponse(
        captures.capture(tenant, id, command, Arrival.byApi()),
        Response.Status.ACCEPTED,
        OrderView::json);
  }

  private TenantScope tenant() {
    return TenantScope.of(CallerTenant.require(request));
  }
}
