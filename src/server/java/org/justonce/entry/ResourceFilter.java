package org.justonce.entry;

import jakarta.annotation.Priority;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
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
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.justonce.admin.api.TenantChecked;
import org.justonce.admin.approval.ApprovalProblem;
import org.justonce.business.TenantScope;
import org.justonce.http.KeyHeader;
import org.justonce.http.LockedRows;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.admission.UnprotectedCalls;
import org.justonce.inquiry.Ownership;
import org.justonce.log.CallContext;
import org.justonce.node.http.AcceptedInput;
import org.justonce.node.http.FileBody;
import org.justonce.node.http.FileUpload;
import org.justonce.order.OrderProblem;
import org.justonce.order.api.OfOrder;
import org.justonce.order.api.OrderedSkus;
import org.justonce.order.api.PaymentDoor;
import org.justonce.order.api.ReplayedPayments;
import org.justonce.payment.PaymentProblem;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.provider.inbound.AsSent;
import org.justonce.security.ApiClient;
import org.justonce.security.CurrentCaller;
import org.justonce.sql.Identifiers;

/**
 * The JAX-RS filter around every resource method: checks role and tenant, reads the body, rejects
 * input that the method would ignore, limits concurrency and sets cache headers. {@code
 * IdempotencyFilter} sees the request next.
 */
@Provider
@ApplicationScoped
@Priority(Priorities.AUTHENTICATION)
public class ResourceFilter implements ContainerRequestFilter, ContainerResponseFilter {

  @Context private HttpServletRequest request;
  @Context private ResourceInfo resourceInfo;

  @Inject private Ownership ownership;
  @Inject private RequestBody bodyReader;
  @Inject private ReplayedPayments replayedPayments;

  /** Limits the concurrent requests that the idempotency filter does not limit. */
  @Inject private UnprotectedCalls concurrencyPermits;

  private final Map<Method, AcceptedInput> acceptedInputs = new ConcurrentHashMap<>();

  @Override
  public void filter(ContainerRequestContext context) throws IOException {
    String id = context.getUriInfo().getPathParameters().getFirst("id");
    if (request.getQueryString() != null) {
      requireWellFormedQuery(context);
    }
    requireRole(context);
    requireOwnTenant(id);
    boolean isOrderRequest = annotation(OfOrder.class) != null;
    if (isOrderRequest) {
      addOrderIdToLogContext(id);
      // Names the products to be locked, so that one busy product cannot take all permits.
      LockedRows.announce(request, () -> OrderedSkus.readFrom(context.getEntityStream()));
    }
    readBody(context);
    // Providers decide what they send with an inbound webhook.
    if (annotation(AsSent.class) == null) {
      rejectUnreadInput(context);
    }
    // The permit is taken after reading the body, so that a slow client does not hold one.
    if (KeyHeader.isSafe(context.getMethod()) || annotation(Idempotent.class) == null) {
      concurrencyPermits.begin(request);
    }
  }

  @Override
  public void filter(ContainerRequestContext context, ContainerResponseContext response)
      throws IOException {
    if (response.getHeaders().containsKey("Idempotent-Replayed")) {
      PaymentDoor paymentChannel = annotation(PaymentDoor.class);
      if (paymentChannel != null && concurrencyPermits.tryBegin(request)) {
        // Records the duplicate payment in the order's history.
        replayedPayments.note(paymentChannel.value(), context, request);
      }
    }
    concurrencyPermits.end(request);
    FileUpload.deleteUnlessTaken(request);
    restrictCaching(context, response.getHeaders());
  }

