package org.justonce.idempotency.servlet;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.io.OutputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;

/**
 * What an operation has put directly into the {@code HttpServletResponse}, where Jakarta REST does
 * not see it. It becomes part of the stored response, and is sent after the commit. For a request
 * with a key, the filters call:
 *
 * <ol>
 *   <li>{@link #hold} before the operation, so that nothing leaves the server;
 *   <li>{@link #mergeInto} and {@link #addTo}, to make one response of both, which is stored;
 *   <li>after the commit, {@link #writeBodyTo} if Jakarta REST sends an entity, {@link #release} if
 *       it sends none, or {@link #discard} if another response replaces this one.
 * </ol>
 */
public final class ServletOutput {

  private static final Log LOG = Log.of(ServletOutput.class);
  private static final String ATTRIBUTE = ServletOutput.class.getName();

  private final HttpServletRequest request;
  private final HeldResponse held;
  private final Set<String> storedHeaderNames;

  /** The headers that servlet filters have set. They set them again for a replay. */
  private List<Header> earlierHeaders = List.of();

  private List<Header> ownHeaders = List.of();

  private ServletOutput(
      HttpServletRequest request, HeldResponse held, Set<String> storedHeaderNames) {
    this.request = request;
    this.held = held;
    this.storedHeaderNames = storedHeaderNames;
  }

  static void attachTo(
      HttpServletRequest request, HeldResponse held, Set<String> storedHeaderNames) {
    request.setAttribute(ATTRIBUTE, new ServletOutput(request, held, storedHeaderNames));
  }

  /** Returns empty unless {@link ServletOutputCapture} has wrapped the request's response. */
  public static Optional<ServletOutput> of(HttpServletRequest request) {
    return Optional.ofNullable((ServletOutput) request.getAttribute(ATTRIBUTE));
  }

  /** Called when the key is claimed, before the operation runs. */
  public void hold() {
    earlierHeaders = currentHeaders();
    held.hold();
  }

  private List<Header> currentHeaders() {
    return storedHeaderNames.stream()
        .flatMap(
            name ->
                (name.equalsIgnoreCase(HttpHeaders.CONTENT_TYPE)
                        ? Stream.ofNullable(held.getContentType())
                        : held.getHeaders(name).stream())
                    .map(value -> new Header(name, value)))
        .toList();
  }

  /**
   * Makes the response of Jakarta REST what the caller would get without a key. A status that the
   * operation has fixed in the servlet response wins. If the operation has finished that response,
   * as by {@code sendRedirect}, the entity and headers of Jakarta REST are dropped. But an error of
   * Jakarta REST replaces a success in the servlet response, because the work may be rolled back.
   */
  public void mergeInto(ContainerResponseContext response) {
    held.endHold();
    if (isReplacedBy(response.getStatus())) {
      held.discard();
    }
    if (held.hasFinalStatus()) {
      response.setStatus(held.getStatus());
    }
    if (held.isClosed()) {
      response.setEntity(null);
      storedHeaderNames.forEach(response.getHeaders()::remove);
      Optional.ofNullable(held.getHeader(HttpHeaders.LOCATION))
          .filter(any -> held.getStatus() == HeldResponse.SC_FOUND)
          .ifPresent(location -> held.setHeader(HttpHeaders.LOCATION, absolute(location)));
    }
    ownHeaders = new ArrayList<>(currentHeaders());
    earlierHeaders.forEach(ownHeaders::remove);
  }

  /** The status that {@link #mergeInto} gives to a response of Jakarta REST with this status. */
  public int statusWith(int restStatus) {
    return held.hasFinalStatus() && !isReplacedBy(restStatus) ? held.getStatus() : restStatus;
  }

  private boolean isReplacedBy(int restStatus) {
    return restStatus >= 400 && held.getStatus() < 400;
  }

  /** Resolves the target of a redirect as a server does. Unlike URI, URL accepts any character. */
  @SuppressWarnings("deprecation")
  private String absolute(String location) {
    String base = request.getRequestURL().toString();
    try {
      return location.startsWith("?")
          ? base + location
          : new URL(new URL(base), location).toString();
    } catch (MalformedURLException otherScheme) {
      return location;
    }
  }

  /** Returns the whole response. A header of Jakarta REST replaces one with the same name. */
  public StoredResponse addTo(StoredResponse stored) {
    if (held.hasOverflowed()) {
      return tooLargeToReplay();
    }
    List<Header> all = new ArrayList<>(stored.headers());
    ownHeaders.stream().filter(header -> !stored.hasHeader(header.name())).forEach(all::add);
    held.error()
        .map(message -> new Header(StoredResponse.ERROR_PAGE, URLEncoder.encode(message, UTF_8)))
        .ifPresent(all::add);
    byte[] start = stored.status() == HeldResponse.SC_NO_CONTENT ? new byte[0] : held.body();
    byte[] body =
        ByteBuffer.allocate(start.length + stored.body().length)
            .put(start)
            .put(stored.body())
            .array();
    return new StoredResponse(stored.status(), all, body);
  }

  private StoredResponse tooLargeToReplay() {
    Problem problem =
        Problem.of(
            CommonProblem.EFFECT_UNKNOWN,
            "The request has taken effect, but its response was too large to be stored.");
    return new StoredResponse(
        problem.status(),
        List.of(new Header(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE), StoredResponse.VERBATIM),
        problem.toBytes(request.getContextPath()));
  }

  /** Sends the operation's output after its transaction has ended. */
  public void release(int status) {
    try {
      held.release(status);
    } catch (IOException e) {
      LOG.trace("The caller has gone, and gets the response with a retry", e);
    }
  }

  /** Sends the operation's bytes before an entity, so that the server counts both in the length. */
  public void writeBodyTo(OutputStream entityStream) throws IOException {
    byte[] body = held.body();
    held.forget();
    entityStream.write(body);
  }

  /** Sends what is left of the output with a response that is not stored. */
  public void sendWith(ContainerResponseContext response) {
    mergeInto(response);
    release(response.getStatus());
  }

  /**
   * Responds if no response filter has run, and the operation is therefore rolled back. RESTEasy
   * ignores an exception that is thrown after the response was committed.
   */
  void respondIfStillHeld() throws IOException {
    if (!held.isHolding() || held.hasOverflowed()) {
      return;
    }
    held.endHold();
    if (held.getStatus() >= 400) {
      release(held.getStatus());
    } else {
      held.discard();
      held.sendError(HeldResponse.SC_INTERNAL_SERVER_ERROR);
    }
  }

  public void discard() {
    held.discard();
  }

  /** Lets the server send its error page again, if the operation has called {@code sendError}. */
  public void replay(StoredResponse stored) {
    for (Header header : stored.headers()) {
      if (header.name().equals(StoredResponse.ERROR_PAGE)) {
        stored
            .replay()
            .getStringHeaders()
            .forEach((name, values) -> values.forEach(value -> held.addHeader(name, value)));
        held.holdError(stored.status(), URLDecoder.decode(header.value(), UTF_8));
        release(stored.status());
      }
    }
  }
}
