package org.justonce.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.justonce.idempotency.claim.StoredResults;
import org.justonce.platform.Log;
import org.justonce.text.StoredText;

/**
 * Runs any code once per key, and gives every later call its result. It is for servlets, Faces
 * actions, timers and batch steps; a REST operation has {@link Idempotent}.
 *
 * {@snippet :
 * Invoice invoice = once.call("fees", month, Duration.ofDays(400), Invoice.class, () -> bill(month));
 * }
 *
 * <p>The effect and its result commit together, in the caller's transaction or a new one. If the
 * effect throws anything, also a checked exception, that transaction is rolled back and the key
 * stays free. A concurrent call waits for the first, and then gets its result.
 *
 * <p>Only the key tells calls apart. So it must name all that makes a call another one, and a key
 * that comes from a browser must be combined with the user's name.
 */
@ApplicationScoped
public class Once {

  private static final Log LOG = Log.of(Once.class);

  private static final int MAX_KEY_LENGTH = 255;
  private static final int MAX_RETENTION_DAYS = 3650;

  @Inject private StoredResults results;

  private volatile Jsonb jsonb;

  /** For the container. */
  public Once() {}

  Once(StoredResults results) {
    this.results = results;
  }

  /** Code with a result, which may throw a checked exception. */
  @FunctionalInterface
  public interface Effect<T, E extends Exception> {
    T call() throws E;
  }

  /** Code without a result, which may throw a checked exception. */
  @FunctionalInterface
  public interface Action<E extends Exception> {
    void run() throws E;
  }

  /** Another call with the same key is still running. Nothing was run or stored. */
  public static class KeyInUseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** For a key of the given scope. The key itself is left out, as it may name a person. */
    public KeyInUseException(String scope) {
      super("A call with this key is still running in the scope " + scope + ". Try again later.");
    }
  }

  /**
   * Runs the effect unless the key has a result, and returns the key's result.
   *
   * <p>The result is stored as JSON, by JSON-B. The first caller also gets what is read back from
   * that, so all callers see the same, and none gets a managed entity.
   *
   * <p>Transaction: required.
   *
   * @param scope what the keys are for, 1 to 59 characters; keys of different scopes are different
   * @param key 1 to 255 characters. Neither has control characters, or a space at either end
   * @param retention how long the result counts, from a second to 3,650 days; afterwards the effect
   *     runs again
   * @param type of the result, such as a record, a string or an array; the result may be null
   * @throws E what the effect has thrown
   * @throws KeyInUseException when another call still holds the key after five seconds; on Derby,
   *     after its lock timeout
   * @throws IllegalArgumentException for a scope, key or retention outside these limits
   * @throws jakarta.json.bind.JsonbException when the result cannot be written, or read back
   * @throws jakarta.persistence.PersistenceException when the database fails, or the transaction
   *     cannot commit
   */
  public <T, E extends Exception> T call(
      String scope, String key, Duration retention, Class<T> type, Effect<T, E> effect) throws E {
    requireName("scope", scope, StoredResults.MAX_SCOPE_LENGTH);
    requireName("key", key, MAX_KEY_LENGTH);
    if (retention.toSeconds() < 1 || retention.toDays() > MAX_RETENTION_DAYS) {
      throw new IllegalArgumentException("The retention must be from a second to 3,650 days.");
    }
    Supplier<byte[]> storable =
        () -> {
          byte[] json = write(unchecked(effect));
          // A result that no later call could read must not commit.
          read(json, type);
          return json;
        };
    try {
      return read(resultOf(scope, key, retention, storable), type);
    } catch (CheckedFailure e) {
      throw e.<E>original();
    }
  }

  /**
   * As {@link #call}, for code without a result.
   *
   * @return whether this call has run the action
   */
  public <E extends Exception> boolean run(
      String scope, String key, Duration retention, Action<E> action) throws E {
    AtomicBoolean hasRun = new AtomicBoolean();
    call(
        scope,
        key,
        retention,
        Object.class,
        () -> {
          action.run();
          hasRun.set(true);
          return null;
        });
    return hasRun.get();
  }

  /** Internal: where {@link org.justonce.testing.InMemory#once()} replaces the database. */
  protected byte[] resultOf(String scope, String key, Duration retention, Supplier<byte[]> effect) {
    return results.findOrStore(scope, key, retention, effect);
  }

  private static void requireName(String what, String name, int maxLength) {
    if (name == null || name.length() > maxLength || !StoredText.FORM.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "The %s must have 1 to %d characters, no control characters, and no space at either end."
              .formatted(what, maxLength));
    }
  }

  private byte[] write(Object result) {
    return result == null ? new byte[0] : jsonb().toJson(result).getBytes(UTF_8);
  }

  private <T> T read(byte[] json, Class<T> type) {
    return json.length == 0 ? null : jsonb().fromJson(new String(json, UTF_8), type);
  }

  private Jsonb jsonb() {
    if (jsonb == null) {
      synchronized (this) {
        if (jsonb == null) {
          jsonb = JsonbBuilder.create();
        }
      }
    }
    return jsonb;
  }

  @PreDestroy
  void close() {
    try {
      if (jsonb != null) {
        jsonb.close();
      }
    } catch (Exception e) {
      LOG.trace("Cannot close JSON-B", e);
    }
  }

  private static <T> T unchecked(Effect<T, ?> effect) {
    try {
      return effect.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new CheckedFailure(e);
    }
  }

  /** Carries the effect's checked exception out of the transaction, which it rolls back. */
  private static final class CheckedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CheckedFailure(Exception cause) {
      super(cause);
    }

    @SuppressWarnings({
      "unchecked",
      "TypeParameterUnusedInFormals"
    }) // The effect declares no other.
    <E extends Exception> E original() {
      return (E) getCause();
    }
  }
}
