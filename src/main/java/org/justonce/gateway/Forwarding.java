package org.justonce.gateway;

import static org.justonce.gateway.HeaderFields.CONSOLE_COOKIE;
import static org.justonce.gateway.HeaderFields.endToEnd;
import static org.justonce.gateway.HeaderFields.plain;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.CallContext;
import org.justonce.platform.RequestContext;
import org.justonce.platform.TraceContext;
import org.justonce.security.ApiKeyText;

/** What a service gets of one request, and what it does not. */
final class Forwarding {

  static final String CLIENT = "Justonce-Client";

  /** The gateway says these itself, or a service might believe them of a caller. */
  private static final Set<String> NOT_FROM_CALLERS =
      Set.of(
          "host",
          "expect",
          "forwarded",
          "x-real-ip",
          "x-rewrite-url",
          "proxy",
          "x-request-id",
          "idempotency-key",
          TraceContext.PARENT,
          TraceContext.STATE);

  private static final List<String> PREFIXES_NOT_FROM_CALLERS =
      List.of("justonce-", "x-forwarded-", "x-original-", "$ws", ":");

  private final Route route;
  private final Target target;
  private final List<String> keyHeaders;
  private final HttpServletRequest request;
  private final HttpServletResponse response;

  Forwarding(
      Route route,
      Target target,
      List<String> keyHeaders,
      HttpServletRequest request,
      HttpServletResponse response) {
    this.route = route;
    this.target = target;
    this.keyHeaders = keyHeaders;
    this.request = request;
    this.response = response;
  }

  /** Below the route, as it was sent. */
  String path() {
    return target.path();
  }

  /** Source: RFC 9110, section 7.6.2. */
  Optional<Long> remainingForwards() {
    return Optional.ofNullable(request.getHeader("Max-Forwards"))
        .filter(text -> request.getMethod().equals("OPTIONS") && text.matches("[0-9]{1,18}"))
        .map(Long::valueOf);
  }

  /** Anybody may send one, so it has nothing but what a browser asks, and what the gateway says. */
  ServiceRequest preflight() {
    List<Header> headers = callersHeaders();
    headers.removeIf(
        one ->
            !plain(one.name())
                .matches(
                    "origin|access-control-request-.*|user-agent|via|x-forwarded-.*|x-request-id|justonce-secret"));
    return new ServiceRequest(
        "OPTIONS", target.below(route.url().getRawPath()), headers, Upload.NONE);
  }

  /** The question to the login check: the caller's headers, and what it asks for. No body. */
  ServiceRequest loginCheck(URI authUrl) {
    List<Header> headers = callersHeaders();
    headers.removeIf(one -> plain(one.name()).matches("content-.*|if-.*|range"));
    headers.add(new Header("X-Original-Method", request.getMethod()));
    headers.add(new Header("X-Original-URI", target.below(route.url().getRawPath())));
    String path = authUrl.getRawPath();
    return new ServiceRequest("GET", path.isEmpty() ? "/" : path, headers, Upload.NONE);
  }

  /** The request for the service. With a key it asks for an answer that any retry can read. */
  ServiceRequest request(Caller caller, Optional<RecordId> key, Upload body) {
    List<Header> headers = callersHeaders();
    remainingForwards()
        .ifPresent(
            left -> {
              headers.removeIf(one -> plain(one.name()).equals("max-forwards"));
              headers.add(new Header("Max-Forwards", String.valueOf(left - 1)));
            });
    if (caller.name() != null) {
      headers.add(new Header(CLIENT, caller.name()));
    }
    if (caller.tenant() != null) {
      headers.add(new Header("Justonce-Tenant", caller.tenant()));
    }
    key.ifPresent(
        id -> {
          headers.removeIf(one -> plain(one.name()).equals("accept-encoding"));
          headers.add(new Header("Accept-Encoding", "identity"));
          headers.add(new Header("Idempotency-Key", DownstreamKey.of(id)));
          headers.add(new Header("Justonce-Original-Key", id.key()));
        });
    return new ServiceRequest(
        request.getMethod(), target.below(route.url().getRawPath()), headers, body);
  }

  private List<Header> callersHeaders() {
    List<Header> sent = new ArrayList<>();
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (String name : Collections.list(request.getHeaderNames())) {
      if (names.add(name)) {
        Collections.list(request.getHeaders(name))
            .forEach(value -> sent.add(new Header(name, value)));
      }
    }
    List<Header> headers = new ArrayList<>();
    endToEnd(sent)
        .filter(this::isTheCallersToSay)
        .flatMap(Forwarding::withoutConsole)
        .forEach(headers::add);
    headers.add(new Header("Via", request.getProtocol().replaceFirst("^HTTP/", "") + " justonce"));
    headers.add(new Header("X-Forwarded-For", request.getRemoteAddr()));
    headers.add(new Header("X-Forwarded-Proto", request.getScheme()));
    Optional.ofNullable(request.getHeader("Host"))
        .ifPresent(host -> headers.add(new Header("X-Forwarded-Host", host)));
    headers.add(new Header("X-Forwarded-Prefix", prefix()));
    headers.add(
        new Header(RequestContext.REQUEST_ID, response.getHeader(RequestContext.REQUEST_ID)));
    CallContext.current().trace().passTo((name, value) -> headers.add(new Header(name, value)));
    route.secret().ifPresent(secret -> headers.add(new Header("Justonce-Secret", secret)));
    return headers;
  }

  private boolean isTheCallersToSay(Header header) {
    String name = plain(header.name());
    if (ApiKeyText.standsIn(header.value())) {
      return false;
    }
    if (name.equals("authorization")) {
      return route.authUrl().isPresent();
    }
    return !NOT_FROM_CALLERS.contains(name)
        && PREFIXES_NOT_FROM_CALLERS.stream().noneMatch(name::startsWith)
        && !name.equals(plain(route.authHeader()))
        && keyHeaders.stream().noneMatch(header.name()::equalsIgnoreCase);
  }

  private static Stream<Header> withoutConsole(Header header) {
    if (!plain(header.name()).equals("cookie")) {
      return Stream.of(header);
    }
    String others =
        Stream.of(header.value().split(";"))
            .map(String::strip)
            .filter(cookie -> !cookie.contains(CONSOLE_COOKIE))
            .collect(Collectors.joining("; "));
    return others.isEmpty() ? Stream.empty() : Stream.of(new Header(header.name(), others));
  }

  private String prefix() {
    return request.getContextPath() + route.prefix();
  }
}
