package org.justonce.idempotency.claim;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.PurgeRule;
import org.justonce.dialect.SqlQuery;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Keeps the hashes of completed idempotency keys longer than their records, so that a late retry is
 * rejected instead of running again. While tombstones are disabled, their table is not used.
 *
 * <p>A tombstone commits with the stored response. Only the request that holds a key reads or
 * writes its tombstone, so there is no race with other requests or with the purge of records.
 *
 * <p>Transaction: mandatory, for all methods that use the table.
 */
@NodeSingleton
public class Tombstones {

  static final PurgeRule EXPIRED =
      new PurgeRule(
          "idempotency_tombstone", List.of("key_hash"), "expires_at", Duration.ZERO, "1 = 1");

  private static final String DELETE = "DELETE FROM idempotency_tombstone WHERE key_hash = ?";

  private final Database database;
  private final Optional<Duration> lifetime;

  @Inject
  public Tombstones(
      Database database,
      @ConfigProperty(name = "justonce.idempotency.tombstones") Optional<Duration> lifetime) {
    this.database = database;
    this.lifetime = lifetime;
  }

  /** How long a key is rejected after its retention; empty if tombstones are disabled. */
  public Optional<Duration> lifetime() {
    return lifetime;
  }

  /** Whether the key has an unexpired tombstone. */
  boolean has(RecordId key) {
    if (lifetime.isEmpty()) {
      return false;
    }
    String sql =
        "SELECT key_hash FROM idempotency_tombstone WHERE key_hash = ? AND expires_at > "
            + database.now();
    return !database.read(new SqlQuery<>(sql, row -> true), DownstreamKey.of(key)).isEmpty();
  }

  /** Stores a tombstone for the key, replacing an expired one. */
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

  public void remove(RecordId key) {
    if (lifetime.isPresent()) {
      database.execute(DELETE, DownstreamKey.of(key));
    }
  }
}
