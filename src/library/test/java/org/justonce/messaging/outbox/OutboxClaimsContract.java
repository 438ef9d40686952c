package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Lifetime;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.TestedMessaging;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.outbox.OutboxClaims.Claimed;

/** What relays are promised of one another, on any database. */
abstract class OutboxClaimsContract {

  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final int MANY = 100;

  @AutoClose private final Rivals rivals = new Rivals();
  private TestDatabase database;
  private OutboxRows outbox;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM outbox");
    outbox = new OutboxRows(database);
  }

  private static List<WaitingEvent> all(Claimed claimed) {
    return claimed.streams().stream().flatMap(List::stream).toList();
  }

  @Test
  void eventsComeByTheirStreamsInTheOrderOfTheirSequence() {
    outbox.append("e1", "a", 1);
    outbox.append("e2", "b", 1);
    outbox.append("e3", "a", 2);
    outbox.append("e4", "a", 3);
    Claimed claimed = outbox.claim("me", LONG, OutboxClaims.START, MANY);
    assertThat(claimed.streams())
        .usingRecursiveComparison()
        .ignoringFieldsOfTypes(Instant.class)
        .isEqualTo(
            List.of(
                List.of(
                    new WaitingEvent("e1", "a", 1, "test", "payload of e1", null),
                    new WaitingEvent("e3", "a", 2, "test", "payload of e3", null),
                    new WaitingEvent("e4", "a", 3, "test", "payload of e4", null)),
                List.of(new WaitingEvent("e2", "b", 1, "test", "payload of e2", null))));
    assertThat(claimed.late()).isPositive();
    assertThat(claimed.seen()).isEqualTo(4);
    assertThat(claimed.last()).isEqualTo("e2");
  }

  @Test
  void theOrderIsThatOfTheSequenceAlsoWhenAnotherNodesClockHasMadeTheIds() {
    outbox.append("e9", "a", 1);
    outbox.append("e1", "a", 2);
    outbox.append("e5", "b", 1);
    assertThat(outbox.claimed("me", LONG, MANY))
        .containsExactly(List.of("e5"), List.of("e9", "e1"));
  }

  @Test
  void laterEventsWithSmallerIdsNeverHideTheFirstOnes() {
    outbox.append("e9", "a", 1);
    outbox.append("e1", "a", 2);
    assertThat(outbox.claimed("me", LONG, 1)).containsExactly(List.of("e9"));
  }

  @Test
  void aLimitCutsTheEndsOfStreamsAndTheNextLookGoesOn() {
    outbox.append("e1", "a", 1);
    outbox.append("e2", "a", 2);
    outbox.append("e3", "a", 3);
    outbox.append("e4", "b", 1);
    Claimed first = outbox.claim("me", LONG, OutboxClaims.START, 2);
    assertThat(all(first)).extracting(WaitingEvent::id).containsExactly("e1", "e2");
    Claimed next = outbox.claim("me", LONG, first.last(), 2);
    assertThat(all(next)).extracting(WaitingEvent::id).containsExactly("e4");
    outbox.markSent(all(first));
    assertThat(outbox.claimed("me", LONG, 2)).containsExactly(List.of("e3"));
  }

  @Test
  void nobodyElseGetsAClaimedStreamNorWhatIsAppendedToIt() {
    outbox.append("e1", "a", 1);
    Claimed mine = outbox.claim("me", LONG, OutboxClaims.START, MANY);
    outbox.append("e2", "a", 2);
    outbox.append("e3", "b", 1);
    assertThat(outbox.claimed("another", LONG, MANY)).containsExactly(List.of("e3"));
    assertThat(outbox.claimed("me", LONG, MANY)).isEmpty();

    outbox.markSent(all(mine));
    assertThat(outbox.claimed("another", LONG, MANY)).containsExactly(List.of("e2"));
  }

  @Test
  void aSentEventNeverComesBackAndHoldsNoClaim() {
    outbox.append("e1", "a", 1);
    Claimed mine = outbox.claim("me", LONG, OutboxClaims.START, MANY);
    outbox.markSent(all(mine));
    outbox.markSent(all(mine));
    outbox.release("me", all(mine));
    assertThat(outbox.claimed("another", LONG, MANY)).isEmpty();
    assertThat(outbox.unsent()).isZero();
    assertThat(outbox.held()).isZero();
  }

  @Test
  void aMarkIsForTheNamedEventsAndKeepsAnEarlierTimeOfSending() {
    List.of("e1", "e2", "e3").forEach(id -> outbox.append(id, id, 1));
    List<WaitingEvent> mine = all(outbox.claim("me", LONG, OutboxClaims.START, MANY));
    database.execute("UPDATE outbox SET sent_at = created_at WHERE id = 'e1'");

    outbox.markSent(mine.subList(0, 2));

    assertThat(
            database.number("SELECT count(*) FROM outbox WHERE id = 'e1' AND sent_at = created_at"))
        .isOne();
    assertThat(mine)
        .filteredOn(event -> outbox.find(event.id()).sentAt() == null)
        .extracting(WaitingEvent::id)
        .containsExactly("e3");
  }

  @Test
  void aStreamThatIsGivenBackIsFreeAtOnce() {
    outbox.append("e1", "a", 1);
    Claimed mine = outbox.claim("me", LONG, OutboxClaims.START, MANY);
    outbox.release("me", all(mine));
    assertThat(outbox.claimed("another", LONG, MANY)).containsExactly(List.of("e1"));
  }

  @Test
  void aClaimThatIsOverGoesToWhoeverComesNextAndItsOldOwnerCannotGiveItBack() {
    outbox.append("e1", "a", 1);
    Lifetime claim = Lifetime.startingNow(SHORTEST);
    Claimed old = outbox.claim("old", SHORTEST, OutboxClaims.START, MANY);
    assertThat(all(old)).extracting(WaitingEvent::id).containsExactly("e1");
    claim.awaitEnd(() -> outbox.claimed("next", LONG, MANY).equals(List.of(List.of("e1"))));
    outbox.release("old", all(old));
    assertThat(outbox.claimed("third", LONG, MANY)).isEmpty();
  }

  @Test
  void whatAnOldOwnerHasSentIsSentWhoeverHasTheClaim() {
    outbox.append("e1", "a", 1);
    outbox.append("e2", "a", 2);
    Lifetime claim = Lifetime.startingNow(SHORTEST);
    Claimed old = outbox.claim("old", SHORTEST, OutboxClaims.START, MANY);
    claim.awaitEnd(() -> !outbox.claimed("next", LONG, MANY).isEmpty());
    outbox.markSent(all(old).subList(0, 1));
    assertThat(outbox.claimed("third", LONG, MANY)).containsExactly(List.of("e2"));
  }

  @Test
  void eachStreamGoesToOneOfManyRelays() {
    for (int i = 0; i < MANY; i++) {
      outbox.append("e%03d-1".formatted(i), "stream-" + i, 1);
      outbox.append("e%03d-2".formatted(i), "stream-" + i, 2);
    }
    List<List<List<String>>> taken =
        rivals.race(8, () -> outbox.claimed(Thread.currentThread().getName(), LONG, 2 * MANY));
    List<String> heads = new ArrayList<>();
    taken.forEach(streams -> streams.forEach(stream -> heads.add(stream.get(0))));
    Set<String> different = new TreeSet<>(heads);
    assertThat(different).hasSize(MANY);
    assertThat(heads).hasSize(MANY);
  }

  @Test
  void anEventThatIsNotCommittedIsNotSent() {
    database.rollBack(
        em -> {
          TestedMessaging.append(em, new EventOwner(), "e1", "a", 1);
          return null;
        });
    assertThat(outbox.claimed("me", LONG, MANY)).isEmpty();
  }
}
