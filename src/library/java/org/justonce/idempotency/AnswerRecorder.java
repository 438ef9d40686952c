package org.justonce.idempotency;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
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
import org.justonce.container.StandaloneMode;
import org.justonce.idempotency.response.BoundedBuffer;
import org.justonce.idempotency.response.FinishedResponse;
import org.justonce.idempotency.response.GzipCoding;
import org.justonce.idempotency.response.ServletOutput;
import org.justonce.idempotency.response.StoredHeaders;
import org.justonce.idempotency.store.StoredAnswer;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.problem.AnswerException;

/**
 * Completes the record that {@link IdempotencyFilter} has claimed: buffers the response, stores it,
 * commits, and only then sends it. If the commit's outcome is unknown, the caller gets a 503, and
 * finds out by retrying.
 *
 * <p>This is the last response filter and the outermost writer interceptor, so it stores the
 * application's final response, except for secrets that are {@link ShownOnce}.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MIN_VALUE)
public class AnswerRecorder implements ContainerResponseFilter, WriterInterceptor {

  @Context private HttpServletRequest request;

  @Inject private ProtectedCalls calls;
  @Inject private StoredHeaders storedHeaders;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.max-response-bytes", defaultValue = "1048576")
  private int maxResponseBytes;

  private boolean responsesMayBeRewritten;

  @Inject
  void runIn(Instance<StandaloneMode> own) {
    responsesMayBeRewritten = own.isUnsatisfied();
  }

  public int maxResponseBytes() {
    return maxResponseBytes;
  }

  @Override
  public void filter(ContainerRequestContext context, ContainerResponseContext response) {
    ProtectedRequest state = ProtectedRequest.of(request);
    if (state.replayedResponse != null && responsesMayBeRewritten) {
      state.finishedResponse =
          FinishedResponse.replaying(state.replayedResponse, state.replayedResponse.isVerbatim());
      state.servletOutput.ifPresent(output -> output.replay(state.replayedResponse));
    } else if (state.hasClaimedKey()) {
      state.call.answering(response);
      state.servletOutput.ifPresent(output -> output.mergeInto(response));
      // No writer interceptor runs for a response without an entity.
      if (!response.hasEntity()) {
        state.finishedResponse = complete(state, null, new byte[0]).orElse(null);
      }
    } else if (state.finishedResponse == null) {
      state.servletOutput.ifPresent(output -> output.sendWith(response));
    }
    if (state.finishedResponse != null) {
      state.finishedResponse.restore(response, storedHeaders.names());
    }
  }

  @Override
  public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
    ProtectedRequest state = ProtectedRequest.of(request);
    if (state.finishedResponse != null) {
      state.finishedResponse.write(context, storedHeaders.names());
    } else if (state.hasClaimedKey()) {
      recordAndSend(state, context);
    } else {
      context.proceed();
    }
  }

  private void recordAndSend(ProtectedRequest state, WriterInterceptorContext context)
      throws IOException {
    ProtectedCall call = state.call;
    BoundedBuffer buffer = write(context);
    byte[] written = buffer.bytes();
    boolean whole = !buffer.isOverLimit();
    byte[] body = whole && hasNegotiatedGzip(call) ? GzipCoding.decode(written) : written;
    Optional<FinishedResponse> other =
        whole && body.length <= maxResponseBytes
            ? complete(state, context.getMediaType(), body)
            : Optional.of(failure(call, tooLarge()));
    if (other.isEmpty()) {
      if (state.servletOutput.isPresent()) {
        state.servletOutput.get().writeBodyTo(context.getOutputStream());
      }
      context.getOutputStream().write(written);
      return;
    }
    if (GzipCoding.isCompressed(written)) {
      context.getHeaders().remove(HttpHeaders.CONTENT_ENCODING);
    }
    call.response().setStatus(other.get().status());
    other.get().sendInPlaceOf(new byte[0], context, storedHeaders.names());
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

  /** Records and commits. Returns what to send instead if that fails, or the key has a response. */
  private Optional<FinishedResponse> complete(
      ProtectedRequest state, MediaType mediaType, byte[] body) {
    ProtectedCall call = state.call;
    StoredAnswer answer = answer(call, mediaType, body);
    Optional<FinishedResponse> other;
    try {
      other =
          calls.complete(
              request, state.servletOutput.map(output -> output.addTo(answer)).orElse(answer));
    } catch (ProblemException e) {
      return Optional.of(failure(call, e));
    }
    if (other.isPresent()) {
      discardOutput(call);
    } else if (!call.response().hasEntity()) {
      state.servletOutput.ifPresent(output -> output.release(call.response().getStatus()));
    }
    return other;
  }

  private void discardOutput(ProtectedCall call) {
    call.removeOperationHeaders();
    ProtectedRequest.of(request).servletOutput.ifPresent(ServletOutput::discard);
  }

  /**
   * While a success is written, the problem is thrown, so that it passes the application's filters.
   * Any other response may stand for an exception, after which a server maps no second one.
   */
  private FinishedResponse failure(ProtectedCall call, ProblemException failure) {
    Problem problem = failure.problem().withKeyAction(failure.problem().type().keyAction());
    discardOutput(call);
    if (call.ofOperation().status() < 300 && call.response().hasEntity()) {
      throw new AnswerException(problem.toResponse());
    }
    return FinishedResponse.of(problem, request.getContextPath());
  }

  /** Ends the call, so that nothing of it is committed. */
  private ProblemException tooLarge() {
    return calls.refuse(
        request,
        new ProblemException(
            IdempotencyProblem.RESPONSE_TOO_LARGE,
            "The answer exceeds the limit of " + maxResponseBytes + " bytes."));
  }

  /**
   * The response as it is recorded.
   *
   * @param mediaType which the writer may have chosen after the response filters ran; null for none
   */
  private StoredAnswer answer(ProtectedCall call, MediaType mediaType, byte[] body) {
    ContainerResponseContext response = call.response();
    List<StoredAnswer.Header> headers =
        new ArrayList<>(storedHeaders.of(response.getStringHeaders()));
    if (mediaType != null
        && headers.stream()
            .noneMatch(header -> header.name().equalsIgnoreCase(HttpHeaders.CONTENT_TYPE))) {
      headers.add(new StoredAnswer.Header(HttpHeaders.CONTENT_TYPE, mediaType.toString()));
    }
    Optional<ShownOnce> secrets = body.length == 0 ? Optional.empty() : call.secrets();
    Optional<byte[]> verbatim =
        secrets.isEmpty() ? Optional.of(body) : secrets.get().redactIn(body);
    if (hasNegotiatedGzip(call) || verbatim.isEmpty()) {
      headers.removeIf(header -> header.name().equalsIgnoreCase(HttpHeaders.CONTENT_ENCODING));
    }
    if (responsesMayBeRewritten && verbatim.isPresent()) {
      headers.add(StoredAnswer.VERBATIM);
    }
    return new StoredAnswer(
        response.getStatus(), headers, verbatim.orElseGet(() -> secrets.orElseThrow().recorded()));
  }

  private static boolean hasNegotiatedGzip(ProtectedCall call) {
    return call.ofOperation().contentEncoding() == null
        && GzipCoding.isDeclaredIn(call.response().getHeaders());
  }
}
