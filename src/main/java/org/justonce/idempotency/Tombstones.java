package org.justonce.idempotency;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.Database;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.PurgeRule;
import org.justonce.platform.SqlChange;
import org.justonce.platform.SqlQuery;

/**
 * The hashes of answered keys, kept beyond their records, so that a late retry is refused and does
 * not run as a new request. While they are switched off, their table is not touched.
 *
 * <p>A tombstone commits with its answer. Only the holder of a key reads or writes it, so neither
 * races with another request or with the purge of records.
 *
 * <p>Transaction: mandatory, for all that touches the table.
 */
@NodeSingleton
class Tombstones {

  static final PurgeRule EXPIRED =
      new PurgeRule(
          "idempotency_tombstone", List.of("key_hash"), "expires_at", Duration.ZERO, "1 = 1");

  private static final String DELETE = "DELETE FROM idempotency_tombstone WHERE key_hash = ?";

  private final Database database;
  private final Optional<Duration> lifetime;

  @Inject
  Tombstones(
      Database database,
      @ConfigProperty(name = "justonce.idempotency.tombstones") Optional<Duration> lifetime) {
    this.database = database;
    this.lifetime = lifetime;
  }

  /** For how long after its retention a key is refused; empty when they are switched off. */
  Optional<Duration> lifetime() {
    return lifetime;
  }

  /** Whether the key was answered before. */
  boolean has(RecordId key) {
    if (lifetime.isEmpty()) {
      return false;
    }
    String live =
        "SELECT key_hash FROM idempotency_tombstone WHERE key_hash = ? AND expires_at > "
            + database.now();
    return !database.read(new SqlQuery<>(live, row -> true), DownstreamKey.of(key)).isEmpty();
  }

  /** Notes that the key is answered now, in place of a tombstone that is over. */
  void set(KeyClaim claim) {
    if (lifetime.isEmpty()) {
      return;
    }
    String hash = DownstreamKey.of(claim.id());
    String insert =
        "INSERT INTO idempotency_tombstone (key_hash, expires_at) VALUES (?, %s)"
            .formatted(database.nowPlus(claim.retention().plus(lifetime.get())));
    database.executeTogether(List.of(SqlChange.of(DELETE, hash), SqlChange.of(insert, hash)));
  }

  /** Forgets that the key was answered. */
  void remove(RecordId key) {
    if (lifetime.isPresent()) {
      database.execute(DELETE, DownstreamKey.of(key));
    }
  }
}
