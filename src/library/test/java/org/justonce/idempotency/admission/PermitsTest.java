package org.justonce.idempotency.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.idempotency.Idempotent.Hold.IN_TRANSACTION;
import static org.justonce.idempotency.Idempotent.Hold.LEASED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.justonce.fixture.Rivals;
import org.justonce.throttle.FairQueue;
import org.justonce.throttle.FairQueue.Permit;

@Timeout(60)
class PermitsTest {

  private static final Duration LONG = Duration.ofMinutes(5);

  private Permits permits;

  private Optional<Permit> take(String tenant, String... rows) {
    return permits.take(IN_TRANSACTION, tenant, Set.of(rows));
  }

  /** A caller that waits by now. */
  private Future<Optional<Permit>> waiter(String tenant, String... rows) {
    return waiter(() -> take(tenant, rows));
  }

  private static Future<Optional<Permit>> waiter(Callable<Optional<Permit>> taking) {
    FutureTask<Optional<Permit>> waiting = new FutureTask<>(taking);
    Thread thread = new Thread(waiting);
    thread.setDaemon(true);
    thread.start();
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return waiting;
  }

  @Test
  void oneTenantGetsAllPermitsAndNoMore() {
    permits = new Permits(3, 1, 3, new FairQueue(9), Duration.ZERO);
    List<Permit> all = Stream.generate(() -> take("a")).limit(4).flatMap(Optional::stream).toList();

    assertThat(all).hasSize(3);
    all.get(0).close();
    assertThat(take("a")).isPresent();
  }

  @Test
  void leasedOperationsAndTheOthersDoNotUseUpOneAnothersPermits() {
    permits = new Permits(1, 1, 3, new FairQueue(9), Duration.ZERO);
    Permit leased = permits.take(LEASED, "a", Set.of()).orElseThrow();

    assertThat(permits.take(LEASED, "a", Set.of())).isEmpty();
    assertThat(take("a")).isPresent();
    leased.close();
    assertThat(take("a")).isEmpty();
    assertThat(permits.take(LEASED, "a", Set.of())).isPresent();
  }

  @Test
  void noMoreWaitThanTheQueueHolds() throws Exception {
    permits = new Permits(1, 1, 3, new FairQueue(2), LONG);
    Permit running = take("a").orElseThrow();
    Future<Optional<Permit>> first = waiter("a");
    Future<Optional<Permit>> second = waiter("a");

    assertThat(take("a")).isEmpty();
    running.close();
    first.get().orElseThrow().close();
    assertThat(second.get()).isPresent();
  }

  @Test
  void aQuietTenantTakesThePlaceOfTheFloodsNewestAndRunsNext() throws Exception {
    permits = new Permits(2, 1, 3, new FairQueue(2), LONG);
    Permit running = take("flood").orElseThrow();
    take("flood");
    Future<Optional<Permit>> oldest = waiter("flood");
    Future<Optional<Permit>> newest = waiter("flood");

    Future<Optional<Permit>> quiet = waiter("quiet");

    assertThat(newest.get()).isEmpty();
    running.close();
    assertThat(quiet.get()).isPresent();
    assertThat(oldest).isNotDone();
  }

  @Test
  void requestsForAHotRowLeavePermitsAndPlacesToOthers() throws Exception {
    permits = new Permits(3, 1, 3, new FairQueue(1), LONG);
    take("a", "hot");
    take("a", "hot");
    Future<Optional<Permit>> third = waiter("a", "hot", "tea");

    Permit cold = take("a", "tea").orElseThrow();
    Future<Optional<Permit>> next = waiter("a", "tea");

    assertThat(third.get()).isEmpty();
    cold.close();
    assertThat(next.get()).isPresent();
  }

  @Test
  void aTenantFloodsWhenItGoesOnBeingShedUntilItsQueueIsEmpty() {
    permits = new Permits(1, 1, 3, new FairQueue(1), LONG);
    Permit running = take("a").orElseThrow();
    assertThat(waiter("a")).isNotDone();
    take("a");
    assertThat(permits.isFlooding("a")).isFalse();

    IntStream.range(0, 100).forEach(i -> take("a"));

    assertThat(Stream.of("a", "b").filter(permits::isFlooding)).containsExactly("a");
    running.close();
    assertThat(permits.isFlooding("a")).isFalse();
  }

  @Test
  void oneTenantsReadsLeaveTheReserveToOthersAndAllPermitsToOrders() {
    permits = new Permits(1, 1, 12, new FairQueue(9), Duration.ZERO);

    assertThat(
            Stream.generate(() -> permits.takeUnprotected("a")).limit(20).flatMap(Optional::stream))
        .hasSize(8);
    assertThat(permits.takeUnprotected("b")).isPresent();
    assertThat(take("a")).isPresent();
  }

  @Test
  void readsThatFillTheQueueMakeRoomForAnOrderOfTheirOwnTenant() throws Exception {
    permits = new Permits(1, 1, 1, new FairQueue(2), LONG);
    Permit running = take("a").orElseThrow();
    assertThat(permits.takeUnprotected("a")).isPresent();
    Future<Optional<Permit>> oldest = waiter(() -> permits.takeUnprotected("a"));
    Future<Optional<Permit>> newest = waiter(() -> permits.takeUnprotected("a"));

    Future<Optional<Permit>> order = waiter("a");
    running.close();

    assertThat(newest.get()).isEmpty();
    assertThat(order.get()).isPresent();
    assertThat(oldest).isNotDone();
  }

  @Test
  void aTenantFloodsAlsoWithOneHotProductOrWithReads() {
    permits = new Permits(3, 1, 1, new FairQueue(2), LONG);
    take("a", "hot");
    take("a", "hot");
    assertThat(permits.takeUnprotected("b")).isPresent();
    assertThat(waiter("a", "hot")).isNotDone();
    assertThat(waiter(() -> permits.takeUnprotected("b"))).isNotDone();

    for (int i = 0; i < 100; i++) {
      assertThat(take("a", "hot")).isEmpty();
      assertThat(permits.takeUnprotected("b")).isEmpty();
    }

    assertThat(Stream.of("a", "b", "c").filter(permits::isFlooding)).containsExactly("a", "b");
  }

  @Test
  void timeoutsAndSheddingLoseNoPermit() {
    permits = new Permits(3, 1, 3, new FairQueue(3), Duration.ofNanos(20_000));
    try (Rivals rivals = new Rivals()) {
      rivals.race(
          8,
          () -> {
            ThreadLocalRandom.current()
                .ints(3000, 0, 6)
                .forEach(
                    i ->
                        take("t" + i % 3, "r" + i % 2)
                            .ifPresent(
                                permit -> {
                                  LockSupport.parkNanos(1);
                                  permit.close();
                                }));
            return true;
          });
    }

    assertThat(Stream.of("x", "r0", "r1", "y").flatMap(row -> take("t0", row).stream())).hasSize(3);
  }
}
