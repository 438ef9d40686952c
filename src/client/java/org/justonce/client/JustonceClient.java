package org.justonce.client;

import static java.util.Objects.requireNonNull;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;

/**
 * Sends a request under one idempotency key, and retries it until it gets a final response or the
 * deadline passes. Every attempt has the same key and the same body bytes.
 *
 * <p>A call blocks, and returns an {@link Outcome} whatever the network or the server does. An
 * interrupt ends it at once: it returns what is known so far, and the thread stays interrupted.
 * Safe methods (GET, HEAD, OPTIONS, TRACE) are retried without a key, and their outcome is never
 * unknown.
 *
 * <p>A client is immutable and thread-safe. Make one and share it.
 */
public final class JustonceClient {

  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS", "TRACE");
  private static final Pattern VALID_KEY = Pattern.compile("[\\x21-\\x7E&&[^\",;]]{1,255}");

  private final HttpClient http;
  private final RetrySchedule schedule;
  private final String keyHeader;
  private final Consumer<Outcome> onRetry;

  private JustonceClient(Builder builder) {
    this.http = builder.http == null ? defaultHttp() : builder.http;
    this.schedule =
        new RetrySchedule(
            builder.deadline,
            builder.tryTimeout,
            builder.initialBackoff,
            builder.maxBackoff,
            builder.clock,
            builder.sleeper,
            builder.random);
    this.keyHeader = builder.keyHeader;
    this.onRetry = builder.onRetry;
  }

  /** {@return a client with the defaults that {@link Builder} names} */
  public static JustonceClient create() {
    return builder().build();
  }

  /** {@return a builder with the default settings} */
  public static Builder builder() {
    return new Builder();
  }

  /** {@return a random key, to be stored before the request is sent} */
  public static String newKey() {
    return UUID.randomUUID().toString();
  }

  /**
   * Sends a request under a new key. If the request has the key header already, that key is kept,
   * as by {@link #send(HttpRequest, String)}.
   *
   * @param request its body is read once, into memory; its timeout, if any, is that of each attempt
   * @return what is known of the effect, and the key
   * @throws IllegalArgumentException if the request has the key header twice; nothing is sent
   */
  public Outcome send(HttpRequest request) {
    Optional<String> existingKey = keyOf(request);
    return call(request, existingKey.orElseGet(JustonceClient::newKey), existingKey.isPresent());
  }

  /**
   * Sends a request under your key, which may have been sent before, for example before a crash.
   * The outcome is unknown until a response settles it, even if this call reaches no server.
   *
   * @param request with the same method, path, query and body bytes as before
   * @param key 1 to 255 visible ASCII characters, without quotes, commas and semicolons
   * @return what is known of the effect, also of earlier calls with this key
   * @throws IllegalArgumentException if the key is invalid, or the request has another key; nothing
   *     is sent
   */
  public Outcome send(HttpRequest request, String key) {
    return call(request, requireValidKey(key, request), true);
  }

  /**
   * Sends a request under your key, which nobody has sent before. Unlike {@link #send(HttpRequest,
   * String)}, it can tell that nothing was done when it reaches no server.
   *
   * @param request as for {@link #send(HttpRequest)}
   * @param key 1 to 255 visible ASCII characters, without quotes, commas and semicolons
   * @return what is known of the effect of this call
   * @throws IllegalArgumentException if the key is invalid, or the request has another key; nothing
   *     is sent
   */
  public Outcome sendFirst(HttpRequest request, String key) {
    return call(request, requireValidKey(key, request), false);
  }

  private Outcome call(HttpRequest request, String key, boolean sentBefore) {
    Optional<String> keyToSend =
        SAFE_METHODS.contains(request.method()) ? Optional.empty() : Optional.of(key);
    return new Call(http, schedule, keyToSend, sentBefore).run(request, keyHeader, onRetry);
  }

  private String requireValidKey(String key, HttpRequest request) {
    require(
        VALID_KEY.matcher(key).matches(),
        "A key has 1 to 255 visible ASCII characters, and none of '\"', ',' and ';'");
    require(keyOf(request).orElse(key).equals(key), "The request has another key already");
    return key;
  }

  private Optional<String> keyOf(HttpRequest request) {
    List<String> keys = request.headers().allValues(keyHeader);
    require(keys.size() <= 1, "The request has the key header more than once");
    return keys.stream().findFirst();
  }

