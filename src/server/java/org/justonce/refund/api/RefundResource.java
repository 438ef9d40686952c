package org.justonce.refund.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.api.OfOrder;
import org.justonce.order.api.Refusals;
import org.justonce.payment.Arrival;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.platform.CallerTenant;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;
import org.justonce.security.ApprovalThresholds;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.security.AuditedMoney;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.sql.Identifiers;

/** The REST resource by which a tenant requests and lists the refunds of an order. */
@Path("/v1/orders/{id}/refunds")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@OfOrder // The path parameter "id" is an order id.
@RolesAllowed(Roles.PAYMENTS)
@DelegatingResource
public class RefundResource {

  @Inject private ApprovalThresholds approvalThresholds;
  @Inject private AuditTrail audit;
  @Inject private RefundService refunds;
  @Inject private KeyHeader idempotencyKeyHeader;

  @Context private HttpServletRequest request;

  /**
   * 201 with the refund, which is sent to the provider after commit; 200 when a refund with this
   * key or reference was requested before; 400, 404, 409, 422 when nothing was changed.
   */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response create(@PathParam("id") String orderId, RequestDocument body) {
    String tenant = CallerTenant.require(request);
    approvalThresholds.rejectOperatorsIfEnabled();
    RefundOrder command =
        RefundOrder.read(body)
            .withKey(RefundKey.ofHeader(tenant, idempotencyKeyHeader.fields(request)));
    RefundResult result =
        refunds.request(TenantScope.of(tenant), orderId, command, Arrival.byApi());
    if (result instanceof RefundResult.Accepted accepted) {
      String order = Identifiers.inSmallLetters(orderId);
      String currency = accepted.parts().get(0).view().currency();
      audit.recordMoneyDecision(
          CurrentCaller.get().name(),
          AuditAction.ORDER_REFUNDED,
          order,
          command.reason(),
          new AuditedMoney(order, command.amountMinor(), currency, AuditedMoney.Outcome.REQUESTED));
    }
    return toResponse(result, Response.Status.CREATED, RefundView::json);
  }

  /**
   * Maps the result of a refund command to a response.
   *
   * @param success the status when the command has changed something
   * @param toJson renders the fields of a refund that the caller may see
   */
  public static Response toResponse(
      RefundResult result, Response.Status success, Function<RefundView, JsonObject> toJson) {
    return switch (result) {
      case RefundResult.Accepted(List<Refund> parts) ->
          Response.status(success).entity(combinedJson(parts, toJson)).build();
      case RefundResult.Repeated(List<Refund> parts) ->
          Response.ok(combinedJson(parts, toJson)).build();
      case RefundResult.Refused refused -> Refusals.toResponse(refused.refusal());
    };
  }

  /** Renders a refund. If it spans several payments, adds its parts, total and overall status. */
  private static JsonObject combinedJson(
      List<Refund> parts, Function<RefundView, JsonObject> toJson) {
    JsonObject first = toJson.apply(parts.get(0).view());
    if (parts.size() == 1) {
      return first;
    }
    RefundStatus status =
        Stream.of(RefundStatus.PENDING, RefundStatus.FAILED)
            .filter(candidate -> parts.stream().anyMatch(part -> part.is(candidate)))
            .findFirst()
            .orElse(RefundStatus.DONE);
    return JSON.createObjectBuilder(first)
        .add("status", status.name())
        .add("amountMinor", parts.stream().mapToLong(Refund::amountMinor).sum())
        .add(
            "parts", JSON.createArrayBuilder(parts.stream().map(Refund::view).map(toJson).toList()))
        .build();
  }

  /** 200 with all refunds that were requested through this service, oldest first; 404. */
  @GET
  @RolesAllowed({Roles.PAYMENTS, Roles.PAYMENTS_IN}) // PAYMENTS_IN lacks only the refund right.
  public Response list(@PathParam("id") String orderId) {
    return toListResponse(
        refunds.ofOrder(TenantScope.of(CallerTenant.require(request)), orderId),
        orderId,
        RefundView::json);
  }

  /** Lists the refunds as {@code toJson} renders them; 404 if {@code found} is empty. */
  public static Response toListResponse(
      Optional<List<Refund>> found, String orderId, Function<RefundView, JsonObject> toJson) {
    if (found.isEmpty()) {
      return Refusals.orderNotFound(orderId);
    }
    JsonArrayBuilder items = JSON.createArrayBuilder();
    found.get().forEach(refund -> items.add(toJson.apply(refund.view())));
    return Response.ok(JSON.createObjectBuilder().add("items", items).build()).build();
  }
}
