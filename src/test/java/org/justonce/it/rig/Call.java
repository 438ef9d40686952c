package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A request that is being put together. */
public final class Call {

  private static final Duration LONGEST = Duration.ofSeconds(90);

  private final HttpClient http;
  private final HttpRequest.Builder request;

  public Call(HttpClient http, URI uri, String method, HttpRequest.BodyPublisher body) {
    this.http = http;
    this.request = HttpRequest.newBuilder(uri).timeout(LONGEST).method(method, body);
  }

  /** Adds a header field, beside others of its name. */
  public Call header(String name, String value) {
    request.header(name, value);
    return this;
  }

  /** Sets a header field in place of others of its name. */
  public Call replacing(String name, String value) {
    request.setHeader(name, value);
    return this;
  }

  public Call key(String key) {
    return header("Idempotency-Key", key);
  }

  /** Sends the head first and the body when the server asks for it. */
  public Call expectingContinue() {
    request.expectContinue(true);
    return this;
  }

  /** Lets the test archive hold the request at the place until the gate opens. */
  public Call pausing(String place, Path gate) {
    return header("X-Test-Pause", place).header("X-Test-Gate", gate.toString());
  }

  public Answer send() {
    try {
      return new Answer(http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Sends and returns at once; ends with an exception when the connection breaks. */
  public CompletableFuture<Answer> sendAsync() {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
        .thenApply(Answer::new);
  }

  /**
   * As {@link #sendAsync}, but sends the same again while the server is busy: when a lock was not
   * to be had in time, nothing was done. Gives up in the end with the last answer.
   */
  public CompletableFuture<Answer> sendWhileBusyAsync() {
    return sendWhileBusyAsync(System.nanoTime() + LONGEST.toNanos());
  }

  private CompletableFuture<Answer> sendWhileBusyAsync(long end) {
    return sendAsync()
        .thenCompose(
            answer ->
                answer.summary().equals("503 busy") && System.nanoTime() - end < 0
                    ? sendWhileBusyAsync(end)
                    : CompletableFuture.completedFuture(answer));
  }

  /** Waits longer than usual for the response. */
  public Call waitingUpTo(Duration longest) {
    request.timeout(longest);
    return this;
  }
}
