package org.justonce.client;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Copies a request so that every attempt sends the same idempotency key and the same bytes. */
final class RepeatableRequest {

  private RepeatableRequest() {}

  /**
   * Reads the body once, and sets the key.
   *
   * @throws ExecutionException if the body cannot be read
   * @throws TimeoutException if the body does not end within the timeout
   */
  static HttpRequest of(
      HttpRequest request, String keyHeader, Optional<String> key, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    HttpRequest.Builder copy =
        HttpRequest.newBuilder(request.uri()).expectContinue(request.expectContinue());
    request.version().ifPresent(copy::version);
    request
        .headers()
        .map()
        .forEach(
            (name, values) -> {
              // The JDK does not decompress, so a compressed error response could not be read.
              if (!name.equalsIgnoreCase("Accept-Encoding")) {
                values.forEach(value -> copy.header(name, value));
              }
            });
    key.ifPresent(value -> copy.setHeader(keyHeader, value));
    BodyCollector body = new BodyCollector();
    try {
      request.bodyPublisher().orElseGet(HttpRequest.BodyPublishers::noBody).subscribe(body);
    } catch (RuntimeException e) {
      throw new ExecutionException(e);
    }
    byte[] bytes = body.await(timeout);
    return copy.method(
            request.method(),
            bytes.length == 0
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofByteArray(bytes))
        .build();
  }

  private static final class BodyCollector implements Flow.Subscriber<ByteBuffer> {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CompletableFuture<byte[]> completeBody = new CompletableFuture<>();
    private volatile Flow.Subscription subscription;

    byte[] await(Duration timeout)
        throws InterruptedException, ExecutionException, TimeoutException {
      try {
        return completeBody.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } finally {
        if (!completeBody.isDone() && subscription != null) {
          subscription.cancel();
        }
      }
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      this.subscription = subscription;
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteBuffer buffer) {
      byte[] part = new byte[buffer.remaining()];
      buffer.get(part);
      bytes.writeBytes(part);
    }

    @Override
    public void onError(Throwable failure) {
      completeBody.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      completeBody.complete(bytes.toByteArray());
    }
  }
}
