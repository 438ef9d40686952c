package org.justonce.idempotency.response;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Set;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;

/**
 * A response that the application must not change: a stored response, or the error of a failed
 * commit. The application's response filters and writer interceptors still run, to add headers that
 * are not stored. Their changes to status, stored headers and body are undone.
 *
 * @param verbatim false if version 1.1.0 or earlier stored the response, before the outer filters
 *     and interceptors ran. Their changes are then kept, unless they replace the entity
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared, and its bytes are only read.
public record FinishedResponse(
    int status, MultivaluedMap<String, Object> headers, byte[] body, boolean verbatim) {

  private static final Log LOG = Log.of(FinishedResponse.class);

  public static FinishedResponse replaying(StoredResponse stored, boolean verbatim) {
    return new FinishedResponse(
        stored.status(), stored.replay().getHeaders(), stored.body(), verbatim);
  }

  /**
   * The response of an operation's {@code SecondAttempt}. It is new, so it is not marked as a
   * replay.
   */
  public static FinishedResponse first(StoredResponse stored) {
    FinishedResponse response = replaying(stored, true);
    response.headers.remove(StoredResponse.REPLAYED);
    return response;
  }

  public static FinishedResponse of(Problem problem, String contextPath) {
    return new FinishedResponse(
        problem.status(), problem.toResponse().getHeaders(), problem.toBytes(contextPath), true);
  }

  /** Undoes the work of the response filters. */
  public void restore(ContainerResponseContext response, Set<String> storedHeaderNames) {
    if (verbatim) {
      response.setStatus(status);
      response.setEntity(body.length == 0 ? null : body);
      restoreHeaders(response.getHeaders(), storedHeaderNames);
    } else if (body.length > 0 && response.getHeaders().containsKey(StoredResponse.REPLAYED)) {
      // Without that header, an exception mapper has replaced the replay, and its error stays.
      response.setEntity(body);
    }
  }

  /** Runs the writer interceptors, undoes their work, and sends the body. */
  public void write(WriterInterceptorContext context, Set<String> storedHeaderNames)
      throws IOException {
    Object entity = context.getEntity();
    BoundedBuffer applicationOutput = new BoundedBuffer(Integer.MAX_VALUE);
    try {
      applicationOutput.capture(context);
    } catch (RuntimeException e) {
      LOG.trace("A writer interceptor does not accept the bytes of a stored response", e);
      context.getHeaders().remove(HttpHeaders.CONTENT_ENCODING);
      sendInPlaceOf(new byte[0], context, storedHeaderNames);
      return;
    }
    if (verbatim || (body.length > 0 && !entity.equals(context.getEntity()))) {
      sendInPlaceOf(applicationOutput.bytes(), context, storedHeaderNames);
    } else {
      context.getOutputStream().write(applicationOutput.bytes());
    }
  }

  /** Sends the body, compressed if the application has compressed its own output. */
  public void sendInPlaceOf(
      byte[] applicationOutput, WriterInterceptorContext context, Set<String> storedHeaderNames)
      throws IOException {
    restoreHeaders(context.getHeaders(), storedHeaderNames);
    context
        .getOutputStream()
        .write(
            hasNegotiatedGzip(context.getHeaders())
                ? GzipCoding.encodeLike(applicationOutput, body)
                : body);
  }

  private void restoreHeaders(
      MultivaluedMap<String, Object> responseHeaders, Set<String> storedHeaderNames) {
    boolean gzip = hasNegotiatedGzip(responseHeaders);
    storedHeaderNames.forEach(responseHeaders::remove);
    responseHeaders.remove(HttpHeaders.CONTENT_LENGTH);
    headers.forEach((name, values) -> responseHeaders.put(name, new ArrayList<>(values)));
    if (gzip) {
      responseHeaders.putSingle(HttpHeaders.CONTENT_ENCODING, "gzip");
    }
  }

  private boolean hasNegotiatedGzip(MultivaluedMap<String, Object> responseHeaders) {
    return GzipCoding.isDeclaredIn(responseHeaders)
        && !headers.containsKey(HttpHeaders.CONTENT_ENCODING);
  }
}
