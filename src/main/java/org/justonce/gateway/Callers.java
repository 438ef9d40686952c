package org.justonce.gateway;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.ApiLogin;
import org.justonce.security.Roles;

/**
 * Finds out who calls, anew for each request: a retry may carry a newer token, and a caller who has
 * lost its right must not get a stored answer.
 */
@NodeSingleton
class Callers {

  private static final Log LOG = Log.of(Callers.class);

  /** The caller gets these answers of a login check as they are. */
  private static final Set<Integer> REFUSALS = Set.of(401, 403, 429);

  @Inject private ApiLogin login;

  /** Routes whose login check has failed since it last worked. */
  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  /**
   * The caller; empty when it is refused and the request is answered.
   *
   * @throws ProblemException 403 {@code forbidden}; 502 {@code login-check-failed}; 503 {@code
   *     overloaded}
   */
  Optional<Caller> admit(
      Service service, Forwarding forwarding, HttpServletRequest request, CallerResponse response)
      throws IOException {
    Route route = service.route();
    if (route.isOpen(request.getMethod(), forwarding.path())) {
      return Optional.of(new Caller(null, null, CallerTenant.scopeOf(route.name() + "/")));
    }
    if (route.authUrl().isEmpty()) {
      return login.admit(request, response.forProblem()).map(Callers::ofKey);
    }
    StoredAnswer verdict = ask(service, forwarding);
    if (REFUSALS.contains(verdict.status())) {
      response.writeRejection(verdict);
      return Optional.empty();
    }
    String name = nameIn(verdict, route);
    failing.remove(route.name());
    return Optional.of(new Caller(name, null, CallerTenant.scopeOf(route.name() + "/" + name)));
  }

  private static Caller ofKey(ApiClient client) {
    if (!client.roles().contains(Roles.GATEWAY)) {
      throw new ProblemException(CommonProblem.FORBIDDEN, "The API key lacks the role gateway.");
    }
    return new Caller(
        Target.encoded(client.name()),
        client.tenant() == null ? null : Target.encoded(client.tenant()),
        client.tenant() == null ? CallerTenant.scopeOf(client.name()) : client.tenant());
  }

  private StoredAnswer ask(Service service, Forwarding forwarding) {
    URI authUrl = service.route().authUrl().orElseThrow();
    Service.Place place = service.admit();
    try (place) {
      return service.check(authUrl, forwarding.loginCheck(authUrl));
    } catch (NoAnswerException e) {
      LOG.trace("The login check of " + service.route() + " gave no answer", e);
      throw failed(
          service.route(),
          e.kind() == NoAnswerException.Kind.UNREACHABLE ? "cannot be reached" : "gave no answer");
    }
  }

  /** Without a name all callers would share their keys, and see each other's answers. */
  private String nameIn(StoredAnswer verdict, Route route) {
    if (verdict.status() / 100 != 2) {
      throw failed(route, "answered with status " + verdict.status());
    }
    List<String> names =
        verdict.headers().stream()
            .filter(header -> header.name().equalsIgnoreCase(route.authHeader()))
            .map(header -> header.value().strip())
            .toList();
    if (names.size() != 1
        || names.get(0).isEmpty()
        || names.get(0).chars().anyMatch(c -> c < ' ')) {
      throw failed(route, "did not name the caller in one header " + route.authHeader());
    }
    return names.get(0);
  }

  private ProblemException failed(Route route, String how) {
    if (failing.add(route.name())) {
      LOG.warn("The login check of " + route + " " + how);
    }
    return new ProblemException(GatewayProblem.LOGIN_CHECK_FAILED, "The login check " + how + ".");
  }
}
