package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * The row of each provider: its event cursor, and the lease by which one node at a time reconciles
 * it.
 *
 * <p>Transaction: a new one, unless a method says otherwise.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class ProviderAccounts {

  /** Longer than the three calls that may lie between two renewals. */
  private static final Duration LEASE = ProviderSettings.LONGEST_TIMEOUT.multipliedBy(4);

  private static final SqlQuery<ProviderAccount> ACCOUNT =
      new SqlQuery<>(
          """
          SELECT installation, event_cursor, CASE WHEN events_due_at <= CURRENT_TIMESTAMP THEN 1 ELSE 0 END,
            reconciled_at, failing_since, failure, denied, last_webhook_at
          FROM provider_account WHERE provider = ?""",
          row ->
              new ProviderAccount(
                  row.getString(1),
                  row.getString(2),
                  row.getInt(3) == 1,
                  StoredInstant.of(row.getTimestamp(4)),
                  StoredInstant.of(row.getTimestamp(5)),
                  row.getString(6),
                  row.getString(7),
                  StoredInstant.of(row.getTimestamp(8))));

  private static final SqlQuery<Instant> FIRST_ATTEMPT =
      new SqlQuery<>(
          "SELECT COALESCE(MIN(begun_at), CURRENT_TIMESTAMP) FROM payment_attempt WHERE provider = ?",
          row -> row.getTimestamp(1).toInstant());

  private Database database;

  /** For the container. */
  public ProviderAccounts() {}

  @Inject
  ProviderAccounts(Database database) {
    this.database = database;
  }

  /**
   * One node's turn.
   *
   * @param account as it was at the claim
   */
  record Lease(String provider, String owner, ProviderAccount account) {}

  /** The row of a configured provider; made now if there is none. */
  public ProviderAccount of(String provider) {
    return readOrAdd(provider);
  }

  /** The mark of our payments at the provider. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  String installation(String provider) {
    return readOrAdd(provider).installation();
  }

  /** Events are read from the first payment that was opened there. */
  private ProviderAccount readOrAdd(String provider) {
    List<ProviderAccount> found = database.read(ACCOUNT, provider);
    if (found.isEmpty()) {
      database.insertIfAbsent(
          """
          INSERT INTO provider_account (provider, installation, event_cursor, events_due_at, next_run_at)
          VALUES (?, ?, ?, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)""",
          provider,
          Identifiers.next(),
          String.valueOf(database.read(FIRST_ATTEMPT, provider).get(0).getEpochSecond()));
      found = database.read(ACCOUNT, provider);
    }
    return found.get(0);
  }

  /** Empty while another node has the lease, and during a backoff. */
  Optional<Lease> claim(String provider) {
    readOrAdd(provider);
    String owner = Identifiers.next();
    int claimed =
        database.execute(
            "UPDATE provider_account SET owner = ?, next_run_at = %s WHERE %s"
                .formatted(
                    database.nowPlus(LEASE),
                    database.unlocked(
                        "provider_account",
                        "provider",
                        "provider = ? AND next_run_at <= " + database.now())),
            owner,
            provider);
    return claimed == 1
        ? Optional.of(new Lease(provider, owner, readOrAdd(provider)))
        : Optional.empty();
  }

  /** False when another node has taken the lease over. */
  boolean renew(Lease lease) {
    return set(lease, "next_run_at = " + database.nowPlus(LEASE));
  }

  /** Moves the cursor past events that have been taken. */
  void advance(Lease lease, String cursor) {
    set(lease, "event_cursor = ?", cursor);
  }

  /** Notes that a poll has read all events, and what the API key was denied. */
  void polled(Lease lease, Duration interval, String denied) {
    set(lease, "denied = ?, events_due_at = " + database.nowPlus(interval), denied);
  }

  /** Ends a turn in which nothing failed. */
  void release(Lease lease, boolean hasPolled) {
    set(
        lease,
        "owner = NULL, failure = NULL, failing_since = NULL, next_run_at = CURRENT_TIMESTAMP"
            + (hasPolled ? ", reconciled_at = CURRENT_TIMESTAMP" : ""));
  }

  /** Ends a turn that failed; no node begins another before the backoff is over. */
  void backOff(Lease lease, String failure, Duration backoff) {
    set(
        lease,
        "owner = NULL, failure = ?, failing_since = COALESCE(failing_since, CURRENT_TIMESTAMP), next_run_at = "
            + database.nowPlus(backoff),
        Log.line(failure));
  }

  private boolean set(Lease lease, String columns, Object... values) {
    return database.execute(
            "UPDATE provider_account SET " + columns + " WHERE provider = ? AND owner = ?",
            Stream.concat(Stream.of(values), Stream.of(lease.provider(), lease.owner())).toArray())
        == 1;
  }

  /** Has a node poll the provider within seconds, also during a backoff. */
  public void pollNow(String provider) {
    database.execute(
        """
        UPDATE provider_account SET events_due_at = CURRENT_TIMESTAMP,
          next_run_at = CASE WHEN owner IS NULL THEN CURRENT_TIMESTAMP ELSE next_run_at END
        WHERE provider = ?""",
        provider);
  }

  void noteWebhook(String provider, Instant at) {
    Instant last = readOrAdd(provider).lastWebhookAt();
    if (last == null || last.isBefore(at)) {
      database.execute(
          "UPDATE provider_account SET last_webhook_at = ? WHERE provider = ?",
          Timestamp.from(at),
          provider);
    }
  }
}
