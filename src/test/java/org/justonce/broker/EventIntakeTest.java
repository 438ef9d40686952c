package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.broker.IntakeBroker.TOPIC;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.io.IOCriticalErrorListener;
import org.apache.activemq.artemis.core.paging.PagingStore;
import org.apache.activemq.artemis.core.persistence.OperationContext;
import org.apache.activemq.artemis.core.server.RoutingContext;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.messaging.EventTopic;
import org.justonce.messaging.WaitingEvent;

@Timeout(120)
class EventIntakeTest {
  @TempDir private Path folder;
  private IntakeBroker broker;

  @BeforeEach
  void start() throws Exception {
    broker = new IntakeBroker(folder);
  }

  @AfterEach
  void stop() throws Exception {
    broker.stop();
  }

  @Test
  void aSubscriberGetsTheSameMessageAsByJms() throws Exception {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 a=" + "b".repeat(250);
    WaitingEvent event = new WaitingEvent("a", "order", 1, "order.placed", "\"Größe 😀\"", trace);

    broker.intake.send(TOPIC, List.of(event), inAMinute());
    broker.server.getPostOffice().getDuplicateIDCache(SimpleString.of(TOPIC.name())).clear();
    broker.sendByJms(event);

    List<Message> both = broker.take();
    assertThat(both).hasSize(2);
    assertThat(seen(both.get(0))).containsKey("tracestate").isEqualTo(seen(both.get(1)));
  }

