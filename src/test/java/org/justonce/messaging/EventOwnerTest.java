package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.TestDatabase;

/** Tests that applications which share an outbox table each claim only their own events. */
@OnEachDatabase
class EventOwnerTest {
  private static final String RELAY_ID = "01a22e55-cd0a-7039-8cf9-e89c9c73454d";

  private final EventOwner shop = application("sales", "shop", null);
  private final EventOwner bank = application("transfers", "bank", null);
  private TestDatabase database;
  private OutboxRows outbox;

  @BeforeEach
  void emptyOutbox(TestDatabase testDatabase) {
    database = testDatabase;
    database.execute("DELETE FROM outbox");
    outbox = new OutboxRows(database);
  }

  private static EventOwner application(String topic, String name, String ownerSetting) {
    return new EventOwner(
        Optional.ofNullable(topic), Optional.of(name), Optional.ofNullable(ownerSetting));
  }

  private void append(EventOwner owner, String id, String stream, int sequence) {
    database.run(
        em ->
            em.persist(
                new OutboxEvent(
                    id,
                    stream,
                    sequence,
                    "test",
                    "{}",
                    null,
                    StoredInstant.now(),
                    owner.reservation())));
  }

  private List<WaitingEvent> assertClaims(EventOwner owner, String... ids) {
    List<WaitingEvent> events =
        database
            .commit(
                em ->
                    new OutboxClaims(em, owner)
                        .claim(RELAY_ID, Duration.ofMinutes(10), OutboxClaims.START, 3))
            .streams()
            .stream()
            .flatMap(List::stream)
            .toList();
    assertThat(events).extracting(WaitingEvent::id).containsExactly(ids);
    return events;
  }

  @Test
  void anApplicationClaimsItsOwnEventsBehindTheBacklogOfAnother() {
    List.of("e1", "e2", "e3").forEach(id -> append(bank, id, id, 1));
    append(shop, "e4", "a", 1);
    assertClaims(shop, "e4");
    assertClaims(bank, "e1", "e2", "e3");
  }

  @Test
  void aSharedStreamIsSentInTurns() {
    append(shop, "e1", "a", 1);
    append(bank, "e2", "a", 2);
    append(shop, "e3", "a", 3);
    assertClaims(bank);
    outbox.markSent(assertClaims(shop, "e1"));
    assertClaims(shop);
    outbox.markSent(assertClaims(bank, "e2"));
    assertClaims(shop, "e3");
  }

  @Test
  void anEventKeepsItsOwnerWhenAClaimIsReleasedOrRunsOut() {
    append(shop, "e1", "a", 1);
    List<WaitingEvent> claimedEvents = assertClaims(shop, "e1");
    outbox.release("another relay", claimedEvents);
    assertClaims(shop);
    outbox.release(RELAY_ID, claimedEvents);
    assertClaims(bank);
    assertClaims(shop, "e1");
    outbox.endClaims();
    assertClaims(bank);
    assertClaims(shop, "e1");
  }

  @Test
  void aRejectedEventKeepsItsOwnerWhenItIsParkedAndRetried() {
    append(shop, "e1", "a", 1);
    List<WaitingEvent> claimedEvents = assertClaims(shop, "e1");
    assertThat(outbox.find("e1").state()).isEqualTo(StoredEvent.State.BEING_SENT);
    assertThat(outbox.park("e1")).isEqualTo(EventParking.Parking.CLAIMED);
    outbox.rest(RELAY_ID, claimedEvents); // back off, as after a rejection by the broker
    assertThat(outbox.find("e1").state()).isEqualTo(StoredEvent.State.WAITING);
    assertThat(outbox.park("e1")).isEqualTo(EventParking.Parking.PARKED);
    outbox.retry("e1");
    assertClaims(bank);
    assertClaims(shop, "e1");
  }

  @Test
  void anApplicationKeepsItsEventsAfterChangingItsTopicOrNameOrAddingAnOwnerSetting() {
    append(shop, "e1", "a", 1);
    assertClaims(bank);
    for (EventOwner next :
        List.of(
            application("sales.v2", "shop", null),
            application("sales", "shop-2.0", null),
            application("sales", "shop", "one"))) {
      outbox.release(RELAY_ID, assertClaims(next, "e1"));
    }
  }

  @Test
  void anyRelaySendsTheEventsOfAnEarlierReleaseOrOfAnApplicationWithoutATopic() {
    outbox.append("e1", "a", 1);
    append(application(null, "shop", null), "e2", "b", 1);
    outbox.release(RELAY_ID, assertClaims(bank, "e1", "e2"));
    assertClaims(shop, "e1", "e2");
  }

  @Test
  void theOwnerSettingSeparatesSameNamedApplicationsWithOrWithoutATopic() {
    append(application(null, "ROOT", "one"), "e1", "a", 1);
    append(application("events", "ROOT", "other"), "e2", "b", 1);
    assertClaims(application("events", "ROOT", "other"), "e2");
    assertClaims(application("events", "ROOT", "one"), "e1");
  }

  @Test
  void anOldEventOfAnotherApplicationIsFound() {
    outbox.append("e0", "c", 1);
    append(shop, "e1", "a", 1);
    append(bank, "e2", "b", 1);
    database.run(
        em -> {
          assertThat(new OutboxClaims(em, shop).firstOfOthers("e2")).isEmpty();
          assertThat(new OutboxClaims(em, shop).firstOfOthers("e3")).contains("e2");
        });
  }
}
