package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/**
 * Stores the terms of a broker pair, that is, since when each broker has been active. All nodes
 * record their observations here, so a split brain is found even if each node reaches only one
 * broker, and is remembered across restarts.
 */
@ApplicationScoped
public class BrokerTerms {

  /** How long before a term a resend starts: replicas lag, and nodes record a new term late. */
  private static final Duration RESEND_MARGIN = Duration.ofMinutes(5);

  private final Database database;
  private final Consumer<EventsInDoubt> onEventsPossiblyLost;

  /**
   * A period in which a broker is active, by the database's clock.
   *
   * @param seenAt the broker has responded to some node at or after this time
   * @param splitAt since when the other broker is known to be active too; null without a split
   */
  record Term(String address, Instant activeSince, Instant seenAt, Instant splitAt) {}

  /** For the container. */
  BrokerTerms() {
    this(null, (Consumer<EventsInDoubt>) null);
  }

  @Inject
  BrokerTerms(Database database, Event<EventsInDoubt> onEventsPossiblyLost) {
    this(database, (Consumer<EventsInDoubt>) onEventsPossiblyLost::fire);
  }

  BrokerTerms(Database database, Consumer<EventsInDoubt> onEventsPossiblyLost) {
    this.database = database;
    this.onEventsPossiblyLost = onEventsPossiblyLost;
  }

  /** The terms that have not ended, oldest first. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  List<Term> findOpen() {
    return database.read(
        "SELECT address, active_since, seen_at, split_at FROM broker_term ORDER BY active_since",
        row ->
            new Term(
                row.getString(1),
                StoredInstant.of(row.getTimestamp(2)),
                StoredInstant.of(row.getTimestamp(3)),
                StoredInstant.of(row.getTimestamp(4))));
  }

  /** Records that a broker has responded, which may begin its term. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void recordSeen(String address, Instant seenAt) {
    Timestamp time = Timestamp.from(seenAt);
    String update = "UPDATE broker_term SET seen_at = ? WHERE address = ? AND seen_at < ?";
    if (database.execute(update, time, address, time) == 0) {
      database.insertIfAbsent(
          "INSERT INTO broker_term (address, active_since, seen_at) VALUES (?, ?, ?)",
          address,
          time,
          time);
    }
  }

  /** Records that two brokers were active at once. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void recordSplit(String one, String other, Instant at) {
    database.execute(
        "UPDATE broker_term SET split_at = ? WHERE address IN (?, ?) AND split_at IS NULL",
        Timestamp.from(at),
        one,
        other);
  }

  /**
   * Ends the term of a broker that is gone, unless another node has updated or ended the term.
   * After a split, all events sent in that term may be lost, because it is unknown when the brokers
   * were last in sync. Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void end(Term term, String survivorAddress) {
    boolean wasSplit = term.splitAt() != null;
    int deletedRows =
        database.execute(
            "DELETE FROM broker_term WHERE address = ? AND seen_at <= ? AND split_at IS "
                + (wasSplit ? "NOT NULL" : "NULL"),
            term.address(),
            Timestamp.from(term.seenAt()));
    if (deletedRows == 1 && wasSplit) {
      oldestSentSince(term.activeSince().minus(RESEND_MARGIN))
          .map(EventsInDoubt::new)
          .ifPresent(onEventsPossiblyLost);
      database.execute("UPDATE broker_term SET split_at = NULL WHERE address = ?", survivorAddress);
    }
  }

  /** The earliest creation time of the outbox events that were sent since the given time. */
  private Optional<Instant> oldestSentSince(Instant time) {
    return database
        .readWithoutWaiting(
            "SELECT MIN(created_at) FROM outbox WHERE sent_at >= ?",
            row -> Optional.ofNullable(StoredInstant.of(row.getTimestamp(1))),
            Timestamp.from(time))
        .get(0);
  }
}
