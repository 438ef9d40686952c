package org.justonce.idempotency.replay;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Ticker;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.key.Fingerprint;

/**
 * The local front of the records: responses that this node has just committed, or just read from
 * the store, are repeated from memory. Duplicates come in bursts; these cost no connection.
 *
 * <p>It cannot invent a replay, since only committed records enter it; it is asked after
 * authentication and roles, under the caller's own tenant; and a response stays for {@value
 * #MAX_AGE_MS} milliseconds at most from when its record was read or written. So if another node
 * deletes the record, this one replays it for no longer than that.
 */
@NodeSingleton
public class RecentResponses {

  public static final long MAX_AGE_MS = 1500;

  /** Rough size of an entry without its texts and bytes. */
  private static final int OVERHEAD_BYTES = 256;

  private final Cache<RecordId, Entry> responses;

  /**
   * A completed record, as it was seen.
   *
   * @param lifeNanos how long it may be repeated
   */
  public record Entry(Fingerprint fingerprint, StoredResponse response, long lifeNanos) {}

  @Inject
  RecentResponses(
      @ConfigProperty(name = "justonce.idempotency.cache-bytes", defaultValue = "16777216")
          long maxBytes) {
    this(maxBytes, Ticker.systemTicker());
  }

  /** With a clock of its own. */
  public RecentResponses(long maxBytes, Ticker clock) {
    responses =
        Caffeine.newBuilder()
            .ticker(clock)
            // to wake another thread for each entry costs more than the cache's own work
            .executor(Runnable::run)
            .maximumWeight(maxBytes)
            .weigher(RecentResponses::bytes)
            .expireAfter(Expiry.writing((RecordId key, Entry entry) -> life(entry)))
            .build();
  }

  private static Duration life(Entry entry) {
    return Duration.ofNanos(entry.lifeNanos());
  }

  private static int bytes(RecordId key, Entry recent) {
    int bytes = OVERHEAD_BYTES + recent.response().body().length;
    for (StoredResponse.Header header : recent.response().headers()) {
      bytes += header.name().length() + header.value().length();
    }
    return bytes + key.tenant().length() + key.key().length();
  }

  /** The response of a record that was valid a moment ago. */
  public Optional<Entry> find(RecordId key) {
    return Optional.ofNullable(responses.getIfPresent(key));
  }

  /**
   * Remembers the response of a committed record.
   *
   * @param remaining the record's remaining retention, when the database was asked
   * @param age the time since the database was asked
   */
  public void remember(
      RecordId key,
      Fingerprint fingerprint,
      StoredResponse response,
      Duration remaining,
      Duration age) {
    Duration life = Duration.ofMillis(MAX_AGE_MS);
    if (remaining.compareTo(life) < 0) {
      life = remaining;
    }
    life = life.minus(age);
    if (life.isNegative() || life.isZero()) {
      return;
    }
    responses.put(key, new Entry(fingerprint, response, life.toNanos()));
  }

  /** Lets go at once of what is over the limits, which otherwise happens a little later. */
  void tidy() {
    responses.cleanUp();
  }
}