  /** RESTEasy parses the query at its first use, and only then finds that it is malformed. */
  private static void requireWellFormedQuery(ContainerRequestContext context) {
    try {
      context.getUriInfo().getQueryParameters();
    } catch (IllegalArgumentException e) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER,
          "The query has a malformed escape, or a character that must be percent-encoded.");
    }
  }

  /** Runs before the idempotency key is claimed, so the corrected request can keep its key. */
  private void rejectUnreadInput(ContainerRequestContext context) throws IOException {
    AcceptedInput accepted =
        acceptedInputs.computeIfAbsent(resourceInfo.getResourceMethod(), AcceptedInput::of);
    // A server may leave ";jsessionid=" out of the URI, but not out of the URL.
    String url = request.getRequestURL().toString();
    accepted.checkParameters(
        url.substring(url.indexOf('/', url.indexOf("://") + 3)), request.getQueryString());
    if (!accepted.readsBody() && RequestBody.received(context).length > 0) {
      AcceptedInput.requireNoFields(context.getEntityStream().readAllBytes());
    }
  }

  /** Jakarta REST does not oblige a server to check roles, and WildFly by default does not. */
  private void requireRole(ContainerRequestContext context) {
    RolesAllowed allowed = annotation(RolesAllowed.class);
    if (allowed != null
        && Stream.of(allowed.value()).noneMatch(context.getSecurityContext()::isUserInRole)) {
      throw new ForbiddenException();
    }
  }

  /** Responds with 404 if an operator who is bound to a tenant asks for another tenant's data. */
  private void requireOwnTenant(String id) {
    TenantScope tenant =
        CurrentCaller.find()
            .filter(ApiClient::isOperator)
            .map(ApiClient::scope)
            .orElse(TenantScope.ALL);
    TenantChecked target = annotation(TenantChecked.class);
    if (!tenant.isAll() && target != null && id != null && !owns(tenant, target, id)) {
      throw new ProblemException(
          switch (target.value()) {
            case CUSTOMER_ORDER, PAYMENT_ATTEMPT -> OrderProblem.ORDER_NOT_FOUND;
            case PAYMENT -> PaymentProblem.PAYMENT_NOT_FOUND;
            case REFUND -> OrderProblem.REFUND_NOT_FOUND;
            case MONEY_BACK -> PaymentProblem.REVERSAL_NOT_FOUND;
            case APPROVAL -> ApprovalProblem.APPROVAL_NOT_FOUND;
          },
          "Your tenant has nothing with this id.");
    }
  }

  private boolean owns(TenantScope tenant, TenantChecked target, String id) {
    concurrencyPermits.begin(request);
    try {
      return ownership.owns(tenant, target.value(), id);
    } finally {
      concurrencyPermits.end(request);
    }
  }

  /** Adds the order id to the log context, even if the request never reaches its resource. */
  static void addOrderIdToLogContext(String id) {
    if (Identifiers.isWellFormed(id)) {
      CallContext.current().order(id);
    }
  }

  /** Reads the body up to its size limit, even if the request has no idempotency key. */
  private void readBody(ContainerRequestContext context) throws IOException {
    boolean isSignedBody = annotation(AsSent.class) != null;
    if (isSignedBody) {
      requireNoContentEncoding(context, "Send a signed body without Content-Encoding.");
    }
    if (annotation(FileBody.class) != null) {
      requireNoContentEncoding(context, "A file must come without Content-Encoding.");
      FileUpload.receive(context, request, bodyReader);
    }
    bodyReader.read(context, request);
  }

  private static void requireNoContentEncoding(ContainerRequestContext context, String detail) {
    String coding = context.getHeaderString(HttpHeaders.CONTENT_ENCODING);
    if (coding != null && !coding.isBlank() && !coding.strip().equalsIgnoreCase("identity")) {
      throw new ProblemException(CommonProblem.UNSUPPORTED_MEDIA_TYPE, detail);
    }
  }

  /**
   * Responses hold one tenant's data. Only the caller may cache a response, if it has an {@code
   * ETag}, and must revalidate it. Source: RFC 9111, section 5.2.2.
   */
  private static void restrictCaching(
      ContainerRequestContext context, MultivaluedMap<String, Object> headers) {
    if (!headers.containsKey(HttpHeaders.CACHE_CONTROL)) {
      boolean canRevalidate =
          context.getMethod().equals(HttpMethod.GET) && headers.containsKey(HttpHeaders.ETAG);
      headers.putSingle(
          HttpHeaders.CACHE_CONTROL, canRevalidate ? "private, no-cache" : "no-store");
    }
  }

  /** Finds the annotation on the resource method, or else on its class; null if absent. */
  private <A extends Annotation> A annotation(Class<A> type) {
    A onMethod = resourceInfo.getResourceMethod().getAnnotation(type);
    return onMethod != null ? onMethod : resourceInfo.getResourceClass().getAnnotation(type);
  }
}
