package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.EventFilter;
import org.justonce.messaging.EventParking;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.OutboxMessage;
import org.justonce.messaging.StoredEvent;
import org.justonce.messaging.TestedMessaging;
import org.justonce.messaging.WaitingEvent;

/** Tests that applications sharing an outbox each claim (lease for sending) only their events. */
@OnEachDatabase
public class EventOwnerTest {
  private static final String RELAY_ID = "01a22e55-cd0a-7039-8cf9-e89c9c73454d";

  private final EventOwner shopApp = application("sales", "shop", null);
  private final EventOwner bankApp = application("transfers", "bank", null);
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
        Optional.ofNullable(topic),
        Optional.empty(),
        Optional.of(name),
        Optional.ofNullable(ownerSetting));
  }

  private void append(EventOwner owner, String id, String stream, int sequence) {
    database.run(em -> TestedMessaging.append(em, owner, id, stream, sequence));
  }

  private List<WaitingEvent> assertClaims(EventOwner owner, String... ids) {
    List<WaitingEvent> events =
        database
            .commit(
                em ->
                    new OutboxClaims(em, owner, new RelayWakeUp())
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
    List.of("e1", "e2", "e3").forEach(id -> append(bankApp, id, id, 1));
    append(shopApp, "e4", "a", 1);
    assertClaims(shopApp, "e4");
    assertClaims(bankApp, "e1", "e2", "e3");
  }

  @Test
  void applicationsTakeTurnsToKeepTheirSharedEventStreamInOrder() {
    append(shopApp, "e1", "a", 1);
    append(bankApp, "e2", "a", 2);
    append(shopApp, "e3", "a", 3);
    assertClaims(bankApp);
    outbox.markSent(assertClaims(shopApp, "e1"));
    assertClaims(shopApp);
    outbox.markSent(assertClaims(bankApp, "e2"));
    assertClaims(shopApp, "e3");
  }

  @Test
  void anEventKeepsItsOwnerWhenAClaimIsReleasedOrExpires() {
    append(shopApp, "e1", "a", 1);
    List<WaitingEvent> claimedEvents = assertClaims(shopApp, "e1");
    outbox.release("another relay", claimedEvents);
    assertClaims(shopApp);
    outbox.release(RELAY_ID, claimedEvents);
    assertClaims(bankApp);
    assertClaims(shopApp, "e1");
    outbox.endClaims(); // Expires all leases.
    assertClaims(bankApp);
    assertClaims(shopApp, "e1");
  }

  @Test
  void aRejectedEventKeepsItsOwnerWhenAnOperatorSuspendsAndRetriesIt() {
    append(shopApp, "e1", "a", 1);
    List<WaitingEvent> claimedEvents = assertClaims(shopApp, "e1");
    assertThat(outbox.find("e1").state()).isEqualTo(StoredEvent.State.BEING_SENT);
    assertThat(outbox.park("e1")).isEqualTo(EventParking.Parking.CLAIMED);
    outbox.rest(RELAY_ID, claimedEvents); // back off, as after a rejection by the broker
    assertThat(outbox.find("e1").state()).isEqualTo(StoredEvent.State.WAITING);
    assertThat(outbox.park("e1")).isEqualTo(EventParking.Parking.PARKED);
    outbox.retry("e1");
    assertClaims(bankApp);
    assertClaims(shopApp, "e1");
  }

  @Test
  void anApplicationKeepsItsEventsAfterChangingItsTopicOrNameOrAddingAnOwnerSetting() {
    append(shopApp, "e1", "a", 1);
    assertClaims(bankApp);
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
    outbox.release(RELAY_ID, assertClaims(bankApp, "e1", "e2"));
    assertClaims(shopApp, "e1", "e2");
  }

  @Test
  void theOwnerSettingSeparatesSameNamedApplicationsWithOrWithoutATopic() {
    append(application(null, "ROOT", "one"), "e1", "a", 1);
    append(application("events", "ROOT", "other"), "e2", "b", 1);
    assertClaims(application("events", "ROOT", "other"), "e2");
    assertClaims(application("events", "ROOT", "one"), "e1");
  }

  private String send(EventOwner owner) {
    Transactions transactions = new Transactions(database);
    return transactions.commit(
        () -> TestedMessaging.outbox(transactions, owner).send(OutboxMessage.to("queue:a")));
  }

  private static EventOwner sendingBy(String factory, String name) {
    return new EventOwner(
        Optional.empty(), Optional.ofNullable(factory), Optional.of(name), Optional.empty());
  }

  @Test
  void aMessageIsSentOnlyByItsApplicationAlsoWithoutATopic() {
    String id = send(sendingBy(null, "shop"));
    assertClaims(bankApp);
    assertClaims(sendingBy(null, "bank"));
    assertClaims(sendingBy(null, "shop"), id);
  }

  @Test
  void aRenamedApplicationKeepsItsMessagesByTheNameOfItsConnectionFactory() {
    String id = send(sendingBy("jms/shop", "shop-1.0"));
    assertClaims(sendingBy("jms/bank", "bank"));
    assertClaims(sendingBy("jms/shop", "shop-1.1"), id);
  }

  /** The relay of 1.3.0 knows the hashes of an event's reservation, and would send it as one. */
  @Test
  void aMessageSharesNoHashWithAnEventOfItsApplication() {
    send(shopApp);
    append(shopApp, "e1", "a", 1);
    assertThat(database.number("SELECT COUNT(DISTINCT SUBSTR(claimed_by, 2, 8)) FROM outbox"))
        .isEqualTo(2);
    assertThat(database.number("SELECT COUNT(DISTINCT SUBSTR(claimed_by, 10, 8)) FROM outbox"))
        .isEqualTo(2);
  }

  @Test
  void withoutATopicAStreamIsSentUpToItsFirstEventThatNamesNoDestination() {
    EventOwner application = sendingBy("jms/shop", "shop");
    Transactions transactions = new Transactions(database);
    Outbox events = TestedMessaging.outbox(transactions, application);
    transactions.commit(
        () -> {
          events.appendTo("queue:a", "a", 1, "test", Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
          events.append("a", 2, "test", Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
          return true;
        });
    database.execute("UPDATE outbox SET destination = NULL"); // as 1.3.0 appends
    EventFilter all = new EventFilter(null, null, null);
    List<String> ids = outbox.list(all, OutboxEvents.Order.OLDEST, null, 2);

    outbox.markSent(assertClaims(application, ids.getFirst()));
    assertClaims(application);
    assertClaims(shopApp, ids.getLast());
  }

  @Test
  void anOldEventOfAnotherApplicationIsFound() {
    outbox.append("e0", "c", 1);
    append(shopApp, "e1", "a", 1);
    append(bankApp, "e2", "b", 1);
    database.run(
        em -> {
          assertThat(new OutboxClaims(em, shopApp, new RelayWakeUp()).firstOfOthers("e2"))
              .isEmpty();
          assertThat(new OutboxClaims(em, shopApp, new RelayWakeUp()).firstOfOthers("e3"))
              .contains("e2");
        });
  }
}
