package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The executors are queues that the test works off. */
class DispatcherTest {

  private final Deque<Runnable> ofWorking = new ArrayDeque<>();
  private final Deque<Runnable> ofFailing = new ArrayDeque<>();
  private final Deque<Runnable> requests = new ArrayDeque<>();
  private final List<Attempt> recorded = new ArrayList<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicBoolean failsOnce = new AtomicBoolean();
  private final AtomicBoolean isStoreDown = new AtomicBoolean();
  private final Dispatcher dispatcher =
      new Dispatcher(
          this::turn,
          this::send,
          new Dispatcher.Threads(ofWorking::add, ofFailing::add, requests::add),
          16);

  /** There is always more to send. */
  private Optional<List<ClaimedDelivery>> turn(
      String endpoint, List<ClaimedDelivery.Result> done, DeliveryWindow room) {
    if (isStoreDown.get()) {
      throw new IllegalStateException("the database is down");
    }
    done.forEach(one -> recorded.add(one.attempt()));
    return Optional.of(
        Stream.generate(
                () ->
                    new Delivery(
                        "e" + numbers.incrementAndGet(),
                        "o",
                        1,
                        "t",
                        "",
                        Delivery.Step.NEW,
                        0,
                        null,
                        null,
                        null))
            .limit(room.freeSlots(false))
            .map(
                delivery ->
                    new ClaimedDelivery(
                        endpoint, "", new Secrets(""), EndpointHeaders.NONE, delivery))
            .toList());
  }

  private Attempt send(ClaimedDelivery sending) {
    boolean takes = sending.endpointId().equals("good") && !failsOnce.getAndSet(false);
    return new Attempt("a", sending.delivery().eventId(), Instant.EPOCH, 0, takes ? 200 : 500, "");
  }

  private static void run(Deque<Runnable> queue) {
    for (int i = queue.size(); i > 0; i--) {
      queue.remove().run();
    }
  }

  private void look(String... endpoints) {
    dispatcher.dispatch(
        Stream.of(endpoints)
            .map(id -> new DeliveryTurns.Backlog(id, 0, false, true, false))
            .toList());
  }

  @Test
  void anEndpointThatDoesNotAnswerKeepsItsFewRequestsAndCostsNoFurtherTurn() {
    look("silent");
    run(ofWorking);
    look("silent");
    assertThat(requests).hasSize(4);
    assertThat(ofWorking).isEmpty();
    assertThat(ofFailing).isEmpty();
  }

  @Test
  void failuresAreRecordedApartFromSuccesses() {
    look("bad", "good");
    run(ofWorking);
    run(requests);
    run(ofWorking);
    assertThat(recorded).hasSize(4).allMatch(Attempt::isTaken);
    run(ofFailing);
    assertThat(recorded).hasSize(8);
  }

  @Test
  void oneFailureDoesNotPutAnEndpointThatWorksBehindTheFailingOnes() {
    look("good");
    run(ofWorking);
    failsOnce.set(true);
    run(requests);
    run(ofWorking);
    assertThat(recorded).hasSize(4);
    run(ofFailing);
    assertThat(recorded).hasSize(4);
  }

  @Test
  void aNodeWithManyRequestsStillGivesEachEndpointTwo() {
    look(
        IntStream.range(0, Dispatcher.THROTTLE_THRESHOLD / 4 + 10)
            .mapToObj(i -> "silent" + i)
            .toArray(String[]::new));
    run(ofWorking);
    assertThat(requests).hasSize(Dispatcher.THROTTLE_THRESHOLD + 10 * 2);
  }

  @Test
  void successesWidenTheWindowUpToTheLargest() {
    look("good");
    List<Integer> windows = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      run(ofWorking);
      windows.add(requests.size());
      run(requests);
    }
    assertThat(windows).containsExactly(4, 8, 16, 16);
  }

  @Test
  void triesThatTheDatabaseDidNotTakeAreRecordedAtALaterLookAlsoOfADisabledEndpoint() {
    look("good");
    run(ofWorking);
    run(requests);
    isStoreDown.set(true);
    run(ofWorking);
    assertThat(ofWorking.size() + ofFailing.size()).isZero();
    isStoreDown.set(false);
    look();
    run(ofFailing);
    assertThat(recorded).hasSize(4);
  }
}
