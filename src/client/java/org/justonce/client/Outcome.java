package org.justonce.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** What is known of a request after all its attempts. Look at {@link #kind()} first. */
public final class Outcome {

  /** Whether the request took effect. */
  public enum Kind {
    /** The request succeeded. {@link Outcome#response()} has the response. */
    DONE,
    /**
     * The request was rejected and had no effect. The same request would be rejected again. {@link
     * Outcome#response()} says why.
     */
    REFUSED,
    /**
     * The client gave up, and no attempt can have had an effect. It is safe to send the request
     * again.
     */
    NOT_DONE,
    /**
     * The request may have taken effect. Send the same request with the same key again later, or
     * look up what happened. A new key could repeat the effect.
     */
    UNKNOWN
  }

  private final Kind kind;
  private final Optional<String> key;
  private final int attempts;
  private final Attempt lastAttempt;

  Outcome(Kind kind, Optional<String> key, int attempts, Attempt lastAttempt) {
    this.kind = kind;
    this.key = key;
    this.attempts = attempts;
    this.lastAttempt = lastAttempt;
  }

  /** {@return whether the request took effect} */
  public Kind kind() {
    return kind;
  }

  /** {@return the idempotency key of all attempts; empty for a safe method, such as GET} */
  public Optional<String> key() {
    return key;
  }

  /** {@return how often the client tried to send the request, 0 or more} */
  public int tries() {
    return attempts;
  }

  /**
   * {@return the response to the last attempt; always present if done or rejected} If the outcome
   * is unknown, this response says nothing about the earlier attempts.
   */
  public Optional<HttpResponse<byte[]>> response() {
    return lastAttempt.response();
  }

  /** {@return the body of the last response as UTF-8; empty if there is no response} */
  public String text() {
    return response().map(response -> new String(response.body(), UTF_8)).orElse("");
  }

  /** {@return whether the server replayed the response that it had stored for this key} */
  public boolean replayed() {
    return response().map(response -> Verdict.isReplay(response.headers())).orElse(false);
  }

  /** {@return the problem in the last response; empty if that is not a problem of Justonce} */
  public Optional<Problem> problem() {
    return lastAttempt.problem();
  }

  /** {@return how long the last response asks to wait before the next attempt, if it does} */
  public Optional<Duration> retryAfter() {
    return lastAttempt.retryAfter();
  }

  /** {@return why there is no response; empty if there is one} */
  public Optional<Throwable> failure() {
    return lastAttempt.failure();
  }

  /** {@return one line for a log, without bodies or credentials} */
  @Override
  public String toString() {
    String lastResult =
        response()
            .map(response -> response.statusCode() + problem().map(p -> " " + p.code()).orElse(""))
            .orElseGet(() -> failure().orElseThrow().toString());
    return kind
        + key.map(value -> " under key " + value).orElse("")
        + " after "
        + (attempts == 1 ? "1 try: " : attempts + " tries: ")
        + lastResult;
  }
}