  private static Map<String, Object> seen(Message message) throws JMSException {
    Map<String, Object> seen = new TreeMap<>();
    for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
      seen.put((String) name, message.getObjectProperty((String) name));
    }
    seen.replace("__AMQ_CID", "any connection");
    seen.put("text", ((TextMessage) message).getText());
    seen.put("destination", message.getJMSDestination());
    seen.put("mode", message.getJMSDeliveryMode());
    seen.put("priority", message.getJMSPriority());
    seen.put("expiration", message.getJMSExpiration());
    seen.put("has an id", message.getJMSMessageID() != null);
    seen.put("has a time", message.getJMSTimestamp() > 0);
    return seen;
  }

  @Test
  void whatIsConfirmedOutlastsTheBrokerAndArrivesOnceWhicheverWayItIsRepeated() throws Exception {
    broker.sendByJms(event("a"));
    assertThat(send("a", "b", "c")).containsExactly("a", "b", "c");

    stop();
    start();
    broker.sendByJms(event("b"));

    assertThat(send("c", "d")).containsExactly("c", "d");
    assertThat(broker.takeIds()).containsExactly("a", "b", "c", "d");
  }

  @Test
  void eventsThatTheBrokerPagesOutlastItToo() throws Exception {
    PagingStore store =
        broker.server.getPagingManager().getPageStore(SimpleString.of(TOPIC.name()));
    store.getCursorProvider().disableCleanup();
    store.startPaging();

    assertThat(send("a", "b")).containsExactly("a", "b");
    assertThat(store.getCurrentPage().getNumberOfMessages()).isEqualTo(2);
    stop();
    start();

    assertThat(broker.takeIds()).containsExactly("a", "b");
  }

  @Test
  void whileAWriteIsUnderWayNeitherTheEventNorItsRepeatIsConfirmed() throws Exception {
    CompletableFuture<OperationContext> slow = new CompletableFuture<>();
    whileRouting(
        "b",
        writes -> {
          writes.storeLineUp();
          slow.complete(writes);
        });
    FutureTask<List<String>> sent = new FutureTask<>(() -> send("a", "b"));
    new Thread(sent).start();
    OperationContext writes = slow.get();

    assertThatThrownBy(() -> broker.sendByJms(event("a"))).hasMessageContaining("not stored");
    assertThat(send("a", "b")).isEmpty();
    broker.sendByJms(event("other"));
    assertThat(sent).isNotDone();
    writes.done();

    assertThat(sent.get()).containsExactly("a", "b");
    broker.sendByJms(event("a"));
    assertThat(broker.takeIds()).containsExactlyInAnyOrder("a", "b", "other");
  }

  @Test
  void nothingIsConfirmedWhenAWriteFails() {
    whileRouting("b", writes -> writes.onError(6, "the disk is broken"));

    assertThatThrownBy(() -> send("a", "b")).hasRootCauseMessage("the disk is broken");
    broker.awaitEnd();
  }

  /** As when a page cannot be written. */
  @Test
  void nothingIsConfirmedWhenAFailedWriteCountsAsDone() {
    IOCriticalErrorListener failures = broker.server.getIoCriticalErrorListener();
    whileRouting("b", writes -> failures.onIOException(new IOException(), "no room", null));

    // keeps the broker from stopping before its writes are done
    synchronized (broker.server) {
      assertThatThrownBy(() -> send("a", "b")).hasMessageContaining("cannot write");
    }
    broker.awaitEnd();
  }

  @Test
  void anEventThatFailsHalfwayIsNoDuplicateForTheNextBroker() throws Exception {
    whileRouting(
        "b",
        writes -> {
          throw new ActiveMQException("of a test");
        });

    assertThatThrownBy(() -> send("a", "b")).isInstanceOf(IllegalStateException.class);
    broker.awaitEnd();
    stop();
    start();

    assertThat(send("a", "b")).containsExactly("a", "b");
    assertThat(broker.takeIds()).containsExactly("a", "b");
  }

  @Test
  void aBrokerWithoutAThreadForTheEventsStopsInsteadOfRefusingThemForGood() {
    broker.runOutOfThreads();

    assertThatThrownBy(() -> send("a", "b")).hasMessageContaining("no thread");
    broker.awaitEnd();
  }

  @Test
  void nothingIsSentAfterTheDeadline() throws Exception {
    // whether it times out, or hears first that nothing was sent, is a race
    try {
      assertThat(broker.intake.send(TOPIC, List.of(event("late")), System.nanoTime())).isEmpty();
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("in time");
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> !send("a").isEmpty());

    assertThat(broker.takeIds()).containsExactly("a");
  }

  @Test
  void nothingIsTakenForATopicThatIsNotThere() throws Exception {
    for (String name : List.of("unknown", IntakeBroker.QUEUE)) {
      EventTopic none = new EventTopic(name, TOPIC.duplicateIdProperty());

      assertThat(broker.intake.send(none, List.of(event("a")), inAMinute())).as(name).isEmpty();
    }
  }

  @Test
  void nothingIsTakenWhileTheDiskIsFull() throws Exception {
    broker.server.getMonitor().setMaxUsage(0);
    await().atMost(Duration.ofMinutes(1)).until(broker.server.getPagingManager()::isDiskFull);

    assertThat(send("a")).isEmpty();
  }

  @Test
  void aLargeEventIsLeftOut() throws Exception {
    WaitingEvent large = new WaitingEvent("large", "large", 1, "test", "x".repeat(60_000), null);

    assertThat(broker.intake.send(TOPIC, List.of(large, event("a")), inAMinute()))
        .containsExactly(event("a"));
    assertThat(broker.takeIds()).containsExactly("a");
  }

  @Test
  void aBrokerThatStopsWaitsForTheEventUnderWayAndTakesNoMore() throws Exception {
    CompletableFuture<Void> underWay = new CompletableFuture<>();
    CompletableFuture<Void> goOn = new CompletableFuture<>();
    whileRouting(
        "a",
        writes -> {
          underWay.complete(null);
          goOn.join();
        });
    FutureTask<List<String>> sent = new FutureTask<>(() -> send("a", "b"));
    new Thread(sent).start();
    underWay.get();

    FutureTask<Boolean> stopped = new FutureTask<>(this::stopped);
    Thread stopping = new Thread(stopped);
    stopping.start();
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> isInTheIntake(stopping));
    } finally {
      goOn.complete(null);
    }
    stopped.get();
    sent.cancel(true);

    assertThat(send("c")).isEmpty();
    start();
    assertThat(broker.takeIds()).containsExactly("a");
  }

  private boolean stopped() throws Exception {
    stop();
    return true;
  }

  private static boolean isInTheIntake(Thread thread) {
    return thread.getState() == Thread.State.BLOCKED
        && Stream.of(thread.getStackTrace())
            .anyMatch(frame -> frame.getClassName().equals(EventIntake.class.getName()));
  }

  private interface Action {
    /** Gets what counts the broker's writes for the sender. */
    void accept(OperationContext writes) throws ActiveMQException;
  }

  private void whileRouting(String id, Action action) {
    broker.server.registerBrokerPlugin(
        new ActiveMQServerMessagePlugin() {
          @Override
          public void beforeMessageRoute(
              org.apache.activemq.artemis.api.core.Message message,
              RoutingContext context,
              boolean direct,
              boolean rejectDuplicates)
              throws ActiveMQException {
            if (id.equals(message.getStringProperty("id"))) {
              action.accept(broker.server.getStorageManager().getContext());
            }
          }
        });
  }

  /** Gives the ids that are confirmed. */
  private List<String> send(String... ids) throws InterruptedException {
    List<WaitingEvent> events = Stream.of(ids).map(EventIntakeTest::event).toList();
    return broker.intake.send(TOPIC, events, inAMinute()).stream().map(WaitingEvent::id).toList();
  }

  private static WaitingEvent event(String id) {
    return new WaitingEvent(id, id, 1, "test", "{}", null);
  }

  private static long inAMinute() {
    return System.nanoTime() + Duration.ofMinutes(1).toNanos();
  }
}
