package org.justonce.gateway;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.admission.KeyRules;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.node.http.ProblemResponse;
import org.justonce.node.transfer.ConnectionAborter;
import org.justonce.node.transfer.Transfer;
import org.justonce.outbound.OutboundSwitch;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * The gateway's entry point. It finds the route, authenticates the caller and reads the body. A
 * request with an idempotency key then goes to {@link GatewayCall}; any other is just forwarded.
 */
@WebServlet("/gateway/*")
public class GatewayServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;
  private static final String METHODS = "GET, HEAD, OPTIONS, POST, PUT, PATCH, DELETE";

  @Inject private transient Gateway gateway;
  @Inject private transient CallerAuthenticator authenticator;
  @Inject private transient KeyRules keyRules;
  @Inject private transient KeyHeader keyHeader;
  @Inject private transient RequestBody requestBody;
  @Inject private transient OutboundSwitch outbound;

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Optional<UpstreamService> service = Optional.empty();
    HttpServletResponse problemResponse = response;
    try {
      String path = request.getRequestURI().substring(request.getContextPath().length());
      Optional<RequestTarget> target = RequestTarget.parse(path, request.getQueryString());
      service = target.map(RequestTarget::route).flatMap(gateway::service);
      if (service.isEmpty()) {
        throw new ProblemException(CommonProblem.NOT_FOUND, "The gateway has no such route.");
      }
      ServiceRequestFactory requests =
          new ServiceRequestFactory(
              service.get().route(), target.get(), keyHeader.names(), request, response);
      CrossOrigin crossOrigin = new CrossOrigin(request, keyHeader.names());
      CallerResponse callerResponse =
          new CallerResponse(service.get().route(), crossOrigin, request, response);
      problemResponse = callerResponse.errorResponse();
      rejectTraceAndConnect(request, response);
      outbound.requireOn(GatewayProblem.SERVICE_UNREACHABLE);
      if (requests.remainingForwards().filter(remaining -> remaining == 0).isPresent()) {
        callerResponse.write(
            new StoredResponse(
                204, List.of(new StoredResponse.Header("Allow", METHODS)), new byte[0]));
      } else if (crossOrigin.isPreflight()) {
        callerResponse.write(
            crossOrigin.preflightResponse(
                callerResponse.rewriteHeaders(preflight(service.get(), requests, request)),
                service.get().route()));
      } else {
        serve(service.get(), requests, request, callerResponse).ifPresent(callerResponse::write);
      }
    } catch (ProblemException e) {
      Problem problem = e.problem();
      service.ifPresent(routeService -> routeService.metrics().count(problem.type()));
      if (response.isCommitted()) {
        ConnectionAborter.abort(request);
        return;
      }
      ProblemResponse.write(
          keyHeader.isPresent(request)
              ? problem.withKeyAction(problem.type().keyAction())
              : problem,
          request,
          problemResponse);
    }
  }

  private static StoredResponse preflight(
      UpstreamService service, ServiceRequestFactory requests, HttpServletRequest request) {
    UpstreamService.Permit permit = service.acquirePermit(Caller.anonymousShare(request));
    try (permit;
        ServiceResponse response = service.send(requests.preflight())) {
      service.metrics().count(RouteMetrics.Outcome.UNKEYED);
      return response.head();
    } catch (NoResponseException e) {
      throw e.asProblem(true);
    }
  }

  /** Returns the response to write, or empty if it has already been sent. */
  private Optional<StoredResponse> serve(
      UpstreamService service,
      ServiceRequestFactory requests,
      HttpServletRequest request,
      CallerResponse response)
      throws IOException {
    Optional<Caller> caller = authenticator.authenticate(service, requests, request, response);
    if (caller.isEmpty()) {
      service.metrics().count(RouteMetrics.Outcome.REFUSED);
      return Optional.empty();
    }
    boolean isReadOnly = KeyHeader.isSafe(request.getMethod());
    if (!isReadOnly) {
      gateway.requireAcceptingWrites();
    }
    String share = caller.get().share(request);
    if (caller.get().name() != null) {
      // A service's own logins may be countless, so together they count as one tenant.
      Transfer.of(request)
          .setTenant(service.route().authUrl().isPresent() ? service.route().toString() : share);
    }
    try (Upload body =
            Upload.receive(
                request,
                requestBody.maxBytes(),
                service.route().maxRequestBytes(),
                () -> gateway.streamPermits().tryAcquire(share));
        // The permit also covers the hashing of the body, which can wait for memory.
        UpstreamService.Permit permit = service.acquirePermit(share)) {
      Transfer.of(request).whenSlow(permit::releaseRoute);
      Optional<KeyClaim> claim =
          isReadOnly ? Optional.empty() : claimOf(service.route(), caller.get(), request, body);
      ServiceRequest serviceRequest = requests.request(caller.get(), claim.map(KeyClaim::id), body);
      ResponseStreamer streamer =
          new ResponseStreamer(service, permit, response, request.getMethod());
      return claim.isPresent()
          ? new GatewayCall(keyRules, gateway.heldKeys(), streamer, request)
              .respond(claim.get(), serviceRequest)
          : streamer.forward(serviceRequest);
    }
  }

  /**
   * Builds the claim on the request's idempotency key; empty without a key. Anonymous callers share
   * one key namespace, so their credentials are hashed with the request.
   */
  private Optional<KeyClaim> claimOf(
      Route route, Caller caller, HttpServletRequest request, Upload body) throws IOException {
    boolean isAnonymous = caller.name() == null;
    List<byte[]> digests = new ArrayList<>();
    if (keyHeader.isPresent(request)) {
      Map<String, List<String>> headers = new HashMap<>();
      for (String name : route.fingerprintHeaders()) {
        headers.put(name.toLowerCase(Locale.ROOT), Collections.list(request.getHeaders(name)));
      }
      if (isAnonymous) {
        headers.putAll(keyRules.credentials(request));
      }
      byte[] bodyDigest = ContentDigest.of(request.getContentType(), body);
      if (!headers.isEmpty()) {
        digests.add(ContentDigest.withHeaders(bodyDigest, headers));
      }
      // The body digest alone also matches keys stored before the route hashed any headers.
      digests.add(bodyDigest);
    } else if (isAnonymous) {
      return Optional.empty();
    }
    return keyRules.claimOf(
        request, caller.scope(), digests, isAnonymous, body.bytes(), route.keyRequired());
  }

  /** A response to TRACE would echo the route's secret. */
  private static void rejectTraceAndConnect(
      HttpServletRequest request, HttpServletResponse response) {
    if (request.getMethod().matches("(?i)TRACE|TRACK|CONNECT")) {
      response.setHeader("Allow", METHODS);
      throw new ProblemException(
          CommonProblem.METHOD_NOT_ALLOWED, "The gateway does not forward this method.");
    }
  }
}
