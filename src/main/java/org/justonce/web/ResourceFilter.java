package org.justonce.web;

import jakarta.annotation.Priority;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.util.stream.Stream;
import org.justonce.admin.api.OfOwnTenant;
import org.justonce.admin.approval.ApprovalProblem;
import org.justonce.application.TenantScope;
import org.justonce.application.http.FileBody;
import org.justonce.application.http.FileUpload;
import org.justonce.application.http.IgnoredParameters;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.UnprotectedCalls;
import org.justonce.inquiry.Ownership;
import org.justonce.order.api.OfOrder;
import org.justonce.order.api.OrderedSkus;
import org.justonce.order.api.PaymentDoor;
import org.justonce.order.api.ReplayedPayments;
import org.justonce.order.value.OrderProblem;
import org.justonce.platform.CallContext;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Identifiers;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.LockedRows;
import org.justonce.platform.ProblemException;
import org.justonce.platform.RequestBody;
import org.justonce.provider.inbound.AsSent;
import org.justonce.security.ApiClient;
import org.justonce.security.CurrentCaller;

/**
 * All that the application does around a resource method, in its order. The API layer's {@code
 * IdempotencyFilter} follows on the way in.
 */
@Provider
@ApplicationScoped
@Priority(Priorities.AUTHENTICATION)
public class ResourceFilter implements ContainerRequestFilter, ContainerResponseFilter {

  @Context private HttpServletRequest request;
  @Context private HttpServletResponse servletResponse;
  @Context private ResourceInfo routed;

  @Inject private IgnoredParameters ignoredParameters;
  @Inject private Ownership ownership;
  @Inject private RequestBody body;
  @Inject private ReplayedPayments replayedPayments;
  @Inject private UnprotectedCalls unprotected;

  @Override
  public void filter(ContainerRequestContext context) throws IOException {
    String id = context.getUriInfo().getPathParameters().getFirst("id");
    if (request.getQueryString() != null && annotation(FileBody.class) == null) {
      // on the servlet's response, the header is never stored, and outlasts a replay or a problem
      ignoredParameters.report(
          routed.getResourceMethod(),
          context.getUriInfo().getQueryParameters().keySet(),
          servletResponse);
    }
    requireRole(context);
    requireOwnTenant(id);
    if (annotation(OfOrder.class) != null) {
      nameOrderInLog(id);
      LockedRows.announce(request, () -> OrderedSkus.in(context.getEntityStream()));
    }
    readBody(context);
    // a client that sends or receives slowly has no turn meanwhile
    if (KeyHeader.isSafe(context.getMethod()) || annotation(Idempotent.class) == null) {
      unprotected.begin(request);
    }
  }

  @Override
  public void filter(ContainerRequestContext context, ContainerResponseContext response)
      throws IOException {
    if (response.getHeaders().containsKey("Idempotent-Replayed")) {
      PaymentDoor channel = annotation(PaymentDoor.class);
      if (channel != null && unprotected.tryBegin(request)) {
        replayedPayments.note(channel.value(), context, request);
      }
    }
    unprotected.end(request);
    FileUpload.deleteUnlessTaken(request);
    forbidCaching(context, response.getHeaders());
  }

  /** Jakarta REST does not oblige a server to check roles, and WildFly by default does not. */
  private void requireRole(ContainerRequestContext context) {
    RolesAllowed allowed = annotation(RolesAllowed.class);
    if (allowed != null
        && Stream.of(allowed.value()).noneMatch(context.getSecurityContext()::isUserInRole)) {
      throw new ForbiddenException();
    }
  }

  /** For an operator who is bound to a tenant, what belongs to another does not exist. */
  private void requireOwnTenant(String id) {
    TenantScope tenant =
        CurrentCaller.find()
            .filter(ApiClient::isOperator)
            .map(ApiClient::scope)
            .orElse(TenantScope.ALL);
    OfOwnTenant rows = annotation(OfOwnTenant.class);
    if (!tenant.isAll() && rows != null && id != null && !owns(tenant, rows, id)) {
      throw new ProblemException(
          switch (rows.value()) {
            case CUSTOMER_ORDER, PAYMENT_ATTEMPT -> OrderProblem.ORDER_NOT_FOUND;
            case PAYMENT -> OrderProblem.PAYMENT_NOT_FOUND;
            case REFUND, MONEY_BACK -> OrderProblem.REFUND_NOT_FOUND;
            case APPROVAL -> ApprovalProblem.APPROVAL_NOT_FOUND;
          },
          "Your tenant has nothing with this id.");
    }
  }

  private boolean owns(TenantScope tenant, OfOwnTenant rows, String id) {
    unprotected.begin(request);
    try {
      return ownership.has(tenant, rows.value(), id);
    } finally {
      unprotected.end(request);
    }
  }

  /** Also for a request that does not reach its operation. */
  static void nameOrderInLog(String id) {
    if (Identifiers.isWellFormed(id)) {
      CallContext.current().order(id);
    }
  }

  /** Bounds the body of every request, also to operations without a key. */
  private void readBody(ContainerRequestContext context) throws IOException {
    if (annotation(AsSent.class) != null) {
      requireUncoded(context, "Send a signed body without Content-Encoding.");
    }
    if (annotation(FileBody.class) != null) {
      requireUncoded(context, "A file must come without Content-Encoding.");
      FileUpload.receive(context, request, body);
    }
    body.read(context, request);
  }

  private static void requireUncoded(ContainerRequestContext context, String detail) {
    String coding = context.getHeaderString(HttpHeaders.CONTENT_ENCODING);
    if (coding != null && !coding.isBlank() && !coding.strip().equalsIgnoreCase("identity")) {
      throw new ProblemException(CommonProblem.UNSUPPORTED_MEDIA_TYPE, detail);
    }
  }

  /**
   * Responses hold one tenant's data. The caller may keep one that has an {@code ETag}, and
   * revalidate it. Source: RFC 9111, section 5.2.2.
   */
  private static void forbidCaching(
      ContainerRequestContext context, MultivaluedMap<String, Object> headers) {
    if (!headers.containsKey(HttpHeaders.CACHE_CONTROL)) {
      boolean canRevalidate =
          context.getMethod().equals(HttpMethod.GET) && headers.containsKey(HttpHeaders.ETAG);
      headers.putSingle(
          HttpHeaders.CACHE_CONTROL, canRevalidate ? "private, no-cache" : "no-store");
    }
  }

  /** On the resource method, else on its class; null for none. */
  private <A extends Annotation> A annotation(Class<A> type) {
    A onMethod = routed.getResourceMethod().getAnnotation(type);
    return onMethod != null ? onMethod : routed.getResourceClass().getAnnotation(type);
  }
}
