package org.justonce.gateway;

import static org.justonce.gateway.HeaderFields.CONSOLE_COOKIE;
import static org.justonce.gateway.HeaderFields.normalizeName;
import static org.justonce.gateway.HeaderFields.withoutHopByHop;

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
import org.justonce.http.RequestContext;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.replay.StoredResponse.Header;
import org.justonce.log.CallContext;
import org.justonce.log.TraceContext;
import org.justonce.security.ApiKeyText;

/** Builds the gateway's upstream requests from a caller's request, with filtered headers. */
record ServiceRequestFactory(
    Route route,
    RequestTarget target,
    List<String> idempotencyKeyHeaders,
    HttpServletRequest request,
    HttpServletResponse response) {

  static final String CLIENT_HEADER = "Justonce-Client";

  /** Dropped from a caller's request, because the gateway sets them or a service may trust them. */
  private static final Set<String> RESERVED_HEADERS =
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

  private static final List<String> RESERVED_HEADER_PREFIXES =
      List.of("justonce-", "x-forwarded-", "x-original-", "$ws", ":");

  /** The undecoded path after the route's prefix. */
  String path() {
    return target.path();
  }

  /** The {@code Max-Forwards} of an OPTIONS request. Source: RFC 9110, section 7.6.2. */
  Optional<Long> remainingForwards() {
    return Optional.ofNullable(request.getHeader("Max-Forwards"))
        .filter(text -> request.getMethod().equals("OPTIONS") && text.matches("[0-9]{1,18}"))
        .map(Long::valueOf);
  }

  /** Builds a CORS preflight. It is unauthenticated, so only the necessary headers are kept. */
  ServiceRequest preflight() {
    List<Header> headers = forwardedHeaders();
    headers.removeIf(
        header ->
            !normalizeName(header.name())
                .matches(
                    "origin|access-control-request-.*|user-agent|via|x-forwarded-.*|x-request-id|justonce-secret"));
    return new ServiceRequest(
        "OPTIONS", target.resolveAgainst(route.url().getRawPath()), headers, Upload.EMPTY);
  }

  /** Builds the request that authenticates the caller: its headers, method and URI, but no body. */
  ServiceRequest loginCheck(URI authUrl) {
    List<Header> headers = forwardedHeaders();
    headers.removeIf(header -> normalizeName(header.name()).matches("content-.*|if-.*|range"));
    headers.add(new Header("X-Original-Method", request.getMethod()));
    headers.add(new Header("X-Original-URI", target.resolveAgainst(route.url().getRawPath())));
    String path = authUrl.getRawPath();
    return new ServiceRequest("GET", path.isEmpty() ? "/" : path, headers, Upload.EMPTY);
  }

  /** Builds the request to forward. A response to be stored for retries must not be compressed. */
  ServiceRequest request(Caller caller, Optional<RecordId> key, Upload body) {
    List<Header> headers = forwardedHeaders();
    remainingForwards()
        .ifPresent(
            remaining -> {
              headers.removeIf(header -> normalizeName(header.name()).equals("max-forwards"));
              headers.add(new Header("Max-Forwards", String.valueOf(remaining - 1)));
            });
    if (caller.name() != null) {
      headers.add(new Header(CLIENT_HEADER, caller.name()));
    }
    if (caller.tenant() != null) {
      headers.add(new Header("Justonce-Tenant", caller.tenant()));
    }
    key.ifPresent(
        id -> {
          headers.removeIf(header -> normalizeName(header.name()).equals("accept-encoding"));
          headers.add(new Header("Accept-Encoding", "identity"));
          headers.add(new Header("Idempotency-Key", DownstreamKey.of(id)));
          headers.add(new Header("Justonce-Original-Key", id.key()));
        });
    return new ServiceRequest(
        request.getMethod(), target.resolveAgainst(route.url().getRawPath()), headers, body);
  }

  private List<Header> forwardedHeaders() {
    List<Header> callerHeaders = new ArrayList<>();
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (String name : Collections.list(request.getHeaderNames())) {
      if (names.add(name)) {
        Collections.list(request.getHeaders(name))
            .forEach(value -> callerHeaders.add(new Header(name, value)));
      }
    }
    List<Header> headers = new ArrayList<>();
    withoutHopByHop(callerHeaders)
        .filter(this::isForwardable)
        .flatMap(ServiceRequestFactory::withoutConsoleCookie)
        .forEach(headers::add);
    headers.add(new Header("Via", request.getProtocol().replaceFirst("^HTTP/", "") + " justonce"));
    headers.add(new Header("X-Forwarded-For", request.getRemoteAddr()));
    headers.add(new Header("X-Forwarded-Proto", request.getScheme()));
    Optional.ofNullable(request.getHeader("Host"))
        .ifPresent(host -> headers.add(new Header("X-Forwarded-Host", host)));
    headers.add(new Header("X-Forwarded-Prefix", request.getContextPath() + route.prefix()));
    headers.add(
        new Header(RequestContext.REQUEST_ID, response.getHeader(RequestContext.REQUEST_ID)));
    CallContext.current().trace().passTo((name, value) -> headers.add(new Header(name, value)));
    route.secret().ifPresent(secret -> headers.add(new Header("Justonce-Secret", secret)));
    return headers;
  }

  private boolean isForwardable(Header header) {
    String name = normalizeName(header.name());
    boolean containsApiKey = ApiKeyText.standsIn(header.value());
    if (containsApiKey) {
      return false;
    }
    if (name.equals("authorization")) {
      return route.authUrl().isPresent();
    }
    return !RESERVED_HEADERS.contains(name)
        && RESERVED_HEADER_PREFIXES.stream().noneMatch(name::startsWith)
        && !name.equals(normalizeName(route.authHeader()))
        && idempotencyKeyHeaders.stream().noneMatch(header.name()::equalsIgnoreCase);
  }

  private static Stream<Header> withoutConsoleCookie(Header header) {
    if (!normalizeName(header.name()).equals("cookie")) {
      return Stream.of(header);
    }
    String otherCookies =
        Stream.of(header.value().split(";"))
            .map(String::strip)
            .filter(cookie -> !cookie.contains(CONSOLE_COOKIE))
            .collect(Collectors.joining("; "));
    return otherCookies.isEmpty()
        ? Stream.empty()
        : Stream.of(new Header(header.name(), otherCookies));
  }
}
