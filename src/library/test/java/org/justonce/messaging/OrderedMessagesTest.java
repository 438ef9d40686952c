package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.justonce.dialect.PurgeRule;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.EventParking.Discard;
import org.justonce.messaging.outbox.EventOwner;
import org.justonce.messaging.outbox.OutboxClaims;
import org.justonce.messaging.outbox.OutboxRows;
import org.justonce.messaging.outbox.RelayWakeUp;

/** Tests how the outbox numbers the messages of an order key, and how one is discarded. */
@OnEachDatabase
class OrderedMessagesTest {

  private static final Duration CLAIM = Duration.ofMinutes(10);

  @AutoClose private final Rivals threads = new Rivals();
  private final List<Future<Void>> openTransactions = new ArrayList<>();
  private TestDatabase database;
  private Transactions transactions;
  private Outbox outbox;
  private OutboxRows rows;

  @BeforeEach
  void use(TestDatabase testDatabase) {
    database = testDatabase;
    database.execute("DELETE FROM outbox");
    transactions = new Transactions(database);
    RelayWakeUp commits = new RelayWakeUp(transactions.registry);
    outbox = TestedMessaging.outbox(transactions, new EventOwner(), commits);
    rows = new OutboxRows(database, commits);
  }

  @AfterEach
  void awaitOpenTransactions() {
    openTransactions.forEach(Rivals::result);
  }

  private String send(String key) {
    return outbox.send(OutboxMessage.to("queue:orders").text("a\0b").orderedBy(key));
  }

  private String commit(String key) {
    return transactions.commit(() -> send(key));
  }

  private List<List<String>> claim() {
    return rows.claimed("relay", CLAIM, 100);
  }

  @Test
  void eachKeyIsAStreamHoweverLongItIs() {
    String longKey = "k".repeat(254);
    List<String> ids =
        List.of(commit("7"), commit(longKey + "a"), commit(longKey + "b"), commit("7"));
    String unordered = transactions.commit(() -> outbox.send(OutboxMessage.to("topic:news")));

    assertThat(claim())
        .containsExactly(
            List.of(ids.get(0), ids.get(3)),
            List.of(ids.get(1)),
            List.of(ids.get(2)),
            List.of(unordered));
    assertThat(rows.sending(unordered).destination()).isEqualTo("topic:news");
    EventFilter byKey = new EventFilter(null, "key:" + longKey + "b", null);
    assertThat(rows.list(byKey, OutboxEvents.Order.OLDEST, null, 10)).containsExactly(ids.get(2));
  }

  @Test
  void aRollbackLeavesNoMessageAndNoGap() {
    commit("7");
    assertThatThrownBy(() -> transactions.commit(() -> Integer.valueOf(send("7"))))
        .isInstanceOf(NumberFormatException.class);

    assertThat(rows.find(commit("7")).sequence()).isEqualTo(2);
  }

  @RepeatedTest(5)
  void concurrentSendersTakeTurns() {
    List<List<String>> pairs =
        threads.race(6, () -> transactions.commit(() -> List.of(send("7"), send("7"))));

    assertThat(pairs)
        .map(pair -> rows.find(pair.getFirst()).sequence())
        .containsExactlyInAnyOrder(1, 3, 5, 7, 9, 11);
    assertThat(claim()).singleElement().satisfies(stream -> assertThat(stream).hasSize(12));
  }

  @Test
  void aKeyGoesOnCountingWhenThePurgeRunsBesideItsSender() {
    commit("7");
    rows.markSent(rows.claim("relay", CLAIM, OutboxClaims.START, 1).streams().getFirst());
    database.execute("UPDATE outbox SET sent_at = '2000-01-01 00:00:00'");
    PurgeRule old = new PurgeRule("outbox", List.of("id"), "sent_at", CLAIM, "sent_at IS NOT NULL");
    CompletableFuture<Void> mayCommit = new CompletableFuture<>();
    CompletableFuture<String> first = sendAndStayOpen("7", mayCommit);
    first.join();

    Future<String> second =
        threads.start(
            () -> {
              transactions.commit(() -> transactions.database.purge(old, null, 10));
              return commit("7");
            });
    await().until(() -> second.isDone() || database.someoneWaitsForALock());
    mayCommit.complete(null);

    assertThat(List.of(Rivals.result(second), first.join()))
        .map(id -> rows.find(id).sequence())
        .containsExactly(3, 2);
  }

