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
import org.justonce.gateway.NoResponseException.Kind;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;
import org.justonce.platform.Log;

/** An upstream response whose headers have arrived. Reading buffers the body up to a limit. */
final class ServiceResponse implements AutoCloseable {

  private static final int CHUNK_BYTES = 1 << 16;

  private final HttpUriRequestBase call;
  private final ClassicHttpResponse response;
  private final ScheduledFuture<?> timeoutTask;
  private final int maxBytes;
  private final StoredResponse head;
  private final TimedBody body;
  private final ByteArrayOutputStream bufferedBody = new ByteArrayOutputStream();
  private final byte[] chunk;
  private long receivedBytes;
  private boolean hasEnded;
  private boolean hasReadTimedOut;

  ServiceResponse(
      HttpUriRequestBase call,
      ClassicHttpResponse response,
      TimedBody body,
      ScheduledFuture<?> timeoutTask,
      int maxBytes) {
    this.call = call;
    this.response = response;
    this.timeoutTask = timeoutTask;
    this.maxBytes = maxBytes;
    this.body = body;
    this.chunk =
        new byte[contentLength() < 0 ? CHUNK_BYTES : (int) Math.min(contentLength(), CHUNK_BYTES)];
    this.hasEnded = contentLength() == 0;
    this.head =
        new StoredResponse(
            response.getCode(),
            Stream.of(response.getHeaders())
                .map(
                    header -> new Header(header.getName(), Objects.toString(header.getValue(), "")))
                .toList(),
            new byte[0]);
  }

  /** The status and headers, with an empty body. */
  StoredResponse head() {
    return head;
  }

  /** Returns a negative number if the length is unknown. */
  long contentLength() {
    return response.getEntity() == null ? 0 : response.getEntity().getContentLength();
  }

  /** Whether the body is known to be at most {@code maxBytes} long. */
  boolean fitsInBuffer() {
    return contentLength() >= 0 && contentLength() <= maxBytes;
  }

  /** Cancels the route's timeout, so that only the idle timeout still applies. */
  void cancelDeadline() {
    timeoutTask.cancel(false);
  }

  /**
   * Reads for at most the given time, and returns whether the body has ended or exceeded the limit.
   * Uses at most half the time to the deadline, so that {@link #cancelDeadline} can follow.
   */
  boolean arrivesWithin(Duration time) throws NoResponseException {
    long endNanos =
        System.nanoTime()
            + Math.min(time.toNanos(), timeoutTask.getDelay(TimeUnit.NANOSECONDS) / 2);
    while (isBuffering()) {
      long remainingMs = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
      if (remainingMs <= 0) {
        return false;
      }
      read(remainingMs);
    }
    return true;
  }

  /** Reads the rest of the body. Returns empty if the body exceeds the limit. */
  Optional<StoredResponse> readFully() throws NoResponseException {
    while (isBuffering()) {
      read(0);
    }
    return bufferedResponse();
  }

  private Optional<StoredResponse> bufferedResponse() {
    return bufferedBody.size() <= maxBytes
        ? Optional.of(new StoredResponse(head.status(), head.headers(), bufferedBody.toByteArray()))
        : Optional.empty();
  }

  /**
   * Copies the body from its beginning to the caller as it arrives.
   *
   * @param beforeEnd called once with the result of {@link #readFully} when a chunk ends the body
   *     or exceeds the limit, before the caller receives that chunk
   * @throws IOException when the caller is gone
   */
  void copyTo(OutputStream caller, Consumer<Optional<StoredResponse>> beforeEnd)
      throws NoResponseException, IOException {
    bufferedBody.writeTo(caller);
    while (!hasEnded) {
      caller.flush();
      boolean wasBuffering = isBuffering();
      int count = read(0);
      if (wasBuffering && !isBuffering()) {
        beforeEnd.accept(bufferedResponse());
      }
      caller.write(chunk, 0, count);
    }
  }

  private boolean isBuffering() {
    return !hasEnded && bufferedBody.size() <= maxBytes;
  }

  /** Reads one chunk and returns its length. With a timeout of 0, only the route's limits apply. */
  private int read(long timeoutMs) throws NoResponseException {
    try {
      int count = timeoutMs > 0 ? body.read(chunk, timeoutMs) : body.bytes().read(chunk);
      hasReadTimedOut |= count == 0;
      if (count > 0 && isBuffering()) {
        bufferedBody.write(chunk, 0, count);
      }
      receivedBytes += Math.max(count, 0);
      hasEnded = count < 0 || receivedBytes == contentLength();
      return Math.max(count, 0);
    } catch (IOException | RuntimeException e) {
      // An idle timeout is the normal end of an event stream, and is not logged.
      if (!(e instanceof SocketTimeoutException
          && contentLength() < 0
          && KeyHeader.isSafe(call.getMethod()))) {
        Log.of(ServiceResponse.class)
            .warn("A response of " + call.getAuthority() + " broke off: " + Log.line(e.toString()));
      }
      throw new NoResponseException(call.isCancelled() ? Kind.TIMEOUT : Kind.BROKEN, e);
    }
  }

  @Override
  public void close() {
    timeoutTask.cancel(false);
    if (!hasEnded || hasReadTimedOut) {
      // Drop the connection: closing would read the rest, and a timeout may leave trailers unread.
      call.cancel();
    }
    IOUtils.closeQuietly(response);
  }
}
