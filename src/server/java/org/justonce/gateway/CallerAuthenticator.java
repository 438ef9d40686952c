package org.justonce.gateway;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.ApiLogin;
import org.justonce.security.Roles;

/**
 * Authenticates the gateway's callers, by API key or by a "login check": a request to the upstream
 * service's auth URL. Nothing is cached: a retry may carry a newer token, and a revoked caller must
 * not get a stored response.
 */
@NodeSingleton
class CallerAuthenticator {

  private static final Log LOG = Log.of(CallerAuthenticator.class);

  /** A login check's response with one of these statuses is passed on to the caller. */
  private static final Set<Integer> REJECTION_STATUSES = Set.of(401, 403, 429);

  @Inject private ApiLogin apiKeyLogin;

  /** The routes whose login check is failing, so that each outage is logged once. */
  private final Set<String> failingRoutes = ConcurrentHashMap.newKeySet();

  /**
   * Returns the caller, or empty if a rejection has already been written to the response.
   *
   * @throws ProblemException 403 {@code forbidden}; 502 {@code login-check-failed}; 503 {@code
   *     overloaded}
   */
  Optional<Caller> authenticate(
      UpstreamService service,
      ServiceRequestFactory requests,
      HttpServletRequest request,
      CallerResponse response)
      throws IOException {
    Route route = service.route();
    if (route.isOpenPath(request.getMethod(), requests.path())) {
      return Optional.of(new Caller(null, null, CallerTenant.scopeOf(route.name() + "/")));
    }
    if (route.authUrl().isEmpty()) {
      return apiKeyLogin
          .authenticate(request, response.errorResponse())
          .map(CallerAuthenticator::fromApiKey);
    }
    StoredResponse checkResponse =
        callLoginCheck(service, requests, Caller.anonymousShare(request));
    if (REJECTION_STATUSES.contains(checkResponse.status())) {
      response.writeRejection(checkResponse);
      return Optional.empty();
    }
    String name = callerName(checkResponse, route);
    failingRoutes.remove(route.name());
    return Optional.of(new Caller(name, null, CallerTenant.scopeOf(route.name() + "/" + name)));
  }

  private static Caller fromApiKey(ApiClient client) {
    if (!client.roles().contains(Roles.GATEWAY)) {
      throw new ProblemException(CommonProblem.FORBIDDEN, "The API key lacks the role gateway.");
    }
    return new Caller(
        RequestTarget.encodeForHeader(client.name()),
        client.tenant() == null ? null : RequestTarget.encodeForHeader(client.tenant()),
        client.keyScope());
  }

  private StoredResponse callLoginCheck(
      UpstreamService service, ServiceRequestFactory requests, String share) {
    URI authUrl = service.route().authUrl().orElseThrow();
    UpstreamService.Permit permit = service.acquirePermit(share);
    try (permit) {
      return service.sendLoginCheck(authUrl, requests.loginCheck(authUrl));
    } catch (NoResponseException e) {
      LOG.trace("The login check of " + service.route() + " gave no answer", e);
      throw reportFailure(
          service.route(),
          e.kind() == NoResponseException.Kind.UNREACHABLE
              ? "cannot be reached"
              : "gave no answer");
    }
  }

  /** Requires a name, because nameless callers would share idempotency keys and responses. */
  private String callerName(StoredResponse checkResponse, Route route) {
    if (checkResponse.status() / 100 != 2) {
      throw reportFailure(route, "answered with status " + checkResponse.status());
    }
    List<String> names =
        checkResponse.headers().stream()
            .filter(header -> header.name().equalsIgnoreCase(route.authHeader()))
            .map(header -> header.value().strip())
            .toList();
    if (names.size() != 1
        || names.get(0).isEmpty()
        || names.get(0).chars().anyMatch(c -> c < ' ')) {
      throw reportFailure(route, "did not name the caller in one header " + route.authHeader());
    }
    return names.get(0);
  }

  private ProblemException reportFailure(Route route, String reason) {
    if (failingRoutes.add(route.name())) {
      LOG.warn("The login check of " + route + " " + reason);
    }
    return new ProblemException(
        GatewayProblem.LOGIN_CHECK_FAILED, "The login check " + reason + ".");
  }
}
