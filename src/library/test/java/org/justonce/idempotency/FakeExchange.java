package org.justonce.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.security.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.justonce.fixture.Proxies;
import org.justonce.idempotency.admission.Patience;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.Problem;

/**
 * One HTTP request and its response, behind the interfaces through which a server shows them to
 * filters. It is set up before it is sent, and is sent once.
 */
final class FakeExchange {

  /** What the client receives. */
  record Received(int status, Map<String, List<String>> headers, String body) {}

  /** The annotated methods that a request can be routed to. They are never called. */
  interface Routes {
    @Idempotent
    void inTransaction();

    @Idempotent(hold = Idempotent.Hold.LEASED, lease = "PT1H")
    void leased();
  }

  private final Map<String, Object> attributes = new ConcurrentHashMap<>();
  private final Map<String, String> requestHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final ByteArrayOutputStream wire = new ByteArrayOutputStream();
  private final String method;
  private final URI url;
  private final byte[] body;
  private String route = "inTransaction";
  private Principal caller = () -> "ann";
  private Response abortedWith;
  private int status;
  private MultivaluedMap<String, Object> responseHeaders;
  private Object entity;
  private OutputStream entityStream = wire;

  /** Creates a request of the caller "ann", who has no tenant. */
  FakeExchange(String key, String method, String target, String body) {
    this.method = method;
    this.url = URI.create("http://justonce.example" + target);
    this.body = body.getBytes(UTF_8);
    requestHeaders.put("Idempotency-Key", key);
  }

  FakeExchange from(String callerName) {
    caller = () -> callerName;
    return this;
  }

  /** Removes the principal, as in a host that checks credentials itself. */
  FakeExchange anonymous() {
    caller = null;
    CallerTenant.setIfUnknown(servletRequest(), null);
    return this;
  }

  FakeExchange header(String name, String value) {
    requestHeaders.put(name, value);
    return this;
  }

  FakeExchange ofTenant(String tenant) {
    CallerTenant.set(servletRequest(), tenant);
    return this;
  }

  FakeExchange leased() {
    route = "leased";
    return this;
  }

  FakeExchange preferringToWait() {
    requestHeaders.put("Prefer", "wait=600");
    return this;
  }

  boolean hasBegunToWait() {
    return Patience.waitedSeconds(servletRequest()).isPresent();
  }

  /** The response with which a request filter has ended the request. */
  Optional<Response> abortedWith() {
    return Optional.ofNullable(abortedWith);
  }

  void setResponse(Response response) {
    status = response.getStatus();
    responseHeaders = response.getHeaders();
    entity = response.getEntity();
  }

  Received received() {
    return new Received(status, Map.copyOf(stringHeaders()), wire.toString(UTF_8));
  }

  @SuppressWarnings("JdkObsolete") // The servlet API returns a StringBuffer.
  HttpServletRequest servletRequest() {
    return Proxies.of(
        HttpServletRequest.class,
        (proxy, called, arguments) ->
            switch (called.getName()) {
              case "getAttribute" -> attributes.get((String) arguments[0]);
              case "setAttribute" -> attributes.put((String) arguments[0], arguments[1]);
              case "getHeaders" ->
                  Collections.enumeration(
                      Stream.ofNullable(requestHeaders.get((String) arguments[0])).toList());
              case "getHeaderNames" -> Collections.enumeration(requestHeaders.keySet());
              case "getRequestURL" -> new StringBuffer("http://" + url.getHost() + url.getPath());
              case "getQueryString" -> url.getRawQuery();
              case "getContextPath" -> "";
              case "getContentType" -> "application/json";
              case "getUserPrincipal" -> caller;
              default -> throw unsupported(called);
            });
  }

  ResourceInfo resourceInfo() {
    return Proxies.of(
        ResourceInfo.class,
        (proxy, called, arguments) ->
            called.getName().equals("getResourceClass")
                ? Routes.class
                : Routes.class.getMethod(route));
  }

  ContainerRequestContext requestContext() {
    return Proxies.of(
        ContainerRequestContext.class,
        (proxy, called, arguments) -> {
          switch (called.getName()) {
            case "abortWith" -> abortedWith = (Response) arguments[0];
            case "setProperty" -> attributes.put((String) arguments[0], arguments[1]);
            case "setEntityStream" -> {}
            default -> {
              return requestProperty(called, arguments);
            }
          }
          return null;
        });
  }

  private Object requestProperty(Method called, Object[] arguments) {
    return switch (called.getName()) {
      case "getProperty" -> attributes.get((String) arguments[0]);
      case "getMethod" -> method;
      case "getHeaderString" -> requestHeaders.get((String) arguments[0]);
      case "getLength" -> body.length;
      case "getEntityStream" -> new ByteArrayInputStream(body);
      default -> throw unsupported(called);
    };
  }

  ContainerResponseContext responseContext() {
    return Proxies.of(
        ContainerResponseContext.class,
        (proxy, called, arguments) -> callOnResponse(called, arguments));
  }

  WriterInterceptorContext writerContext() {
    return Proxies.of(
        WriterInterceptorContext.class,
        (proxy, called, arguments) -> callOnResponse(called, arguments));
  }

  private Object callOnResponse(Method called, Object[] arguments) throws IOException {
    switch (called.getName()) {
      case "setStatus" -> status = (int) arguments[0];
      case "setEntity" -> entity = arguments[0];
      case "setOutputStream" -> entityStream = (OutputStream) arguments[0];
      case "proceed" ->
          entityStream.write(
              entity instanceof Problem problem ? problem.toBytes("") : (byte[]) entity);
      default -> {
        return responseProperty(called, arguments);
      }
    }
    return null;
  }

  private Object responseProperty(Method called, Object[] arguments) {
    return switch (called.getName()) {
      case "getStatus" -> status;
      case "getHeaders" -> responseHeaders;
      case "getStringHeaders" -> stringHeaders();
      case "getHeaderString" -> stringHeaders().getFirst((String) arguments[0]);
      case "hasEntity" -> entity != null;
      case "getEntity" -> entity;
      case "getMediaType" -> null;
      case "getOutputStream" -> entityStream;
      default -> throw unsupported(called);
    };
  }

  private MultivaluedMap<String, String> stringHeaders() {
    MultivaluedMap<String, String> headers = new MultivaluedHashMap<>();
    responseHeaders.forEach(
        (name, values) -> values.forEach(value -> headers.add(name, value.toString())));
    return headers;
  }

  private static UnsupportedOperationException unsupported(Method called) {
    return new UnsupportedOperationException(called.getName());
  }
}
