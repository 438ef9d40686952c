package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.justonce.fixture.LoggedLines;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.EventParking;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.TestedSender;
import org.justonce.messaging.VmBroker;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;
import org.justonce.throttle.Pace;

/** Relays between a real database and a real broker. A run that never ends is interrupted. */
@OnPostgres
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class RelayTest {

  private static final Duration CLAIM = Duration.ofMinutes(10);
  private static final int BATCH = 10;

  private final HeardPace pace = new HeardPace();
  private final VmBroker broker = new VmBroker();

  private OutboxRows outbox;
  private Relay relay;

  @BeforeEach
  void use(TestDatabase database) {
    database.execute("DELETE FROM outbox");
    outbox = new OutboxRows(database);
    relay = relay("relay", "_AMQ_DUPL_ID");
  }

  @AfterEach
  void end() {

    broker.close();
  }

  private Relay relay(String owner, String duplicateIdProperty) {
    return new Relay(
        owner,
        outbox,
        new Database(),
        sender(duplicateIdProperty),
        Optional.of(VmBroker.TOPIC),
        CLAIM,
        BATCH,
        pace);
  }

  private TransactedSender sender(String duplicateIdProperty) {
    return new TransactedSender(broker.factory(), duplicateIdProperty, true);
  }

  private static OutgoingMessage message(WaitingEvent event) {
    return event.to(VmBroker.TOPIC, event.id());
  }

  private List<String> received(int atLeast) {
    return broker.received(atLeast).stream()
        .map(event -> event.substring(0, event.indexOf(' ')))
        .toList();
  }

  private void appendOrders(int count) {
    IntStream.range(0, count)
        .forEach(
            i -> {
              outbox.append("placed-%03d".formatted(i), "order-" + i, 1);
              outbox.append("paid-%03d".formatted(i), "order-" + i, 2);
            });
  }

  @Test
  void anEventGoesToTheDestinationThatItNames(TestDatabase database) {
    WaitingEvent plain = Outbox.event("a", 1, "test", Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
    outbox.append("e1", "a", 1);
    outbox.append("e2", "a", 2);
    database.execute(
        "UPDATE outbox SET payload = '"
            + TestedSender.boundFor("queue:billing", plain).payload()
            + "' WHERE id = 'e1'");

    try (JMSContext jms = broker.factory().createContext();
        JMSConsumer billing = jms.createConsumer(jms.createQueue("billing"))) {
      relay.run();
      assertThat(billing.receiveBody(String.class, 60_000))
          .startsWith("{\"destination\":\"queue:billing\",\"id\":");
    }
    assertThat(received(1)).containsExactly("e2");
    assertThatThrownBy(() -> TestedSender.boundFor("billing", plain))
        .hasMessageContaining("queue:<name>");
  }

  @Test
  void anEventArrivesWithItsIdAndTypeAndIsMarked() {
    outbox.append("e1", "a", 1);
    relay.run();
    assertThat(broker.received(1)).containsExactly("e1 test: payload of e1");
    assertThat(outbox.unsent()).isZero();
  }

  @Test
  void anEventArrivesInItsTraceAndOneOfAnEarlierReleaseInNone() {
    String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    outbox.append("e1", "a", 1);
    outbox.append("e2", "a", 2);
    outbox.append("e3", "a", 3);
    outbox.trace("e1", parent);
    outbox.trace("e2", parent + " rojo=1,congo=t61 x");
    relay.run();
    assertThat(received(3)).containsExactly("e1", "e2", "e3");
    assertThat(broker.traces())
        .containsExactly(parent + " null", parent + " rojo=1,congo=t61 x", "null null");
  }

  @Test
  void allThatWaitsIsSentEachStreamInItsOrder() {
    appendOrders(50);
    relay.run();
    List<String> received = received(100);
    assertThat(received).hasSize(100).doesNotHaveDuplicates();
    for (int i = 0; i < 50; i++) {
      assertThat(received)
          .containsSubsequence("placed-%03d".formatted(i), "paid-%03d".formatted(i));
    }
    assertThat(outbox.unsent()).isZero();
    assertThat(outbox.held()).isZero();
  }

  @Test
  void onlyABusyRelayLetsEventsGather() {
    outbox.append("e1", "a", 1);
    relay.run();
    assertThat(relay.gathering()).isZero();

    appendOrders(20);
    relay.run();
    assertThat(relay.gathering()).hasMillis(100);
  }

  /** A stream that waits for long is not looked for each time. */
  @Test
  void whatHasWaitedForLongIsFoundWhenItMayBeThere() {
    relay.run();
    outbox.append("01900000-old", "a", 1);
    outbox.append(Identifiers.next(), "b", 1);
    relay.run();
    assertThat(received(1)).hasSize(1).doesNotContain("01900000-old");
    relay.lookFromTheFirst();
    relay.run();
    assertThat(received(2)).endsWith("01900000-old");
  }

  @Test
  void aNewEventOfAnOldOrderIsSentAtOnce() {
    relay.run();
    String id = Identifiers.before(Instant.now().minus(Duration.ofDays(30)));
    outbox.append(id, "a", 1);
    relay.lookBackTo(id);
    relay.run();
    assertThat(outbox.unsent()).isZero();
  }

  @Test
  void thePaceIsToldHowLateEventsAreWhileMoreWaitThanAreSentAtOnce() {
    relay.run();
    appendOrders(BATCH);
    relay.run();
    assertThat(pace.late)
        .as("of the first look, and of one with a full batch")
        .hasSizeGreaterThan(2);
    assertThat(pace.late.get(0)).isZero();
    assertThat(pace.late.get(1)).isPositive();
    assertThat(pace.behind()).as("all is sent").isZero();
  }

  private static final class HeardPace extends Pace {
    private final List<Duration> late = new CopyOnWriteArrayList<>();

    @Override
    public void isWorking(Duration itsLate) {
      late.add(itsLate);
      super.isWorking(itsLate);
    }
  }

  @Test
  void aLongStreamIsSentToItsEndInItsOrder() {
    List<String> ids = IntStream.rangeClosed(1, 35).mapToObj("e%02d"::formatted).toList();
    ids.forEach(id -> outbox.append(id, "a", ids.indexOf(id) + 1));
    relay.run();
    relay.run();
    relay.run();
    relay.run();
    assertThat(received(35)).isEqualTo(ids);
  }

  /** As the client of a broker whose disk is full. */
  @Test
  void aBrokerThatLetsItsSendersWaitDoesNotCountAsReached() {
    Duration claim = Duration.ofSeconds(1);
    Relay hanging =
        new Relay(
            "hanging",
            outbox,
            new Database(),
            sender("any"),
            Optional.of(VmBroker.TOPIC),
            claim,
            BATCH,
            pace);
    hanging.run();
    assertThat(hanging.reachesBroker()).isTrue();
    CompletableFuture<Void> room = broker.holdSenders();
    appendOrders(2);
    CompletableFuture<Void> run =
        CompletableFuture.runAsync(
            () -> {
              // a run whose short claim has ended before its first send sends nothing
              while (!room.isDone()) {
                hanging.run();
              }
            });
    await().until(() -> !hanging.reachesBroker());
    Optional<String> stall = hanging.stall();
    room.complete(null);
    run.join();
    assertThat(stall).get().asString().contains("may be full");
    assertThat(hanging.reachesBroker()).isTrue();
  }

  @Test
  void whatWasSentAndNotMarkedIsSentAgainAndArrivesOnce() {
    appendOrders(2);
    crashAfterSending("_AMQ_DUPL_ID");
    outbox.append("cancelled-000", "order-0", 3);
    relay.run();
    assertThat(received(5)).hasSize(5).doesNotHaveDuplicates();
    assertThat(outbox.unsent()).isZero();
  }

  /** That the broker's id is what makes the difference above. */
  @Test
  void withoutTheDuplicateIdItArrivesTwice() {
    appendOrders(2);
    crashAfterSending("other_property");
    relay("next", "other_property").run();
    assertThat(received(8)).hasSize(8);
  }

  private void crashAfterSending(String duplicateIdProperty) {
    OutboxClaims.Claimed claimed = outbox.claim("crashed", CLAIM, OutboxClaims.START, BATCH);
    sender(duplicateIdProperty)
        .send(claimed.streams(), RelayTest::message, System.nanoTime() + CLAIM.toNanos());
    outbox.release("crashed", claimed.streams().stream().flatMap(List::stream).toList());
  }

  @Test
  void aRelayWhoseClaimIsOverSendsNothingMore() {
    appendOrders(3);
    OutboxClaims.Claimed claimed = outbox.claim("paused", CLAIM, OutboxClaims.START, BATCH);
    TransactedSender.Result<WaitingEvent> result =
        sender("_AMQ_DUPL_ID").send(claimed.streams(), RelayTest::message, System.nanoTime());
    assertThat(result.sent()).isEmpty();
    assertThat(result.left())
        .extracting(WaitingEvent::id)
        .containsExactlyInAnyOrder("placed-000", "placed-001", "placed-002");
    assertThat(result.failure()).isEmpty();
  }

  @Test
  @Tag("landing")
  void whileTheBrokerIsDownNothingIsLostOrHeldAndAfterwardsAllIsSent() {
    appendOrders(4);
    broker.stop();
    assertThatThrownBy(relay::run).isInstanceOf(JMSRuntimeException.class);
    assertThat(outbox.unsent()).isEqualTo(8);
    assertThat(outbox.held()).isZero();
    outbox.append("placed-004", "order-4", 1);
    assertThatThrownBy(relay::run).isInstanceOf(JMSRuntimeException.class);

    broker.start();
    relay.run();
    assertThat(received(9)).hasSize(9).doesNotHaveDuplicates();
    assertThat(outbox.unsent()).isZero();
  }

  @Test
  void anEventThatTheBrokerRefusesHoldsUpItsOwnStreamOnly() {
    appendOrders(4);
    broker.refuse("placed-001");
    relay.run();
    assertThat(received(6)).doesNotContain("placed-001", "paid-001");
    assertThat(outbox.unsent()).isEqualTo(2);
    assertThat(outbox.held()).as("it rests until its claim is over").isEqualTo(1);

    outbox.append("placed-004", "order-4", 1);
    relay.run();
    assertThat(received(7)).contains("placed-004");
  }

  @Test
  void whatFollowsARefusedEventInItsStreamWaitsAndArrivesBehindIt() {
    appendOrders(3);
    outbox.append("cancelled-001", "order-1", 3);
    broker.refuse("paid-001");
    relay.run();
    assertThat(received(5)).contains("placed-001").doesNotContain("paid-001", "cancelled-001");
    assertThat(outbox.unsent()).isEqualTo(2);
    broker.refuseNothing();
    outbox.endClaims();
    relay.run();
    assertThat(received(7)).endsWith("paid-001", "cancelled-001").doesNotHaveDuplicates();
  }

  /** More streams than a batch takes at once, and all before the others. */
  @Test
  void manyRefusedEventsKeepNoOtherStreamBack() {
    appendOrders(30);
    for (int i = 0; i < 28; i++) {
      broker.refuse("placed-%03d".formatted(i));
    }
    relay.run();
    relay.run();
    assertThat(received(4))
        .containsExactlyInAnyOrder("placed-028", "paid-028", "placed-029", "paid-029");
    assertThat(outbox.unsent()).as("none is dropped").isEqualTo(56);
    broker.refuseNothing();
    outbox.endClaims();
    relay.run();
    assertThat(received(60)).hasSize(60).doesNotHaveDuplicates();
  }

  @Test
  void anEventThatTheBrokerRefusesByItselfIsTriedAgain() {
    appendOrders(1);
    broker.refuse("placed-000");
    relay.run();
    assertThat(outbox.held()).isZero();
    broker.refuseNothing();
    relay.run();
    assertThat(received(2)).containsExactly("placed-000", "paid-000");
  }

  /** Whose claim would last for long. */
  @Test
  void aRetryEndsTheRestOfARefusedEvent() {
    appendOrders(4);
    broker.refuse("placed-001");
    relay.run();
    broker.refuseNothing();
    relay.run();
    assertThat(received(6)).as("it rests").doesNotContain("placed-001");
    assertThat(outbox.retry("placed-001").outcome()).isEqualTo(EventParking.Retry.Outcome.RETRIED);
    relay.run();
    assertThat(received(8)).endsWith("placed-001", "paid-001").doesNotHaveDuplicates();
  }

  @Test
  void aRefusedEventThatIsParkedIsNotTriedUntilItIsRetried() {
    appendOrders(4);
    broker.refuse("placed-001");
    relay.run();
    assertThat(outbox.park("placed-001")).isEqualTo(EventParking.Parking.PARKED);
    broker.refuseNothing();
    outbox.endClaims();
    relay.run();
    assertThat(received(6)).doesNotContain("placed-001", "paid-001");
    outbox.retry("placed-001");
    relay.run();
    assertThat(received(8)).endsWith("placed-001", "paid-001").doesNotHaveDuplicates();
    assertThat(outbox.unsent()).isZero();
  }

  @Test
  void aRefusalIsToldOnceThoughItIsTriedAgainAndAgain() {
    try (LoggedLines logged = new LoggedLines(Relay.class)) {
      appendOrders(1);
      broker.refuse("placed-000");
      for (int i = 0; i < 3; i++) {
        relay.run();
      }
      assertThat(logged.records())
          .map(line -> line.getLevel() + " " + line.getMessage())
          .singleElement()
          .asString()
          .contains("WARNING [trace=", "placed-000 (test)", "refused");
    }
  }
}
