package org.justonce.messaging.outbox;

import jakarta.inject.Inject;
import java.sql.Timestamp;
import java.util.List;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.SqlQuery;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.Address;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/**
 * Inserts the rows of the outbox, and has the relay woken at the commit.
 *
 * <p>Transaction: mandatory.
 */
@NodeSingleton
public class OutboxStore {

  private static final String INSERT =
      """
      INSERT INTO outbox
        (id, stream, sequence, type, payload, trace_context, created_at, claimed_by, destination)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)""";

  private record Last(int sequence, boolean isSent) {}

  private static final String LAST_FIRST =
      "SELECT sequence, sent_at FROM outbox WHERE stream = ? ORDER BY sequence DESC";

  private static final SqlQuery<Boolean> ONE =
      new SqlQuery<>("SELECT id FROM outbox WHERE stream = ? AND sequence = ?", _ -> true);

  private final Database database;
  private final RelayWakeUp relay;
  private final EventOwner owner;
  private final OutboxTable table;

  @Inject
  public OutboxStore(Database database, RelayWakeUp relay, EventOwner owner, OutboxTable table) {
    this.database = database;
    this.relay = relay;
    this.owner = owner;
    this.table = table;
  }

  /**
   * Inserts an event under the number that its sender has given it.
   *
   * @return false if its stream has that number already
   */
  public boolean insert(WaitingEvent event) {
    return database.insertIfAbsent(INSERT, insertion(event).values().toArray());
  }

  /**
   * Inserts a message behind the last of its stream. A concurrent transaction that has taken the
   * next number is waited for, so the numbers follow the order of the commits, without gaps.
   */
  public void insertLast(WaitingEvent message) {
    boolean isInserted;
    do {
      isInserted = insert(message.numbered(lastSequence(message.stream()) + 1));
    } while (!isInserted);
  }

  /**
   * Searches without waiting. On Derby, the loser of a number keeps a lock on the winner's row, so
   * senders that waited for earlier rows could deadlock.
   */
  private int lastSequence(String stream) {
    while (true) {
      List<Last> found =
          database.readWithoutWaiting(
              LAST_FIRST + database.firstRows(1),
              row -> new Last(row.getInt(1), row.getTimestamp(2) != null),
              stream);
      if (found.isEmpty()) {
        return 0;
      }
      if (stays(stream, found.getFirst())) {
        return found.getFirst().sequence();
      }
    }
  }

  /**
   * Locks the row if it is sent. Otherwise the purge could delete it before this transaction
   * commits, and another would begin the stream again at 1. The relay needs no sent row. Derby may
   * have shown a row that is not committed, whose transaction is then waited for.
   */
  private boolean stays(String stream, Last last) {
    return last.isSent()
        ? !database.lock(ONE, stream, last.sequence()).isEmpty()
        : database.hasSnapshots() || !database.read(ONE, stream, last.sequence()).isEmpty();
  }

  /** Returns the statement that inserts the event. The caller runs it in this transaction. */
  public SqlChange insertion(WaitingEvent event) {
    relay.afterCommit(event);
    return SqlChange.of(
        INSERT,
        event.id(),
        event.stream(),
        event.sequence(),
        event.type(),
        event.payload(),
        event.traceContext(),
        Timestamp.from(event.createdAt()),
        table.mayBeShared() ? owner.reservationOf(event) : null,
        event.destination().map(Address::toString).orElse(null));
  }
}
