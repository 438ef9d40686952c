package org.justonce.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.FakeTransactionRegistry;
import org.justonce.fixture.Proxies;

/** Tests the limit of orders that compete for one product. */
@Timeout(60)
class ProductTurnsTest {

  private static final Product HOT = new Product("hot", "EUR", 100, 10);

  private static final ThreadLocal<FakeTransactionRegistry> CURRENT = new ThreadLocal<>();

  private final TransactionSynchronizationRegistry registry =
      Proxies.of(
          TransactionSynchronizationRegistry.class,
          (proxy, method, arguments) -> method.invoke(CURRENT.get(), arguments));

  private ProductTurns turns = new ProductTurns(registry, Duration.ofHours(1));

  private FakeTransactionRegistry order(FakeTransactionRegistry transaction, Product product) {
    CURRENT.set(transaction);
    turns.await(List.of(product));
    return transaction;
  }

  private List<FakeTransactionRegistry> takeAllTurns(Product product) {
    return Stream.generate(() -> order(new FakeTransactionRegistry(), product))
        .limit(ProductTurns.ORDERS_PER_PRODUCT)
        .toList();
  }

  private Thread waitingOrder(FakeTransactionRegistry transaction) {
    Thread thread = new Thread(() -> order(transaction, HOT));
    thread.start();
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return thread;
  }

  @ParameterizedTest
  @ValueSource(ints = {Status.STATUS_COMMITTED, Status.STATUS_ROLLEDBACK})
  void eachEndedTransactionLetsTheLongestWaitingOrderGoOn(int outcome) throws InterruptedException {
    List<FakeTransactionRegistry> running = takeAllTurns(HOT);
    Thread first = waitingOrder(new FakeTransactionRegistry());
    Thread second = waitingOrder(new FakeTransactionRegistry());

    running.get(0).end(outcome);
    first.join();
    assertThat(second.isAlive()).isTrue();
    running.get(1).end(outcome);
    second.join();
  }

  @Test
  void otherProductsAndUntrackedOnesDoNotWait() {
    Product untracked = new Product("hot", "EUR", 100, 0);
    untracked.change(new PutProduct("hot", null, "EUR", 100, false));
    takeAllTurns(HOT);

    assertThat(takeAllTurns(new Product("other", "EUR", 100, 10))).isNotEmpty();
    assertThat(takeAllTurns(untracked)).isNotEmpty();
  }

  @Test
  void aTransactionThatTimesOutWhileItWaitsKeepsNoTurn() throws InterruptedException {
    List<FakeTransactionRegistry> running = takeAllTurns(HOT);
    FakeTransactionRegistry timedOut = new FakeTransactionRegistry();
    Thread waiting = waitingOrder(timedOut);
    timedOut.end(Status.STATUS_ROLLEDBACK);
    running.forEach(transaction -> transaction.end(Status.STATUS_COMMITTED));
    waiting.join();

    assertThat(takeAllTurns(HOT)).hasSize(ProductTurns.ORDERS_PER_PRODUCT);
  }

  @Test
  void anOrderThatHasWaitedInVainGoesOnAndGivesNoTurnBack() {
    Duration longestWait = Duration.ofMillis(50);
    turns = new ProductTurns(registry, longestWait);
    List<FakeTransactionRegistry> running = takeAllTurns(HOT);
    order(new FakeTransactionRegistry(), HOT).end(Status.STATUS_COMMITTED);

    long begin = System.nanoTime();
    order(new FakeTransactionRegistry(), HOT);
    assertThat(Duration.ofNanos(System.nanoTime() - begin))
        .as("the wait of a further order")
        .isGreaterThan(longestWait.dividedBy(2));
    running.forEach(transaction -> transaction.end(Status.STATUS_COMMITTED));
  }
}
