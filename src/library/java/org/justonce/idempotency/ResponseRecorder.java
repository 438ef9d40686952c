package org.justonce.idempotency;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.InternalServerErrorException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.idempotency.replay.StoredHeaders;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.response.BoundedBuffer;
import org.justonce.idempotency.response.FinishedResponse;
import org.justonce.idempotency.response.GzipCoding;
import org.justonce.idempotency.response.PendingResponse;
import org.justonce.idempotency.response.ResponseRewriting;
import org.justonce.idempotency.servlet.ServletOutput;
import org.justonce.idempotency.transaction.KeyedRequest;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.problem.AnswerException;

/**
 * Buffers the response of a {@link KeyedRequest}, lets that {@linkplain KeyedRequest#complete store
 * it and commit}, and only then sends it. If the commit's outcome is unknown, the caller gets a
 * 503, and finds out by retrying.
 *
 * <p>This is the last response filter and the outermost writer interceptor, so it stores the
 * application's final response, except for secrets that are {@link ShownOnce}.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MIN_VALUE)
public class ResponseRecorder implements ContainerResponseFilter, WriterInterceptor {

  /** The request attribute with the {@link StoredResponse} that a retry gets. */
  private static final String REPLAY = ResponseRecorder.class.getName() + ".replay";

  /** The request attribute with a {@link FinishedResponse}, from the filter to the interceptor. */
  private static final String FINISHED = ResponseRecorder.class.getName() + ".finished";

  @Context private HttpServletRequest request;

  @Inject private StoredHeaders storedHeaders;
  @Inject private ResponseRewriting rewriting;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.max-response-bytes", defaultValue = "1048576")
  private int maxResponseBytes;

  public int maxResponseBytes() {
    return maxResponseBytes;
  }

  /** Keeps the application's filters from changing this replay. */
  static void protectReplay(HttpServletRequest request, StoredResponse stored) {
    request.setAttribute(REPLAY, stored);
  }

  @Override
  public void filter(ContainerRequestContext context, ContainerResponseContext response) {
    Optional<KeyedRequest> keyed = KeyedRequest.of(request);
    Optional<ServletOutput> servletOutput = ServletOutput.of(request);
    if (rewriting.isPossible() && request.getAttribute(REPLAY) instanceof StoredResponse replay) {
      // A replay: undo what the application's filters have changed.
      request.setAttribute(FINISHED, FinishedResponse.replaying(replay, replay.isVerbatim()));
      servletOutput.ifPresent(output -> output.replay(replay));
    } else if (keyed.isPresent()) {
      // The operation has run, and its response is yet to be stored.
      keyed.get().response().afterFilters(response);
      servletOutput.ifPresent(output -> output.mergeInto(response));
      // No writer interceptor runs for a response without an entity.
      if (!response.hasEntity()) {
        complete(keyed.get(), null, new byte[0])
            .ifPresent(replacement -> request.setAttribute(FINISHED, replacement));
      }
    } else if (request.getAttribute(FINISHED) == null) {
      // No key is held, and no failed commit has replaced the response, so nothing is stored.
      servletOutput.ifPresent(output -> output.sendWith(response));
    }
    if (request.getAttribute(FINISHED) instanceof FinishedResponse finished) {
      finished.restore(response, storedHeaders.names());
    }
  }

  @Override
  public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
    Optional<KeyedRequest> keyed = KeyedRequest.of(request);
    if (request.getAttribute(FINISHED) instanceof FinishedResponse finished) {
      finished.write(context, storedHeaders.names());
    } else if (keyed.isPresent()) {
      completeAndSend(keyed.get(), context);
    } else {
      context.proceed();
    }
  }

  private void completeAndSend(KeyedRequest keyed, WriterInterceptorContext context)
      throws IOException {
    PendingResponse response = keyed.response();
    BoundedBuffer buffer = write(context);
    byte[] written = buffer.bytes();
    boolean whole = !buffer.isOverLimit();
    byte[] body = whole && response.hasNegotiatedGzip() ? GzipCoding.decode(written) : written;
    Optional<FinishedResponse> replacement =
        whole && body.length <= maxResponseBytes
            ? complete(keyed, context.getMediaType(), body)
            : Optional.of(failure(response, keyed.abandon(tooLarge())));
    if (replacement.isEmpty()) {
      Optional<ServletOutput> servletOutput = ServletOutput.of(request);
      if (servletOutput.isPresent()) {
        servletOutput.get().writeBodyTo(context.getOutputStream());
      }
      context.getOutputStream().write(written);
      return;
    }
    // The dropped body was compressed inside this interceptor, and its replacement will not be.
    if (GzipCoding.isCompressed(written)) {
      context.getHeaders().remove(HttpHeaders.CONTENT_ENCODING);
    }
    response.filtered().setStatus(replacement.get().status());
    replacement.get().sendInPlaceOf(new byte[0], context, storedHeaders.names());
  }

  /** An exception while writing the body becomes a 500, so it is never stored as a rejection. */
  private BoundedBuffer write(WriterInterceptorContext context) throws IOException {
    BoundedBuffer buffer = new BoundedBuffer(maxResponseBytes);
    try {
      buffer.capture(context);
      return buffer;
    } catch (WebApplicationException e) {
      IllegalStateException failure = new IllegalStateException("the answer cannot be written");
      failure.addSuppressed(e);
      throw new InternalServerErrorException(failure);
    }
  }

  /** Returns what to send instead if the commit fails, or if the key has another response now. */
  private Optional<FinishedResponse> complete(
      KeyedRequest keyed, MediaType mediaType, byte[] body) {
    PendingResponse response = keyed.response();
    Optional<ServletOutput> servletOutput = ServletOutput.of(request);
    StoredResponse stored = toStored(response, mediaType, body);
    Optional<FinishedResponse> replacement;
    try {
      replacement =
          keyed.complete(servletOutput.map(output -> output.addTo(stored)).orElse(stored));
    } catch (ProblemException e) {
      return Optional.of(failure(response, e));
    }
    if (replacement.isPresent()) {
      discard(response);
    } else if (!response.filtered().hasEntity()) {
      servletOutput.ifPresent(output -> output.release(response.filtered().getStatus()));
    }
    return replacement;
  }

  private void discard(PendingResponse response) {
    response.removeOperationHeaders();
    ServletOutput.of(request).ifPresent(ServletOutput::discard);
  }

  /**
   * While a success is written, the problem is thrown, so that it passes the application's filters.
   * Any other response may come from an exception mapper already. JAX-RS maps only one exception
   * for each request, so the problem is then returned.
   */
  private FinishedResponse failure(PendingResponse response, ProblemException failure) {
    Problem problem = failure.problem().withKeyAction(failure.problem().type().keyAction());
    discard(response);
    if (response.ofOperation().status() < 300 && response.filtered().hasEntity()) {
      throw new AnswerException(problem.toResponse());
    }
    return FinishedResponse.of(problem, request.getContextPath());
  }

  private ProblemException tooLarge() {
    return new ProblemException(
        IdempotencyProblem.RESPONSE_TOO_LARGE,
        "The answer exceeds the limit of " + maxResponseBytes + " bytes.");
  }

  /**
   * Returns the response as it is stored.
   *
   * @param mediaType which the writer may have chosen after the response filters ran; null for none
   */
  private StoredResponse toStored(PendingResponse response, MediaType mediaType, byte[] body) {
    List<StoredResponse.Header> headers =
        new ArrayList<>(storedHeaders.of(response.filtered().getStringHeaders()));
    if (mediaType != null
        && headers.stream()
            .noneMatch(header -> header.name().equalsIgnoreCase(HttpHeaders.CONTENT_TYPE))) {
      headers.add(new StoredResponse.Header(HttpHeaders.CONTENT_TYPE, mediaType.toString()));
    }
    Optional<ShownOnce> secrets = body.length == 0 ? Optional.empty() : response.secrets();
    // Empty if a filter has encoded the secrets. Then the entity is stored, without the filter's
    // work.
    Optional<byte[]> redacted =
        secrets.isEmpty() ? Optional.of(body) : secrets.get().redactIn(body);
    if (response.hasNegotiatedGzip() || redacted.isEmpty()) {
      headers.removeIf(header -> header.name().equalsIgnoreCase(HttpHeaders.CONTENT_ENCODING));
    }
    if (rewriting.isPossible() && redacted.isPresent()) {
      headers.add(StoredResponse.VERBATIM);
    }
    return new StoredResponse(
        response.filtered().getStatus(),
        headers,
        redacted.orElseGet(() -> secrets.orElseThrow().recorded()));
  }
}
