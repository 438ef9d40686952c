package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.EventParking.Parking;
import org.justonce.messaging.EventParking.Retry;
import org.justonce.messaging.EventParking.Retry.Outcome;
import org.justonce.messaging.OutboxEvents.Order;
import org.justonce.messaging.StoredEvent.State;
import org.justonce.messaging.outbox.OutboxClaims;
import org.justonce.messaging.outbox.OutboxClaims.Claimed;
import org.justonce.messaging.outbox.OutboxRows;
import org.justonce.sql.Identifiers;

/** What operators and relays are promised of one another, on any database. */
@OnEachDatabase
class OutboxEventsTest {

  private static final Duration LONG = Duration.ofMinutes(10);
  private static final int MANY = 100;
  private static final EventFilter ALL = new EventFilter(null, null, null);

  @AutoClose private final Rivals rivals = new Rivals();
  private TestDatabase database;
  private OutboxRows outbox;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM outbox");
    outbox = new OutboxRows(database);
  }

  private Claimed claim(String owner) {
    return outbox.claim(owner, LONG, OutboxClaims.START, MANY);
  }

  private static List<WaitingEvent> all(Claimed claimed) {
    return claimed.streams().stream().flatMap(List::stream).toList();
  }

  private List<List<String>> claimed(String owner) {
    return outbox.claimed(owner, LONG, MANY);
  }

  private void appendThree() {
    outbox.append("e1", "a", 1);
    outbox.append("e2", "a", 2);
    outbox.append("e3", "a", 3);
  }

  private Outcome retry(String id) {
    return outbox.retry(id).outcome();
  }

  @Test
  void aParkedHeadAndWhatComesAfterItIsNotSentUntilItIsRetried() {
    appendThree();
    outbox.append("e4", "b", 1);
    assertThat(outbox.park("e1")).isEqualTo(Parking.PARKED);
    assertThat(outbox.find("e1").state()).isEqualTo(State.PARKED);
    assertThat(outbox.find("e1").parkedAt()).isNotNull();
    assertThat(outbox.find("e2").state()).isEqualTo(State.WAITING);
    Claimed others = claim("me");
    assertThat(all(others)).extracting(WaitingEvent::id).containsExactly("e4");
    outbox.markSent(all(others));
    outbox.endClaims();
    assertThat(claimed("me")).isEmpty();
    assertThat(outbox.park("e1")).isEqualTo(Parking.ALREADY_PARKED);

    assertThat(outbox.retry("e1")).isEqualTo(new Retry(Outcome.RETRIED, null, true));
    assertThat(claimed("me")).containsExactly(List.of("e1", "e2", "e3"));
  }

  @Test
  void eventsAreListedByTheirTimeAlsoBehindOneThatIsPurged() {
    String purged = Identifiers.before(Instant.parse("2021-01-01T00:00:00Z"));
    outbox.append("e1", "a", 1);
    outbox.append("e2", "b", 1);
    database.execute("UPDATE outbox SET created_at = '2020-01-01 00:00:00' WHERE id = 'e2'");
    for (EventFilter filter : List.of(ALL, new EventFilter(State.WAITING, null, null))) {
      assertThat(byTime(filter, OutboxEvents.Order.NEWEST, null)).containsExactly("e1", "e2");
      assertThat(byTime(filter, OutboxEvents.Order.NEWEST, "e1")).containsExactly("e2");
      assertThat(byTime(filter, OutboxEvents.Order.OLDEST, "e2")).containsExactly("e1");
      assertThat(byTime(filter, OutboxEvents.Order.OLDEST, purged)).containsExactly("e1");
    }
  }

  private List<String> byTime(EventFilter filter, OutboxEvents.Order order, String after) {
    return database
        .commit(em -> new OutboxEvents(em).listByTime(filter, order, after, MANY))
        .stream()
        .map(StoredEvent::id)
        .toList();
  }

  @Test
  void whatComesBeforeAParkedEventIsSent() {
    appendThree();
    assertThat(outbox.park("e2")).isEqualTo(Parking.PARKED);
    Claimed first = claim("me");
    assertThat(all(first)).extracting(WaitingEvent::id).containsExactly("e1");
    assertThat(first.seen()).isEqualTo(3);
    outbox.markSent(all(first));
    assertThat(claimed("me")).isEmpty();
    assertThat(outbox.unsent()).isEqualTo(2);
    assertThat(retry("e2")).isEqualTo(Outcome.RETRIED);
    assertThat(claimed("me")).containsExactly(List.of("e2", "e3"));
  }

  @Test
  void ofSeveralParkedEventsOfAStreamEachIsRetriedByItself() {
    appendThree();
    outbox.park("e3");
    outbox.park("e1");
    assertThat(outbox.retry("e3")).isEqualTo(new Retry(Outcome.BEHIND_PARKED, "e1", true));
    assertThat(outbox.retry("e3")).isEqualTo(new Retry(Outcome.BEHIND_PARKED, "e1", false));
    assertThat(outbox.find("e3").state()).isEqualTo(State.WAITING);
    assertThat(claimed("me")).isEmpty();
    assertThat(retry("e1")).isEqualTo(Outcome.RETRIED);
    assertThat(claimed("me")).containsExactly(List.of("e1", "e2", "e3"));
  }

  @Test
  void whatARelayHasIsNeitherParkedNorRetried() {
    appendThree();
    Claimed mine = claim("me");
    assertThat(outbox.find("e1").state()).isEqualTo(State.BEING_SENT);
    assertThat(outbox.find("e1").claimedBy()).isEqualTo("me");
    for (String id : List.of("e1", "e2", "e3")) {
      assertThat(outbox.park(id)).isEqualTo(Parking.CLAIMED);
      assertThat(outbox.retry(id)).isEqualTo(new Retry(Outcome.BEING_SENT, null, false));
    }
    assertThat(claimed("another")).as("the claim stands").isEmpty();
    outbox.markSent(all(mine));
    assertThat(outbox.park("e2")).isEqualTo(Parking.ALREADY_SENT);
    assertThat(outbox.retry("e2")).isEqualTo(new Retry(Outcome.ALREADY_SENT, null, false));
    assertThat(outbox.find("e2").state()).isEqualTo(State.SENT);
  }

  @Test
  void aClaimThatIsOverOrGivenBackKeepsNoOperatorOut() {
    appendThree();
    claim("dead");
    outbox.endClaims();
    assertThat(outbox.find("e1").state()).isEqualTo(State.WAITING);
    assertThat(outbox.park("e1")).isEqualTo(Parking.PARKED);
    retry("e1");
    outbox.release("me", all(claim("me")).subList(0, 1));
    assertThat(outbox.park("e1")).isEqualTo(Parking.PARKED);
  }

  @Test
  void whatAPausedRelayHasSentIsSentThoughItWasParkedMeanwhile() {
    appendThree();
    Claimed paused = claim("paused");
    outbox.endClaims();
    assertThat(outbox.park("e1")).isEqualTo(Parking.PARKED);
    outbox.markSent(all(paused).subList(0, 1));
    assertThat(outbox.find("e1").state()).isEqualTo(State.SENT);
    assertThat(outbox.find("e1").parkedAt()).isNull();
    assertThat(database.number("SELECT count(*) FROM outbox WHERE parked_at IS NOT NULL")).isZero();
    assertThat(claimed("me")).containsExactly(List.of("e2", "e3"));
  }

  @Test
  void aRefusedEventRestsForRelaysButIsParkedAndRetriedByOperators() {
    appendThree();
    List<WaitingEvent> refused = all(claim("me")).subList(0, 1);
    outbox.rest("me", refused);
    assertThat(claimed("another")).as("it rests").isEmpty();
    assertThat(outbox.find("e1").state()).isEqualTo(State.WAITING);
    assertThat(retry("e2")).as("of another event of the stream").isEqualTo(Outcome.RETRIED);
    outbox.rest("me", all(claim("me")).subList(0, 1));
    assertThat(outbox.park("e1")).isEqualTo(Parking.PARKED);
    assertThat(retry("e1")).isEqualTo(Outcome.RETRIED);
    assertThat(claimed("another")).containsExactly(List.of("e1", "e2", "e3"));
    outbox.rest("me", refused);
    assertThat(outbox.find("e1").claimedBy())
        .as("only its owner lets it rest")
        .isEqualTo("another");
  }

  @Test
  void whatIsNotThereIsNeitherParkedNorRetried() {
    assertThat(outbox.park("e1")).isEqualTo(Parking.UNKNOWN);
    assertThat(outbox.retry("e1")).isEqualTo(new Retry(Outcome.UNKNOWN, null, false));
  }

  @Test
  void aRelayThatMeetsTheOperatorSendsWhatComesBeforeThenOrAtItsNextLook() {
    appendThree();
    Future<List<List<String>>> relay =
        database.commit(
            em -> {
              assertThat(new EventParking(em).park("e2")).isEqualTo(Parking.PARKED);
              Future<List<List<String>>> claiming = rivals.start(() -> claimed("me"));
              await().until(() -> claiming.isDone() || database.someoneWaitsForALock());
              return claiming;
            });
    List<List<String>> met = Rivals.result(relay);
    assertThat(met.isEmpty() ? claimed("me") : met).containsExactly(List.of("e1"));
  }

  @Test
  void aRelayThatWantsAHeadThatIsParkedAtThisMomentDoesNotGetIt() {
    appendThree();
    Future<List<List<String>>> relay =
        database.commit(
            em -> {
              assertThat(new EventParking(em).park("e1")).isEqualTo(Parking.PARKED);
              Future<List<List<String>>> claiming = rivals.start(() -> claimed("me"));
              await().until(() -> claiming.isDone() || database.someoneWaitsForALock());
              return claiming;
            });
    assertThat(Rivals.result(relay)).isEmpty();
    assertThat(outbox.held()).isZero();
  }

  @Test
  void anOperatorWhoComesSecondIsToldThatARelayHasTheStream() {
    appendThree();
    Future<Parking> operator =
        database.commit(
            em -> {
              new OutboxClaims(em).claim("me", LONG, OutboxClaims.START, MANY);
              Future<Parking> parking = rivals.start(() -> outbox.park("e2"));
              await().until(() -> parking.isDone() || database.someoneWaitsForALock());
              return parking;
            });
    assertThat(Rivals.result(operator)).isEqualTo(Parking.CLAIMED);
    assertThat(outbox.find("e2").parkedAt()).isNull();
  }

  @Test
  void anOperatorWhoComesWhileAPausedRelayMarksTheHeadGoesOnWithTheNextHead() {
    appendThree();
    Claimed mine = claim("me");
    outbox.endClaims();
    Future<Parking> operator =
        database.commit(
            em -> {
              new OutboxClaims(em).markSent(all(mine).subList(0, 1));
              Future<Parking> parking = rivals.start(() -> outbox.park("e3"));
              await().until(() -> parking.isDone() || database.someoneWaitsForALock());
              return parking;
            });
    assertThat(Rivals.result(operator)).isEqualTo(Parking.PARKED);
    assertThat(claimed("me")).containsExactly(List.of("e2"));
  }

  /** The relay starts behind the locked head, so it reads an event before its predecessor. */
  @Test
  void aRelayDoesNotDeadlockWithAnOperatorWhoHasLockedTheHead() {
    appendThree();
    Future<Claimed> relay =
        database.commit(
            em -> {
              new EventParking(em).retry("e1");
              Future<Claimed> claiming = rivals.start(() -> outbox.claim("me", LONG, "e1", MANY));
              await().until(() -> claiming.isDone() || database.someoneWaitsForALock());
              assertThat(new EventParking(em).park("e2")).isEqualTo(Parking.PARKED);
              return claiming;
            });
    assertThat(all(Rivals.result(relay))).isEmpty();
    assertThat(claimed("me")).containsExactly(List.of("e1"));
  }

  @Test
  void aRelayClaimsNothingOnTheBasisOfChangesThatAreRolledBack() {
    appendThree();
    List<WaitingEvent> head = all(claim("other")).subList(0, 1);
    Future<Claimed> relay =
        database.rollBack(
            em -> {
              new OutboxClaims(em).markSent(head);
              em.createNativeQuery("UPDATE outbox SET stream = 'b' WHERE id = 'e3'")
                  .executeUpdate();
              Future<Claimed> claiming = rivals.start(() -> claim("me"));
              await().until(() -> claiming.isDone() || database.someoneWaitsForALock());
              return claiming;
            });
    Claimed claimed = Rivals.result(relay);
    assertThat(claimed.streams()).isEmpty();
    assertThat(claimed.seen()).isZero();
  }

  /** Whatever comes first: what was parked is not claimed, and what is claimed was not parked. */
  @Test
  void ofRelaysAndOperatorsWhoRaceNobodySendsWhatIsParked() {
    List<String> toPark = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      outbox.append("e%03d-1".formatted(i), "stream-" + i, 1);
      outbox.append("e%03d-2".formatted(i), "stream-" + i, 2);
      toPark.add(0, "e%03d-%d".formatted(i, 1 + i % 2));
    }
    Future<List<String>> operator =
        rivals.start(
            () -> toPark.stream().filter(id -> outbox.park(id) == Parking.PARKED).toList());
    List<String> claimed = new ArrayList<>();
    for (int looks = 0; looks < MANY || !operator.isDone(); looks++) {
      outbox.claimed("relay-" + looks, LONG, 4).forEach(claimed::addAll);
    }
    List<String> parked = Rivals.result(operator);
    assertThat(claimed).doesNotHaveDuplicates().noneMatch(parked::contains);
    assertThat(database.number("SELECT count(*) FROM outbox WHERE parked_at IS NOT NULL"))
        .isEqualTo(parked.size());
  }

  @Test
  void operatorsWhoRetryAtOnceAllHearThatItIsRetried() {
    appendThree();
    outbox.park("e1");
    List<Retry> retries = rivals.race(4, () -> outbox.retry("e1"));
    assertThat(retries).extracting(Retry::outcome).containsOnly(Outcome.RETRIED);
    assertThat(claimed("me")).containsExactly(List.of("e1", "e2", "e3"));
  }

  @Test
  void eventsAreFoundByStateStreamAndTypeInPages() {
    appendThree();
    outbox.append("e4", "b", 1);
    outbox.append("e5", "c", 1);
    outbox.park("e1");
    outbox.markSent(all(outbox.claim("me", LONG, "e4", 1)));
    outbox.claim("me", LONG, OutboxClaims.START, MANY);
    assertThat(outbox.list(ALL, Order.NEWEST, null, MANY))
        .containsExactly("e5", "e4", "e3", "e2", "e1");
    assertThat(outbox.list(ALL, Order.NEWEST, "e4", 2)).containsExactly("e3", "e2");
    assertThat(outbox.list(ALL, Order.OLDEST, "e2", 2)).containsExactly("e3", "e4");
    assertThat(inState(State.WAITING, Order.OLDEST)).containsExactly("e2", "e3");
    assertThat(inState(State.WAITING, Order.NEWEST)).containsExactly("e3", "e2");
    assertThat(inState(State.BEING_SENT, Order.NEWEST)).containsExactly("e4");
    assertThat(inState(State.PARKED, Order.NEWEST)).containsExactly("e1");
    assertThat(inState(State.SENT, Order.NEWEST)).containsExactly("e5");
    assertThat(outbox.list(new EventFilter(null, "a", "test"), Order.OLDEST, null, MANY))
        .containsExactly("e1", "e2", "e3");
    assertThat(outbox.list(new EventFilter(null, "a", "other"), Order.OLDEST, null, MANY))
        .isEmpty();
    assertThat(outbox.list(new EventFilter(State.WAITING, null, null), Order.OLDEST, "e2", MANY))
        .containsExactly("e3");
  }

  private List<String> inState(State state, Order order) {
    List<String> found = outbox.list(new EventFilter(state, null, null), order, null, MANY);
    assertThat(found).allSatisfy(id -> assertThat(outbox.find(id).state()).isEqualTo(state));
    return found;
  }

  @Test
  void aReadOfAnEventTellsOfItsBodyAndForWhichItWaits() {
    appendThree();
    outbox.park("e2");
    outbox.park("e1");
    database.run(
        em -> {
          OutboxEvents events = new OutboxEvents(em);
          StoredEvent.Payload payload = events.payload("e3").orElseThrow();
          assertThat(payload.bytes()).isEqualTo("payload of e3".length());
          assertThat(payload.sha256()).isEqualTo(org.justonce.text.Sha256.hex("payload of e3"));
          assertThat(events.waitsFor(events.find("e3").orElseThrow())).contains("e1");
          assertThat(events.waitsFor(events.find("e1").orElseThrow())).isEmpty();
          assertThat(events.payload("e9")).isEmpty();
          assertThat(events.find("e9")).isEmpty();
        });
  }
}