  /** Uses HTTP/1.1, because some proxies fail on the JDK's upgrade to HTTP/2 without TLS. */
  private static HttpClient defaultHttp() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(Duration.ofSeconds(3))
        .build();
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** The settings of a client. A builder is not thread-safe. */
  public static final class Builder {

    private static final Duration MAX_DURATION = Duration.ofHours(24);

    private HttpClient http;
    private Duration deadline = Duration.ofSeconds(30);
    private Duration tryTimeout = Duration.ofSeconds(10);
    private Duration initialBackoff = Duration.ofMillis(200);
    private Duration maxBackoff = Duration.ofSeconds(5);
    private String keyHeader = "Idempotency-Key";
    private Consumer<Outcome> onRetry = outcome -> {};
    private InstantSource clock = RetrySchedule.monotonicClock();
    private RetrySchedule.Sleeper sleeper = pause -> TimeUnit.NANOSECONDS.sleep(pause.toNanos());
    private DoubleSupplier random = () -> ThreadLocalRandom.current().nextDouble();

    private Builder() {}

    /**
     * Sets the HTTP client, for your TLS and proxy settings. The default speaks HTTP/1.1 and waits
     * 3 s for a connection.
     *
     * @param http give it a connect timeout below the attempt timeout, or a host that does not
     *     respond makes the outcome unknown
     * @return this builder
     * @throws IllegalArgumentException if it follows redirects: the response or failure of another
     *     request would be mistaken for the result of yours
     */
    public Builder http(HttpClient http) {
      require(
          http.followRedirects() == HttpClient.Redirect.NEVER,
          "The HTTP client must not follow redirects");
      this.http = http;
      return this;
    }

    /**
     * Sets how long a call may take, with all attempts and backoffs. The default is 30 s.
     *
     * @param deadline above zero, at most 24 hours; less than the server remembers a key
     * @return this builder
     * @throws IllegalArgumentException if it is out of range
     */
    public Builder deadline(Duration deadline) {
      this.deadline = requireInRange(deadline, "deadline");
      return this;
    }

    /**
     * Sets how long one attempt may take, to the last byte of the response. The default is 10 s.
     *
     * @param tryTimeout above zero, at most 24 hours
     * @return this builder
     * @throws IllegalArgumentException if it is out of range
     */
    public Builder tryTimeout(Duration tryTimeout) {
      this.tryTimeout = requireInRange(tryTimeout, "try timeout");
      return this;
    }

    /**
     * Sets the backoff between attempts. Each wait is random, from half its ceiling to the ceiling,
     * and is added to {@code Retry-After}. The ceiling doubles with each attempt.
     *
     * @param first the first ceiling, above zero; the default is 200 ms
     * @param longest the highest ceiling, from {@code first} to 24 hours; the default is 5 s
     * @return this builder
     * @throws IllegalArgumentException if one is out of range
     */
    public Builder backoff(Duration first, Duration longest) {
      require(
          requireInRange(first, "first pause").compareTo(requireInRange(longest, "longest pause"))
              <= 0,
          "The first pause must not exceed the longest");
      this.initialBackoff = first;
      this.maxBackoff = longest;
      return this;
    }

    /**
     * Sets the header that carries the key. The default is {@code Idempotency-Key}.
     *
     * @param name one of the server's {@code justonce.idempotency.header-names}; the server ignores
     *     any other, and each retry then takes effect again
     * @return this builder
     * @throws IllegalArgumentException if a request cannot have a header of this name
     */
    public Builder keyHeader(String name) {
      HttpRequest.newBuilder().header(name, "key");
      this.keyHeader = name;
      return this;
    }

    /**
     * Sets a listener that is called before each backoff, for logs and metrics.
     *
     * @param listener gets the outcome so far, on the calling thread; an exception from it ends the
     *     call and reaches the caller
     * @return this builder
     */
    public Builder onRetry(Consumer<Outcome> listener) {
      this.onRetry = requireNonNull(listener);
      return this;
    }

    /** Replaces the clock, the sleeping and the source of jitter, for tests. */
    Builder testTiming(InstantSource clock, RetrySchedule.Sleeper sleeper, DoubleSupplier random) {
      this.clock = clock;
      this.sleeper = sleeper;
      this.random = random;
      return this;
    }

    /** {@return a client with these settings} */
    public JustonceClient build() {
      return new JustonceClient(this);
    }

    private static Duration requireInRange(Duration value, String name) {
      require(
          value.compareTo(Duration.ZERO) > 0 && value.compareTo(MAX_DURATION) <= 0,
          "The " + name + " must be above zero and at most 24 hours");
      return value;
    }
  }
}
