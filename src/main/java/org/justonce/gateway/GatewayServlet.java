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
import java.util.stream.Stream;
import org.justonce.idempotency.KeyClaim;
import org.justonce.idempotency.KeyRules;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemResponse;
import org.justonce.platform.RequestBody;

/**
 * The way through the gateway: route, caller, fail-fast switch, body, key; then {@link
 * GatewayCall}, or without a key {@link ResponseStreamer}.
 */
@WebServlet("/gateway/*")
public class GatewayServlet extends HttpServlet {

  private static final long serialVersionUID = 1L;
  private static final String METHODS = "GET, HEAD, OPTIONS, POST, PUT, PATCH, DELETE";

  @Inject private transient Gateway gateway;
  @Inject private transient Callers callers;
  @Inject private transient KeyRules rules;
  @Inject private transient KeyHeader keyHeader;
  @Inject private transient RequestBody requestBody;

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Optional<Service> service = Optional.empty();
    HttpServletResponse forProblem = response;
    try {
      String path = request.getRequestURI().substring(request.getContextPath().length());
      Optional<Target> target = Target.of(path, request.getQueryString());
      service = target.map(Target::route).flatMap(gateway::service);
      if (service.isEmpty()) {
        throw new ProblemException(CommonProblem.NOT_FOUND, "The gateway has no such route.");
      }
      Forwarding forwarding =
          new Forwarding(service.get().route(), target.get(), keyHeader.names(), request, response);
      CrossOrigin crossOrigin = new CrossOrigin(request, keyHeader.names());
      CallerResponse toCaller =
          new CallerResponse(service.get().route(), crossOrigin, request, response);
      forProblem = toCaller.forProblem();
      refuseEchoAndTunnel(request, response);
      if (forwarding.remainingForwards().filter(left -> left == 0).isPresent()) {
        toCaller.write(
            new StoredAnswer(204, List.of(new StoredAnswer.Header("Allow", METHODS)), new byte[0]));
      } else if (crossOrigin.isPreflight()) {
        toCaller.write(
            crossOrigin.ofPreflight(
                toCaller.translate(preflight(service.get(), forwarding)), service.get().route()));
      } else {
        serve(service.get(), forwarding, request, toCaller).ifPresent(toCaller::write);
      }
    } catch (ProblemException e) {
      Problem problem = e.problem();
      service.ifPresent(its -> its.figures().count(problem.type()));
      if (response.isCommitted()) {
        CutOff.connectionOf(request);
        return;
      }
      ProblemResponse.write(
          keyHeader.isPresent(request)
              ? problem.withKeyAction(problem.type().keyAction())
              : problem,
          request,
          forProblem);
    }
  }

  private static StoredAnswer preflight(Service service, Forwarding forwarding) {
    Service.Place place = service.admit();
    try (place;
        ServiceResponse verdict = service.send(forwarding.preflight())) {
      service.figures().count(RouteFigures.Outcome.UNKEYED);
      return verdict.head();
    } catch (NoAnswerException e) {
      throw e.asProblem(true);
    }
  }

  /** Empty if the response has been sent. */
  private Optional<StoredAnswer> serve(
      Service service, Forwarding forwarding, HttpServletRequest request, CallerResponse response)
      throws IOException {
    Optional<Caller> caller = callers.admit(service, forwarding, request, response);
    if (caller.isEmpty()) {
      service.figures().count(RouteFigures.Outcome.REFUSED);
      return Optional.empty();
    }
    boolean isSafe = KeyHeader.isSafe(request.getMethod());
    if (!isSafe) {
      gateway.requireOpen();
    }
    try (Upload body =
        Upload.of(
            request,
            requestBody.maxBytes(),
            service.route().maxRequestBytes(),
            gateway.streams())) {
      Optional<KeyClaim> claim =
          isSafe ? Optional.empty() : claimOf(service.route(), caller.get(), request, body);
      ServiceRequest forService = forwarding.request(caller.get(), claim.map(KeyClaim::id), body);
      try (Service.Place place = service.admit()) {
        ResponseStreamer streamer =
            new ResponseStreamer(service, place, response, request.getMethod());
        return claim.isPresent()
            ? new GatewayCall(rules, gateway.keys(), streamer, request)
                .respond(claim.get(), forService)
            : streamer.forward(forService);
      }
    }
  }

  /** On an open path all callers share their keys, so their credentials count. */
  private Optional<KeyClaim> claimOf(
      Route route, Caller caller, HttpServletRequest request, Upload body) throws IOException {
    boolean isOpen = caller.name() == null;
    List<byte[]> contents = new ArrayList<>();
    if (keyHeader.isPresent(request)) {
      Map<String, List<String>> headers = new HashMap<>();
      Stream.concat(
              route.fingerprintHeaders().stream(), isOpen ? credentials(request) : Stream.empty())
          .forEach(
              name ->
                  headers.put(
                      name.toLowerCase(Locale.ROOT), Collections.list(request.getHeaders(name))));
      byte[] content = ContentDigest.of(request.getContentType(), body);
      if (!headers.isEmpty()) {
        contents.add(ContentDigest.with(content, headers));
      }
      // also for keys from before the route named any
      contents.add(content);
    } else if (isOpen) {
      return Optional.empty();
    }
    return rules.claimOf(request, caller.scope(), contents, body.bytes(), route.keyRequired());
  }

  private Stream<String> credentials(HttpServletRequest request) {
    return Stream.concat(
        Stream.of("Authorization"),
        Collections.list(request.getHeaderNames()).stream()
            .filter(
                name ->
                    name.matches("(?i).*(auth|cookie|key|secret|session|token|user$).*")
                        && !name.startsWith(":"))
            .filter(name -> keyHeader.names().stream().noneMatch(name::equalsIgnoreCase)));
  }

  /** The answer to TRACE would show the route's secret. */
  private static void refuseEchoAndTunnel(
      HttpServletRequest request, HttpServletResponse response) {
    if (request.getMethod().matches("(?i)TRACE|TRACK|CONNECT")) {
      response.setHeader("Allow", METHODS);
      throw new ProblemException(
          CommonProblem.METHOD_NOT_ALLOWED, "The gateway does not forward this method.");
    }
  }
}