  /** Returns the message's id as soon as it is inserted. */
  private CompletableFuture<String> sendAndStayOpen(String key, CompletableFuture<Void> mayCommit) {
    CompletableFuture<String> id = new CompletableFuture<>();
    openTransactions.add(
        threads.start(
            () ->
                transactions.commit(
                    () -> {
                      id.complete(send(key));
                      return mayCommit.orTimeout(1, TimeUnit.MINUTES).join();
                    })));
    return id.orTimeout(1, TimeUnit.MINUTES);
  }

  @Test
  void openTransactionsThatHaveSentDoNotHoldUpTheRelay() {
    String first = commit("7");
    CompletableFuture<Void> secondMayCommit = new CompletableFuture<>();
    CompletableFuture<Void> othersMayCommit = new CompletableFuture<>();
    String second = sendAndStayOpen("7", secondMayCommit).join();
    // The third loses the number 2, and takes the next.
    CompletableFuture<String> third = sendAndStayOpen("7", othersMayCommit);
    await().until(database::someoneWaitsForALock);
    secondMayCommit.complete(null);
    third.join();
    Rivals.result(openTransactions.getFirst());
    sendAndStayOpen("8", othersMayCommit).join();

    List<List<WaitingEvent>> claimed = rows.claim("relay", CLAIM, OutboxClaims.START, 10).streams();
    rows.markSent(claimed.getFirst());

    assertThat(claimed).hasSize(1);
    assertThat(claimed.getFirst()).map(WaitingEvent::id).containsExactly(first, second);
    assertThat(openTransactions.subList(1, 3)).noneMatch(Future::isDone);
    othersMayCommit.complete(null);
  }

  @Test
  void onlyTheFirstWaitingMessageCanBeDiscardedAndTheNextIsThenSent() {
    List<String> ids = IntStream.range(0, 3).mapToObj(_ -> commit("7")).toList();

    assertThat(rows.discard(ids.get(1))).isEqualTo(Discard.BEHIND_ANOTHER);
    rows.park(ids.get(0));
    assertThat(rows.discard(ids.get(0))).isEqualTo(Discard.DISCARDED);

    assertThat(claim()).containsExactly(ids.subList(1, 3));
    assertThat(rows.discard(ids.get(1))).isEqualTo(Discard.CLAIMED);
  }

  @Test
  void aDiscardedMessageIsNotShownAsSentAndStaysDiscarded() {
    String id = commit("7");
    rows.discard(id);

    assertThat(rows.find(id).state()).isEqualTo(StoredEvent.State.DISCARDED);
    assertThat(rows.find(id).sentAt()).isNull();
    assertThat(inState(StoredEvent.State.SENT)).isEmpty();
    assertThat(inState(StoredEvent.State.DISCARDED)).containsExactly(id);
    assertThat(rows.discard(id)).isEqualTo(Discard.ALREADY_DROPPED);
    assertThat(rows.retry(id).outcome()).isEqualTo(EventParking.Retry.Outcome.UNKNOWN);
    assertThat(rows.park(id)).isEqualTo(EventParking.Parking.UNKNOWN);
    assertThat(claim()).isEmpty();
  }

  @Test
  void aMessageThatAStalledRelayHasSentAfterAllIsShownAsSent() {
    String id = commit("7");
    List<WaitingEvent> claimed =
        rows.claim("relay", CLAIM, OutboxClaims.START, 1).streams().getFirst();
    rows.endClaims();
    assertThat(rows.discard(id)).isEqualTo(Discard.DISCARDED);

    rows.markSent(claimed);

    assertThat(inState(StoredEvent.State.SENT)).containsExactly(id);
  }

  @Test
  void aSentMessageCannotBeDiscarded() {
    String id = commit("7");
    rows.markSent(rows.claim("relay", CLAIM, OutboxClaims.START, 1).streams().getFirst());

    assertThat(rows.discard(id)).isEqualTo(Discard.ALREADY_SENT);
    assertThat(rows.discard("other")).isEqualTo(Discard.UNKNOWN);
  }

  private List<String> inState(StoredEvent.State state) {
    return rows.list(new EventFilter(state, null, null), OutboxEvents.Order.OLDEST, null, 10);
  }
}
