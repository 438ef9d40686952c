package org.justonce.gateway;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.justonce.gateway.NoAnswerException.Kind;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.Log;

/** A response whose head has come. What is read of its body is kept, up to a limit. */
final class ServiceResponse implements AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 16;

  private final HttpUriRequestBase call;
  private final ClassicHttpResponse response;
  private final Future<?> deadline;
  private final int maxBytes;
  private final StoredAnswer head;
  private final InputStream body;
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private boolean hasEnded;

  ServiceResponse(
      HttpUriRequestBase call, ClassicHttpResponse response, Future<?> deadline, int maxBytes)
      throws IOException {
    this.call = call;
    this.response = response;
    this.deadline = deadline;
    this.maxBytes = maxBytes;
    this.body =
        response.getEntity() == null
            ? InputStream.nullInputStream()
            : response.getEntity().getContent();
    this.head =
        new StoredAnswer(
            response.getCode(),
            Stream.of(response.getHeaders())
                .map(one -> new Header(one.getName(), Objects.toString(one.getValue(), "")))
                .toList(),
            new byte[0]);
  }

  /** Without the body. */
  StoredAnswer head() {
    return head;
  }

  /** Of the body; negative if the service does not tell. */
  long length() {
    return response.getEntity() == null ? 0 : response.getEntity().getContentLength();
  }

  /** Whether the body is known to be within the limit. */
  boolean isSmall() {
    return length() >= 0 && length() <= maxBytes;
  }

  /** Whether the caller waits for each part, and not for the end. */
  boolean isEventStream() {
    return length() < 0
        && Objects.toString(response.getEntity().getContentType(), "")
            .matches("(?i)(text/event-stream|application/(x-ndjson|jsonl|json-seq))\\s*(;.*)?");
  }

  /** From now on only silence ends it. */
  void liftDeadline() {
    deadline.cancel(false);
  }

  /** Reads on to the end; empty if the body is larger than the limit. */
  Optional<StoredAnswer> whole() throws NoAnswerException {
    byte[] buffer = new byte[isSmall() ? (int) Math.min(length() + 1, BUFFER_BYTES) : BUFFER_BYTES];
    while (!hasEnded && kept.size() <= maxBytes) {
      read(buffer);
    }
    return kept.size() <= maxBytes
        ? Optional.of(new StoredAnswer(head.status(), head.headers(), kept.toByteArray()))
        : Optional.empty();
  }

  /**
   * Passes the body on as it comes, from its beginning.
   *
   * @throws IOException when the caller is gone
   */
  void copyTo(OutputStream caller) throws NoAnswerException, IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    kept.writeTo(caller);
    while (!hasEnded) {
      caller.flush();
      caller.write(buffer, 0, read(buffer));
    }
  }

  private int read(byte[] buffer) throws NoAnswerException {
    try {
      int count = body.read(buffer);
      hasEnded = count < 0;
      if (!hasEnded && kept.size() <= maxBytes) {
        kept.write(buffer, 0, count);
      }
      return Math.max(count, 0);
    } catch (IOException | RuntimeException e) {
      if (!(e instanceof SocketTimeoutException && isEventStream())) {
        Log.of(ServiceResponse.class)
            .warn("A response of " + call.getAuthority() + " broke off: " + Log.line(e.toString()));
      }
      throw new NoAnswerException(call.isCancelled() ? Kind.TIMEOUT : Kind.BROKEN, e);
    }
  }

  @Override
  public void close() {
    deadline.cancel(false);
    if (!hasEnded) {
      // or closing it would read the rest
      call.cancel();
    }
    IOUtils.closeQuietly(response);
  }
}
