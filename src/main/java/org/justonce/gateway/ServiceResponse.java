package org.justonce.gateway;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.justonce.gateway.NoAnswerException.Kind;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.idempotency.StoredAnswer.Header;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Log;

/** A response whose head has come. What is read of its body is kept, up to a limit. */
final class ServiceResponse implements AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 16;

  private final HttpUriRequestBase call;
  private final ClassicHttpResponse response;
  private final ScheduledFuture<?> deadline;
  private final int maxBytes;
  private final StoredAnswer head;
  private final TimedBody body;
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private final byte[] buffer;
  private long receivedBytes;
  private boolean hasEnded;
  private boolean hasTimedOut;

  ServiceResponse(
      HttpUriRequestBase call,
      ClassicHttpResponse response,
      TimedBody body,
      ScheduledFuture<?> deadline,
      int maxBytes) {
    this.call = call;
    this.response = response;
    this.deadline = deadline;
    this.maxBytes = maxBytes;
    this.body = body;
    this.buffer = new byte[length() < 0 ? BUFFER_BYTES : (int) Math.min(length(), BUFFER_BYTES)];
    this.hasEnded = length() == 0;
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

  /** From now on only silence ends it. */
  void liftDeadline() {
    deadline.cancel(false);
  }

  /**
   * Reads on for at most this time, and returns whether {@link #whole} would now return at once. It
   * leaves time to {@link #liftDeadline}.
   */
  boolean arrivesWithin(Duration time) throws NoAnswerException {
    long end =
        System.nanoTime() + Math.min(time.toNanos(), deadline.getDelay(TimeUnit.NANOSECONDS) / 2);
    while (isArriving()) {
      long leftMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (leftMs <= 0) {
        return false;
      }
      read(leftMs);
    }
    return true;
  }

  /** Reads on to the end; empty if the body is larger than the limit. */
  Optional<StoredAnswer> whole() throws NoAnswerException {
    while (isArriving()) {
      read(0);
    }
    return kept();
  }

  private Optional<StoredAnswer> kept() {
    return kept.size() <= maxBytes
        ? Optional.of(new StoredAnswer(head.status(), head.headers(), kept.toByteArray()))
        : Optional.empty();
  }

  /**
   * Passes the body on as it comes, from its beginning.
   *
   * @param beforeEnd gets what {@link #whole} returns as soon as that is known, once, and before
   *     the caller gets the bytes that made it known
   * @throws IOException when the caller is gone
   */
  void copyTo(OutputStream caller, Consumer<Optional<StoredAnswer>> beforeEnd)
      throws NoAnswerException, IOException {
    kept.writeTo(caller);
    while (!hasEnded) {
      caller.flush();
      boolean wasArriving = isArriving();
      int count = read(0);
      if (wasArriving && !isArriving()) {
        beforeEnd.accept(kept());
      }
      caller.write(buffer, 0, count);
    }
  }

  private boolean isArriving() {
    return !hasEnded && kept.size() <= maxBytes;
  }

  /** With a timeout of 0, only the route's limits end the wait. */
  private int read(long timeoutMs) throws NoAnswerException {
    try {
      int count = timeoutMs > 0 ? body.read(buffer, timeoutMs) : body.bytes().read(buffer);
      hasTimedOut |= count == 0;
      if (count > 0 && isArriving()) {
        kept.write(buffer, 0, count);
      }
      receivedBytes += Math.max(count, 0);
      hasEnded = count < 0 || receivedBytes == length();
      return Math.max(count, 0);
    } catch (IOException | RuntimeException e) {
      // a subscription to events ends by silence
      if (!(e instanceof SocketTimeoutException
          && length() < 0
          && KeyHeader.isSafe(call.getMethod()))) {
        Log.of(ServiceResponse.class)
            .warn("A response of " + call.getAuthority() + " broke off: " + Log.line(e.toString()));
      }
      throw new NoAnswerException(call.isCancelled() ? Kind.TIMEOUT : Kind.BROKEN, e);
    }
  }

  @Override
  public void close() {
    deadline.cancel(false);
    if (!hasEnded || hasTimedOut) {
      // or closing it would read the rest; after a timeout, trailers may be left on the connection
      call.cancel();
    }
    IOUtils.closeQuietly(response);
  }
}
