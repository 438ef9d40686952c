package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.CallContext;
import org.justonce.platform.RequestContext;
import org.justonce.platform.TraceContext;
import org.justonce.security.ApiKeyText;

/**
 * What passes between one caller and its service, and what does not.
 *
 * <p>Source: RFC 9110, section 7.6.1 (fields that belong to one connection).
 */
final class Forwarding {

  static final String CLIENT = "Justonce-Client";

  private static final String CONSOLE_COOKIE = "justonce-console=";

  /** A server refuses to send other headers: RFC 9110, sections 5.1 and 5.5. */
  private static final Pattern NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");

  private static final Pattern VALUE = Pattern.compile("[\\t -~\\x80-\\xFF]*");

  private static final Set<String> OF_ONE_CONNECTION =
      Set.of(
          "connection",
          "keep-alive",
          "proxy-connection",
          "proxy-authenticate",
          "proxy-authorization",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "http2-settings",
          "content-length");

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

  /** The server says these itself. */
  private static final Set<String> NOT_FROM_SERVICES =
      Set.of("date", "server", "alt-svc", "x-request-id", "x-content-type-options");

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

  /** The question to the login check: the caller's headers, and what it asks for. No body. */
  ServiceRequest loginCheck(URI authUrl) {
    List<Header> headers = callersHeaders();
    headers.removeIf(one -> plain(one.name()).matches("content-.*|if-.*|range"));
    headers.add(new Header("X-Original-Method", request.getMethod()));
    headers.add(new Header("X-Original-URI", target.below(route.url().getRawPath())));
    String path = authUrl.getRawPath();
    return new ServiceRequest("GET", path.isEmpty() ? "/" : path, headers, new byte[0]);
  }

  /** The request for the service. With a key it asks for an answer that any retry can read. */
  ServiceRequest request(Caller caller, Optional<RecordId> key, byte[] body) {
    List<Header> headers = callersHeaders();
    headers.add(new Header(CLIENT, caller.name()));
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

  /** The service's answer as its caller gets it: addresses of the service lead to the gateway. */
  StoredAnswer forCaller(StoredAnswer answer) {
    List<Header> headers = new ArrayList<>();
    endToEnd(answer.headers())
        .filter(one -> NAME.matcher(one.name()).matches() && VALUE.matcher(one.value()).matches())
        .filter(one -> !NOT_FROM_SERVICES.contains(plain(one.name())))
        .filter(
            one ->
                !(plain(one.name()).equals("set-cookie") && one.value().contains(CONSOLE_COOKIE)))
        .map(
            one ->
                plain(one.name()).equals("location")
                    ? new Header(one.name(), located(one.value()))
                    : one)
        .forEach(headers::add);
    if (request.getMethod().equals("HEAD")) {
      answer.headers().stream()
          .filter(one -> plain(one.name()).equals("content-length"))
          .forEach(headers::add);
    }
    return new StoredAnswer(answer.status(), headers, answer.body());
  }

  private String located(String location) {
    for (String base : List.of(route.url().toString(), route.url().getRawPath())) {
      String rest = location.startsWith(base) ? location.substring(base.length()) : null;
      boolean isBelow = rest != null && rest.matches(base.isEmpty() ? "/(?!/).*" : "([/?#].*)?");
      if (isBelow && !location.startsWith(prefix() + "/")) {
        return prefix() + rest;
      }
    }
    return location;
  }

  private String prefix() {
    return request.getContextPath() + route.prefix();
  }

  /**
   * Sends an answer to the caller. A page of a service must not act in the name of the console,
   * whose origin it shares: it gets an origin of its own.
   */
  void write(StoredAnswer answer) throws IOException {
    response.setStatus(answer.status());
    answer.headers().forEach(header -> response.addHeader(header.name(), header.value()));
    response.addHeader("Content-Security-Policy", "sandbox");
    if (!response.containsHeader("Cache-Control")) {
      response.setHeader("Cache-Control", "no-store");
    }
    if (!request.getMethod().equals("HEAD") && answer.status() != 204 && answer.status() != 304) {
      response.setContentLength(answer.body().length);
      response.getOutputStream().write(answer.body());
    }
  }

  private static Stream<Header> endToEnd(List<Header> headers) {
    Set<String> named =
        headers.stream()
            .filter(one -> plain(one.name()).equals("connection"))
            .flatMap(one -> Stream.of(one.value().split(",")))
            .map(name -> plain(name.strip()))
            .collect(Collectors.toSet());
    return headers.stream()
        .filter(
            one ->
                !OF_ONE_CONNECTION.contains(plain(one.name()))
                    && !named.contains(plain(one.name())));
  }

  /** Many frameworks read {@code Justonce_Client} as {@code Justonce-Client}. */
  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-').replace('.', '-');
  }
}
