package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.messaging.DiskBroker.TOPIC;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSRuntimeException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.paging.PagingStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No event counts as sent that a crash of the broker can still lose. */
@Timeout(120)
class StalledDiskTest {

  private static final Instant CREATED = Instant.parse("2026-01-31T12:00:00Z");

  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private Instant now = CREATED;
  private DiskBroker broker;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    broker = new DiskBroker(folder.resolve("broker"));
    broker.subscribe(null);
  }

  @AfterEach
  void stop() throws Exception {
    threads.shutdownNow();
    broker.stop();
  }

  /** That the barrier is what makes the difference below. */
  @Test
  void withoutTheBarrierARepeatIsConfirmedAndLost() throws Exception {
    broker.stallJournal();
    sendUnconfirmed(sender(broker.impatient(), () -> {}), "a");
    assertThat(send(sender(broker.patient(), () -> {}), "a").sent()).containsExactly(event("a"));
    broker = broker.crash();
    assertThat(broker.take()).isEmpty();
  }

  @Test
  void aRelayDoesNotRepeatWhatWasNotConfirmedAndSendsItToTheNextBroker() throws Exception {
    EventSender sender = sender(broker.impatient());
    broker.stallJournal();
    assertThat(send(sender, "a").sent()).isEmpty();
    assertHeldBack(sender, "a");
    broker = broker.crash();
    assertThat(send(sender(broker.patient()), "a").sent()).containsExactly(event("a"));
    assertThat(broker.take()).containsExactly("a");
  }

  @ParameterizedTest(name = "its clock is {0} s ahead")
  @ValueSource(ints = {1, -1})
  void norDoesAnotherRelayUntilTheDiskWritesAgain(int seconds) throws Exception {
    broker.stallJournal();
    sendUnconfirmed(sender(broker.impatient(), () -> {}), "a");
    now = CREATED.plusSeconds(seconds);
    assertHeldBack(sender(broker.impatient()), "a");
    broker.resumeJournal();
    assertThat(send(sender(broker.patient()), "a").sent()).containsExactly(event("a"));
    broker = broker.crash();
    assertThat(broker.take()).containsExactly("a");
  }

  @Test
  void whatABurstLeavesUnconfirmedIsNotRepeatedOneByOneNorAtTheNextTry() throws Exception {
    EventSender sender = sender(broker.impatient());
    broker.stallJournal();
    long deadline = System.nanoTime() + Duration.ofSeconds(8).toNanos();
    assertThat(sender.send(streams("a", "b"), deadline).sent()).isEmpty();
    assertHeldBack(sender, "a", "b");
  }

  @Test
  void aStalledBrokerIsNoticedAlsoIfNoSubscriptionWouldTakeTheBarriersMessage() throws Exception {
    broker.server.destroyQueue(SimpleString.of("shop"));
    broker.subscribe("type = 'order.paid'");
    broker.stallJournal();
    assertThatThrownBy(sender(broker.impatient())::askAfterFailure)
        .isInstanceOf(JMSRuntimeException.class);
  }

  @Test
  void anEventWhosePageIsNotWrittenIsNotRepeated() throws Exception {
    CompletableFuture<Void> pagesGoOn = new CompletableFuture<>();
    broker.page().execute(pagesGoOn::join);
    try {
      EventSender sender = sender(broker.impatient());
      assertThat(send(sender, "a").sent()).isEmpty();
      assertHeldBack(sender, "a");
    } finally {
      pagesGoOn.complete(null);
    }
  }

  @Test
  void norIsOneWhosePageIsWrittenButNotItsCommit() throws Exception {
    CompletableFuture<Void> pagesGoOn = new CompletableFuture<>();
    broker.page().execute(pagesGoOn::join);
    try {
      sendUnconfirmed(sender(broker.impatient(), () -> {}), "a");
      final Future<Boolean> turn =
          threads.submit(
              () -> {
                broker.stallJournalAfterARollback();
                return pagesGoOn.complete(null);
              });
      now = CREATED.plusSeconds(1);
      do {
        assertHeldBack(sender(broker.impatient()), "a");
      } while (!turn.isDone());
      turn.get();
    } finally {
      pagesGoOn.complete(null);
    }
  }

  @Test
  void theBarrierLeavesNothingInThePages() throws Exception {
    final PagingStore store = broker.page();
    now = CREATED.plusSeconds(1);
    send(sender(broker.patient()), "a");
    send(sender(broker.patient()), "b");
    assertThat(broker.take()).containsExactly("a", "b");
    store.getCursorProvider().resumeCleanup();
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !store.isPaging());
  }

  @Test
  void norDoesItsMessageComeOutOfThemAfterARestart() throws Exception {
    broker.page();
    now = CREATED.plusSeconds(1);
    send(sender(broker.patient()), "a");
    broker = broker.crash();
    assertThat(broker.take()).containsExactly("a");
  }

  @Test
  void newEventsForAHealthyBrokerPassNoBarrier() throws Exception {
    AtomicInteger passed = new AtomicInteger();
    EventSender sender = sender(broker.patient(), passed::incrementAndGet);
    sender.askAfterFailure();
    assertThat(send(sender, "a").sent()).hasSize(1);
    assertThat(send(sender, "b", "c").sent()).hasSize(2);
    assertThat(passed).hasValue(1);
  }

  @Test
  void aBarrierThatLeavesNoTimeToSendIsAFailureThatNamesTheSetting() throws Exception {
    AtomicLong deadline = new AtomicLong();
    AtomicInteger passed = new AtomicInteger();
    Runnable slow =
        () -> {
          passed.incrementAndGet();
          Awaitility.await().until(() -> System.nanoTime() - deadline.get() > 0);
        };
    EventSender sender = sender(broker.patient(), slow);
    now = CREATED.plusSeconds(1);
    EventSender.Result result;
    do {
      deadline.set(System.nanoTime() + Duration.ofMillis(100).toNanos());
      result = sender.send(streams("a"), deadline.get());
    } while (passed.get() == 0 && result.sent().isEmpty());
    assertThat(result.left()).containsExactly(event("a"));
    assertThat(result.failure().orElseThrow()).hasMessageContaining("justonce.outbox.claim");
  }

  /** As a server's pool does, unless it is told otherwise. */
  @Test
  void aFactoryThatIgnoresTheWishForATransactionIsRefusedAndSendsNothing() throws Exception {
    try (Connection real = broker.patient().createConnection()) {
      Connection ignoring =
          proxy(
              Connection.class,
              (self, method, arguments) ->
                  method.getName().equals("createSession") ? real.createSession() : null);
      ConnectionFactory pool =
          proxy(ConnectionFactory.class, (self, method, arguments) -> ignoring);
      assertThatThrownBy(new WriteBarrier(pool, TOPIC)::await)
          .hasMessageContaining("justonce.outbox.transacted-factory");
    }
    assertThat(broker.take()).isEmpty();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  /** Until the broker knows its id: an impatient sender may give up before it has sent. */
  private void sendUnconfirmed(EventSender sender, String id) throws InterruptedException {
    var ids = broker.server.getPostOffice().getDuplicateIDCache(SimpleString.of(TOPIC.name()));
    while (!ids.contains(SimpleString.of(id).getData())) {
      send(sender, id);
    }
  }

  private static void assertHeldBack(EventSender sender, String... ids)
      throws InterruptedException {
    EventSender.Result result = send(sender, ids);
    assertThat(result.sent()).isEmpty();
    assertThat(result.left()).extracting(WaitingEvent::id).containsExactly(ids);
    assertThat(result.failure()).isPresent();
  }

  private EventSender sender(ConnectionFactory factory) {
    return sender(factory, new WriteBarrier(factory, TOPIC)::await);
  }

  private EventSender sender(ConnectionFactory factory, Runnable barrier) {
    EventBurst burst = new EventBurst(() -> new JmsWire(factory, TOPIC));
    RepeatGuard repeats = new RepeatGuard(barrier, () -> now);
    return new EventSender(factory, TOPIC, Optional.of(burst), repeats, 2, threads);
  }

  private static EventSender.Result send(EventSender sender, String... ids)
      throws InterruptedException {
    return sender.send(streams(ids), System.nanoTime() + Duration.ofMinutes(1).toNanos());
  }

  private static List<List<WaitingEvent>> streams(String... ids) {
    return Stream.of(ids).map(id -> List.of(event(id))).toList();
  }

  private static WaitingEvent event(String id) {
    return new WaitingEvent(id, id, 1, "test", id, null, CREATED);
  }
}
