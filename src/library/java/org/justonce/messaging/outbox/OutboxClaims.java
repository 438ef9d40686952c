package org.justonce.messaging.outbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.sql.LayersUnit;
import org.justonce.sql.StoredInstant;

/**
 * Which relay sends the events of a stream. The claim is on the stream's head, its first unsent
 * event: whoever has it sends the stream, and nobody else until the head is marked as sent, given
 * back, or the claim is over by the database's clock.
 *
 * <p>An event that an operator has parked is not sent, nor what comes after it in its stream; what
 * comes before it is.
 *
 * <p>A relay that was paused may go on sending after its claim is over, beside its successor. Both
 * send in the order of the sequence, each event only after the one before was taken, and the broker
 * drops what it has taken before; so the order holds even then.
 */
@ApplicationScoped
public class OutboxClaims {

  /** Where the first look begins: before every id. */
  public static final String START = "";

  @Inject @LayersUnit private EntityManager entityManager;

  @Inject private Database database;
  @Inject private EventOwner application;
  @Inject private RelayWakeUp commits;

  /** For the container. */
  OutboxClaims() {}

  /** On the given entity manager. */
  public OutboxClaims(EntityManager entityManager) {
    this(entityManager, new EventOwner(), new RelayWakeUp());
  }

  OutboxClaims(EntityManager entityManager, EventOwner application, RelayWakeUp commits) {
    this.commits = commits;
    this.application = application;
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /**
   * What a look at the outbox has brought.
   *
   * @param streams the events of each claimed stream, by their sequence, up to the first that is
   *     parked
   * @param seen how many events waited there, those included that another has claimed or locked,
   *     and those behind a parked one
   * @param last where the next look goes on
   */
  public record Claimed(List<List<WaitingEvent>> streams, int seen, String last) {

    /**
     * How long even the youngest claimed event has waited; zero when there is none. An old one may
     * have been refused again and again, and says nothing about the others.
     */
    Duration late() {
      return streams.stream()
          .flatMap(List::stream)
          .map(WaitingEvent::createdAt)
          .filter(Objects::nonNull)
          .max(Comparator.naturalOrder())
          .map(youngest -> Duration.between(youngest, StoredInstant.now()))
          .filter(waited -> !waited.isNegative())
          .orElse(Duration.ZERO);
    }
  }

  /**
   * Claims streams whose events wait, those that wait longest first.
   *
   * <p>Of relays that want one stream, the one that is first has it; the others leave it out. An
   * operator who parks an event at the same time holds the stream's head, and the stream is left to
   * the next look. A claim skips locked rows, so a node that hangs while it claims or parks holds
   * up no other stream.
   *
   * <p>Transaction: a new one.
   *
   * @param owner the relay, 1 to 36 characters, unlike any other
   * @param duration of the claim, whole seconds, 1 or more
   * @param after {@link Claimed#last} of the look before; {@link #START} to look from the start
   * @param limit events at most, above 0
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public Claimed claim(String owner, Duration duration, String after, int limit) {
    database.connect();
    List<Object[]> rows = backlog().events(after, limit);
    List<List<WaitingEvent>> streams = byStream(rows);
    List<List<WaitingEvent>> own = new ArrayList<>();
    if (!streams.isEmpty()) {
      int[] claimed = claimHeads(owner, duration, streams, rows);
      for (int i = 0; i < claimed.length; i++) {
        if (claimed[i] == 1) {
          own.add(streams.get(i));
        }
      }
    }
    // Parked events are read only after the claim. Before it, an operator could still park one.
    List<List<WaitingEvent>> toSend =
        new ParkedEventFilter(entityManager, database).upToParked(own);
    return new Claimed(toSend, rows.size(), streams.isEmpty() ? START : lastHead(streams));
  }

  private OutboxBacklog backlog() {
    return new OutboxBacklog(entityManager, database, application, commits);
  }

  /**
   * By the ids of their heads, so that relays meet the rows that both want in one order. A stream
   * ends before another application's event.
   */
  private List<List<WaitingEvent>> byStream(List<Object[]> rows) {
    Map<String, List<WaitingEvent>> streams = new LinkedHashMap<>();
    Set<String> ended = new HashSet<>();
    for (Object[] row : rows) {
      WaitingEvent event = (WaitingEvent) row[0];
      if (!application.mayClaim(event, (String) row[1])) {
        ended.add(event.stream());
      } else if (!ended.contains(event.stream())) {
        streams.computeIfAbsent(event.stream(), any -> new ArrayList<>()).add(event);
      }
    }
    return streams.values().stream()
        .sorted(Comparator.comparing(stream -> stream.get(0).id()))
        .toList();
  }

  private static String lastHead(List<List<WaitingEvent>> streams) {
    return streams.get(streams.size() - 1).get(0).id();
  }

  private int[] claimHeads(
      String owner, Duration duration, List<List<WaitingEvent>> streams, List<Object[]> rows) {
    Map<String, String> claimedBy = new HashMap<>();
    rows.forEach(row -> claimedBy.put(((WaitingEvent) row[0]).id(), (String) row[1]));
    return database.updateUnlocked(
        "outbox",
        "id",
        "claimed_by = ?, claimed_until = " + database.nowPlus(duration),
        """
        id = ? AND sent_at IS NULL AND parked_at IS NULL
          AND (claimed_until IS NULL OR claimed_until <= %s)"""
            .formatted(database.now()),
        streams.stream()
            .map(stream -> stream.get(0).id())
            .map(id -> new Object[] {application.claimValue(claimedBy.get(id), owner), id})
            .toList());
  }

  /**
   * Marks events as sent, which ends the claim of their stream, and their being parked. It is true
   * whoever has the claim now, and whatever an operator has said since: the broker has them.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void markSent(Collection<WaitingEvent> events) {
    endWait(events, "NULL");
  }

  /**
   * As {@link #markSent}, together with the expired messages that were skipped among them. Both
   * change at once, so that no row stops waiting before its predecessor.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void markSentAndExpired(Collection<WaitingEvent> sent, Collection<WaitingEvent> expired) {
    endWait(sent, "NULL");
    endWait(expired, "'EXPIRED'");
  }

  private void endWait(Collection<WaitingEvent> events, String dropped) {
    database.executeForEach(
        "UPDATE outbox SET %s, dropped = %s WHERE (sent_at IS NULL OR dropped IS NOT NULL)"
            .formatted(endOfWait(database), dropped),
        events.stream().map(WaitingEvent::id).sorted().toList());
  }

  /** The SQL assignments after which a row no longer waits, and its successor may be sent. */
  public static String endOfWait(Database database) {
    return "sent_at = %s, claimed_by = NULL, claimed_until = NULL, parked_at = NULL"
        .formatted(database.now());
  }

  /**
   * Counts a failed attempt of each event, and keeps its reason for operators.
   *
   * <p>Transaction: a new one.
   *
   * @param reasonsById each of up to 1,024 characters
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void recordFailures(SortedMap<String, String> reasonsById) {
    database.executeBatch(
        "UPDATE outbox SET attempts = COALESCE(attempts, 0) + 1, last_error = ? WHERE id = ?",
        reasonsById.entrySet().stream()
            .map(failure -> new Object[] {failure.getValue(), failure.getKey()})
            .toList());
  }

  /**
   * Gives the claims of streams back whose head was not sent.
   *
   * <p>Transaction: a new one.
   *
   * @param heads of the streams; one that another relay has claimed meanwhile stays with it
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void release(String owner, Collection<WaitingEvent> heads) {
    unclaim(owner, heads, ", claimed_until = NULL");
  }

  /**
   * Lets streams whose head the broker has refused rest until the time of their claim is over.
   * Nobody has them meanwhile: an operator may park the head, or end the rest by a retry.
   *
   * <p>Transaction: a new one.
   *
   * @param heads of the streams; one that another relay has claimed meanwhile stays with it
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void rest(String owner, Collection<WaitingEvent> heads) {
    unclaim(owner, heads, "");
  }

  private void unclaim(String owner, Collection<WaitingEvent> heads, String more) {
    database.executeBatch(
        "UPDATE outbox SET %s WHERE id = ? AND (claimed_by = ? OR claimed_by LIKE ?) AND sent_at IS NULL"
            .formatted(EventOwner.UNCLAIM + more),
        heads.stream()
            .map(WaitingEvent::id)
            .sorted()
            .map(id -> new Object[] {id, owner, EventOwner.claimPattern(owner)})
            .toList());
  }

  /** The first event before this id that waits for another application. Transaction: a new one. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  Optional<String> firstOfOthers(String before) {
    database.connect();
    return backlog().firstHeadOfOthers(before);
  }
}
