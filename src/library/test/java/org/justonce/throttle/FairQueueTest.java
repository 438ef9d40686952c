package org.justonce.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.throttle.FairQueue.Permit;

/** Tests that tenants share the permits to run requests fairly while some flood the queue. */
class FairQueueTest {

  private static final int PERMITS = 18;
  private static final int QUEUE_CAPACITY = 40;

  private final FairQueue.Lane permitPool = new FairQueue(QUEUE_CAPACITY).addLane(PERMITS);
  private final Deque<Permit> running = new ArrayDeque<>();
  private final List<Permit> waiting = new ArrayList<>();

  private Permit send(String tenant, Set<String> rowsToLock) {
    Permit permit = permitPool.request(tenant, rowsToLock);
    waiting.add(permit);
    startGrantedRequests();
    return permit;
  }

  private void endOldest() {
    running.remove().close();
    startGrantedRequests();
  }

  private void startGrantedRequests() {
    List<Permit> grantedOrRejected =
        waiting.stream().filter(permit -> !permit.isWaiting()).toList();
    waiting.removeAll(grantedOrRejected);
    grantedOrRejected.stream().filter(permit -> permit.await(Duration.ZERO)).forEach(running::add);
    assertThat(running).hasSizeLessThanOrEqualTo(PERMITS);
  }

  private static Set<String> randomProducts(Random random, int count, int products) {
    return random.ints(count, 0, products).mapToObj(String::valueOf).collect(Collectors.toSet());
  }

  static IntStream seeds() {
    return IntStream.range(0, 60);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aQuietTenantIsNotStarvedByFloodingTenants(int seed) {
    Random random = new Random(seed * 7919L);
    int products = 1 + seed % 20;
    int orderLines = 1 + random.nextInt(3);
    int floodingTenants = 1 + random.nextInt(2);
    Runnable flood =
        () ->
            IntStream.range(0, 3)
                .forEach(
                    i ->
                        send(
                            "flood" + random.nextInt(floodingTenants),
                            randomProducts(random, orderLines, products)));
    IntStream.range(0, QUEUE_CAPACITY).forEach(i -> flood.run());

    for (int order = 0; order < 10; order++) {
      Permit quietRequest = send("quiet", randomProducts(random, 1 + random.nextInt(12), products));
      for (int ended = 0; ended < PERMITS && quietRequest.isWaiting(); ended++) {
        flood.run();
        endOldest();
      }
      assertThat(running).as("order " + order).contains(quietRequest);
      while (running.contains(quietRequest)) {
        flood.run();
        endOldest();
      }
    }
  }

  @Test
  void manyTenantsThatWantOneRowLeavePermitsForOtherRows() {
    for (int step = 0; step < 100; step++) {
      IntStream.range(0, 30).forEach(tenant -> send("t" + tenant, Set.of("hot")));
      assertThat(running).hasSizeBetween(12, 15);
      endOldest();
    }

    assertThat(send("other", Set.of("tea"))).isIn(running);
  }
}
