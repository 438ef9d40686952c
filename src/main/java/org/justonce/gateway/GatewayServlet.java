package org.justonce.gateway;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.justonce.idempotency.KeyClaim;
import org.justonce.idempotency.KeyRules;
import org.justonce.idempotency.Patience;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemResponse;
import org.justonce.platform.RequestBody;

/**
 * The way through the gateway: route, caller, fail-fast switch, body, key; then {@link
 * GatewayCall}. Requests and answers are held whole, so one that is too large is refused, not cut.
 */
@WebServlet("/gateway/*")
public class GatewayServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;
  private static final Log LOG = Log.of(GatewayServlet.class);

  @Inject private transient Gateway gateway;
  @Inject private transient Callers callers;
  @Inject private transient KeyRules rules;
  @Inject private transient KeyHeader keyHeader;
  @Inject private transient RequestBody requestBody;

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Optional<Service> service = Optional.empty();
    try {
      String path = request.getRequestURI().substring(request.getContextPath().length());
      Optional<Target> target = Target.of(path, request.getQueryString());
      service = target.map(Target::route).flatMap(gateway::service);
      if (service.isEmpty()) {
        throw new ProblemException(CommonProblem.NOT_FOUND, "The gateway has no such route.");
      }
      Forwarding forwarding =
          new Forwarding(service.get().route(), target.get(), keyHeader.names(), request, response);
      serve(service.get(), forwarding, request, response);
    } catch (ProblemException e) {
      Problem problem = e.problem();
      service.ifPresent(its -> its.figures().count(problem.type()));
      tellOfWaiting(request, response);
      ProblemResponse.write(
          keyHeader.isPresent(request)
              ? problem.withKeyAction(problem.type().keyAction())
              : problem,
          request,
          response);
    }
  }

  private void serve(
      Service service,
      Forwarding forwarding,
      HttpServletRequest request,
      HttpServletResponse response)
      throws IOException {
    refuseEchoAndTunnel(request, response);
    Optional<Caller> caller = callers.admit(service, forwarding, request, response);
    if (caller.isEmpty()) {
      service.figures().count(RouteFigures.Outcome.REFUSED);
      return;
    }
    boolean isSafe = KeyHeader.isSafe(request.getMethod());
    if (!isSafe) {
      gateway.requireOpen();
    }
    byte[] body = requestBody.asSent(request);
    Optional<KeyClaim> claim =
        isSafe
            ? Optional.empty()
            : rules.claimOf(request, caller.get().scope(), body, service.route().keyRequired());
    ServiceRequest forService = forwarding.request(caller.get(), claim.map(KeyClaim::id), body);
    GatewayCall call = new GatewayCall(rules, gateway.keys(), service, forwarding, request);
    StoredAnswer answer =
        service.admit(
            () ->
                claim.isPresent()
                    ? call.withKey(claim.get(), forService)
                    : call.withoutKey(forService));
    tellOfWaiting(request, response);
    try {
      forwarding.write(answer);
    } catch (IOException e) {
      LOG.trace("The caller has closed the connection", e);
    } catch (RuntimeException e) {
      // the server's own error page would call it safe to send the request again
      LOG.warn("Cannot pass on an answer of the service of " + service.route(), e);
      response.reset();
      throw new ProblemException(
          GatewayProblem.SERVICE_ANSWER_LOST,
          "The service answered with status "
              + answer.status()
              + ", but the server cannot send that answer.");
    }
  }

  /** The answer to TRACE would show the route's secret. */
  private static void refuseEchoAndTunnel(
      HttpServletRequest request, HttpServletResponse response) {
    if (request.getMethod().matches("(?i)TRACE|TRACK|CONNECT")) {
      response.setHeader("Allow", "GET, HEAD, OPTIONS, POST, PUT, PATCH, DELETE");
      throw new ProblemException(
          CommonProblem.METHOD_NOT_ALLOWED, "The gateway does not forward this method.");
    }
  }

  private static void tellOfWaiting(HttpServletRequest request, HttpServletResponse response) {
    Patience.waitedSeconds(request)
        .ifPresent(seconds -> response.addHeader("Preference-Applied", "wait=" + seconds));
  }
}
