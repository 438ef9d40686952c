package org.justonce.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** What is known of a request after all its tries. Look at {@link #kind()} first. */
public final class Outcome {

  /** Whether the request took effect. */
  public enum Kind {
    /** It succeeded. {@link Outcome#response()} has the answer. */
    DONE,
    /**
     * It was refused and had no effect. The same request would be refused again. {@link
     * Outcome#response()} says why.
     */
    REFUSED,
    /** The client gave up, and no try can have had an effect. It is safe to send it again. */
    NOT_DONE,
    /**
     * It may have taken effect. Send the same request with the same key again later, or look up
     * what happened. A new key could do it twice.
     */
    UNKNOWN
  }

  private final Kind kind;
  private final Optional<String> key;
  private final int tries;
  private final Try last;

  Outcome(Kind kind, Optional<String> key, int tries, Try last) {
    this.kind = kind;
    this.key = key;
    this.tries = tries;
    this.last = last;
  }

  /** {@return whether the request took effect} */
  public Kind kind() {
    return kind;
  }

  /** {@return the key of all tries; empty for a safe method, such as GET} */
  public Optional<String> key() {
    return key;
  }

  /** {@return how often the client tried to send the request, 0 or more} */
  public int tries() {
    return tries;
  }

  /**
   * {@return the answer to the last try; always present if done or refused} If the outcome is
   * unknown, this answer says nothing about the earlier tries.
   */
  public Optional<HttpResponse<byte[]>> response() {
    return last.response();
  }

  /** {@return the body of the last answer as UTF-8; empty if there is no answer} */
  public String text() {
    return response().map(response -> new String(response.body(), UTF_8)).orElse("");
  }

  /** {@return whether the last answer is the stored answer to an earlier request with this key} */
  public boolean replayed() {
    return response().map(response -> Verdict.isReplay(response.headers())).orElse(false);
  }

  /** {@return the problem in the last answer; empty if that is not a problem of Justonce} */
  public Optional<Problem> problem() {
    return last.problem();
  }

  /** {@return how long the last answer asks to wait before the next try, if it does} */
  public Optional<Duration> retryAfter() {
    return last.retryAfter();
  }

  /** {@return why there is no answer; empty if there is one} */
  public Optional<Throwable> failure() {
    return last.failure();
  }

  /** {@return one line for a log, without bodies or credentials} */
  @Override
  public String toString() {
    String end =
        response()
            .map(answer -> answer.statusCode() + problem().map(p -> " " + p.code()).orElse(""))
            .orElseGet(() -> failure().orElseThrow().toString());
    return kind
        + key.map(value -> " under key " + value).orElse("")
        + " after "
        + (tries == 1 ? "1 try: " : tries + " tries: ")
        + end;
  }
}
