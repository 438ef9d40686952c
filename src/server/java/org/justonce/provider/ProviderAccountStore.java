package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Stores each payment provider's state: this deployment's id, the event cursor, and any failure.
 *
 * <p>Transaction: a new one, unless a method says otherwise.
 */
@ApplicationScoped
@Transactional(Transactional.TxType.REQUIRES_NEW)
public class ProviderAccountStore {

  private static final SqlQuery<ProviderAccount> ACCOUNT =
      new SqlQuery<>(
          """
          SELECT installation, event_cursor, reconciled_at, failing_since, failure, denied, last_webhook_at
          FROM provider_account WHERE provider = ?""",
          row ->
              new ProviderAccount(
                  row.getString(1),
                  row.getString(2),
                  StoredInstant.of(row.getTimestamp(3)),
                  StoredInstant.of(row.getTimestamp(4)),
                  row.getString(5),
                  row.getString(6),
                  StoredInstant.of(row.getTimestamp(7))));

  private static final SqlQuery<Instant> FIRST_ATTEMPT_TIME =
      new SqlQuery<>(
          "SELECT COALESCE(MIN(begun_at), CURRENT_TIMESTAMP) FROM payment_attempt WHERE provider = ?",
          row -> row.getTimestamp(1).toInstant());

  private Database database;

  /** For the container. */
  public ProviderAccountStore() {}

  @Inject
  public ProviderAccountStore(Database database) {
    this.database = database;
  }

  public ProviderAccount findOrCreate(String provider) {
    return readOrInsert(provider);
  }

  /** The id with which this installation tags its payments. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  public String installationId(String provider) {
    return readOrInsert(provider).installationId();
  }

  /** Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  public ProviderAccount findOrCreateInCallerTransaction(String provider) {
    return readOrInsert(provider);
  }

  /** Locks the row until the transaction ends. Transaction: mandatory. */
  @Transactional(Transactional.TxType.MANDATORY)
  public void lock(String provider) {
    readOrInsert(provider);
    update(provider, "installation = installation");
  }

  /** A new account's event cursor starts at the provider's first payment attempt. */
  private ProviderAccount readOrInsert(String provider) {
    List<ProviderAccount> found = database.read(ACCOUNT, provider);
    if (found.isEmpty()) {
      database.insertIfAbsent(
          """
          INSERT INTO provider_account (provider, installation, event_cursor, events_due_at, next_run_at)
          VALUES (?, ?, ?, ?, CURRENT_TIMESTAMP)""",
          provider,
          Identifiers.next(),
          String.valueOf(database.read(FIRST_ATTEMPT_TIME, provider).get(0).getEpochSecond()),
          Timestamp.from(Instant.EPOCH));
      found = database.read(ACCOUNT, provider);
    }
    return found.get(0);
  }

  /** Moves the cursor past processed events. Moving it back only repeats some events. */
  public void advanceCursor(String provider, String cursor) {
    update(provider, "event_cursor = ?", cursor);
  }

  /** Records that a poll has read all events, and which permissions the API key lacks. */
  public void recordPoll(String provider, Duration interval, String missingPermissions) {
    update(
        provider,
        "denied = ?, reconciled_at = CURRENT_TIMESTAMP, events_due_at = "
            + database.nowPlus(interval),
        missingPermissions);
  }

  public void clearFailure(String provider) {
    database.execute(
        "UPDATE provider_account SET failure = NULL, failing_since = NULL WHERE provider = ? AND failure IS NOT NULL",
        provider);
  }

  /** Records a failure. A rate limit also pauses the provider on all nodes for a backoff. */
  public void recordFailure(String provider, String failure, boolean isRateLimit) {
    String resumesAt =
        isRateLimit
            ? database.nowPlus(Backoff.after(readOrInsert(provider).failingFor()))
            : "CASE WHEN next_run_at > CURRENT_TIMESTAMP THEN next_run_at ELSE CURRENT_TIMESTAMP END";
    update(
        provider,
        "failure = ?, failing_since = COALESCE(failing_since, CURRENT_TIMESTAMP), next_run_at = "
            + resumesAt,
        Log.line(failure));
  }

  /** Makes a poll due now, and ends the backoff after a rate limit. */
  public void schedulePollNow(String provider) {
    update(
        provider,
        "events_due_at = ?, next_run_at = CURRENT_TIMESTAMP",
        Timestamp.from(Instant.EPOCH));
  }

  private void update(String provider, String assignments, Object... values) {
    database.execute(
        "UPDATE provider_account SET " + assignments + " WHERE provider = ?",
        Stream.concat(Stream.of(values), Stream.of(provider)).toArray());
  }

  public void recordWebhook(String provider, Instant at) {
    Instant last = readOrInsert(provider).lastWebhookAt();
    if (last == null || last.isBefore(at)) {
      update(provider, "last_webhook_at = ?", Timestamp.from(at));
    }
  }
}
