package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/**
 * Tests the scheduling of webhook deliveries, with queues as executors. A turn is a transaction
 * that records an endpoint's attempts and claims its next deliveries.
 */
class DispatcherTest {

  private final Deque<Runnable> healthyTurns = new ArrayDeque<>();
  private final Deque<Runnable> failingTurns = new ArrayDeque<>();
  private final Deque<Runnable> requests = new ArrayDeque<>();
  private final List<Attempt> recordedAttempts = new ArrayList<>();
  private final AtomicInteger eventCounter = new AtomicInteger();
  private final AtomicBoolean failNextSend = new AtomicBoolean();
  private final AtomicBoolean isDatabaseDown = new AtomicBoolean();
  private final Dispatcher dispatcher =
      new Dispatcher(
          this::recordAndClaim,
          this::send,
          new Dispatcher.Threads(healthyTurns::add, failingTurns::add, requests::add),
          16);

  /** Stands in for the database, with an endless backlog of events. */
  private Optional<List<ClaimedDelivery>> recordAndClaim(
      String endpoint, List<ClaimedDelivery.Result> results, DeliveryWindow window) {
    if (isDatabaseDown.get()) {
      throw new IllegalStateException("the database is down");
    }
    results.forEach(result -> recordedAttempts.add(result.attempt()));
    return Optional.of(
        Stream.generate(() -> WebhookFixture.newDelivery("e" + eventCounter.incrementAndGet(), ""))
            .limit(window.freeSlots(false))
            .map(
                delivery ->
                    new ClaimedDelivery(
                        endpoint, "", new Secrets(""), EndpointHeaders.NONE, delivery))
            .toList());
  }

  private Attempt send(ClaimedDelivery claim) {
    boolean accepts = claim.endpointId().equals("good") && !failNextSend.getAndSet(false);
    return new Attempt("a", claim.delivery().eventId(), Instant.EPOCH, 0, accepts ? 200 : 500, "");
  }

  private static void runQueued(Deque<Runnable> queue) {
    for (int i = queue.size(); i > 0; i--) {
      queue.remove().run();
    }
  }

  private void dispatchTo(String... endpoints) {
    dispatcher.dispatch(
        Stream.of(endpoints)
            .map(id -> new DeliveryTransactions.Backlog(id, 0, false, true, false))
            .toList());
  }

  @Test
  void anUnresponsiveEndpointGetsNoMoreRequestsOrDatabaseTurns() {
    dispatchTo("silent");
    runQueued(healthyTurns);
    dispatchTo("silent");
    assertThat(requests).hasSize(4);
    assertThat(healthyTurns).isEmpty();
    assertThat(failingTurns).isEmpty();
  }

  @Test
  void failingAndHealthyEndpointsAreRecordedOnSeparateExecutors() {
    dispatchTo("bad", "good");
    runQueued(healthyTurns);
    runQueued(requests);
    runQueued(healthyTurns);
    assertThat(recordedAttempts).hasSize(4).allMatch(Attempt::isSuccessful);
    runQueued(failingTurns);
    assertThat(recordedAttempts).hasSize(8);
  }

  @Test
  void oneFailureDoesNotQueueAHealthyEndpointBehindFailingEndpoints() {
    dispatchTo("good");
    runQueued(healthyTurns);
    failNextSend.set(true);
    runQueued(requests);
    runQueued(healthyTurns);
    assertThat(recordedAttempts).hasSize(4);
    runQueued(failingTurns);
    assertThat(recordedAttempts).hasSize(4);
  }

  @Test
  void aBusyNodeStillAllowsEachEndpointTwoRequests() {
    dispatchTo(
        IntStream.range(0, Dispatcher.THROTTLE_THRESHOLD / 4 + 10)
            .mapToObj(i -> "silent" + i)
            .toArray(String[]::new));
    runQueued(healthyTurns);
    assertThat(requests).hasSize(Dispatcher.THROTTLE_THRESHOLD + 10 * 2);
  }

  @Test
  void successesRaiseTheConcurrencyLimitUpToTheMaximum() {
    dispatchTo("good");
    List<Integer> requestCounts = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      runQueued(healthyTurns);
      requestCounts.add(requests.size());
      runQueued(requests);
    }
    assertThat(requestCounts).containsExactly(4, 8, 16, 16);
  }

  @Test
  void aFailedTurnFailsTheJobUntilATurnSucceeds() {
    isDatabaseDown.set(true);
    dispatchTo("good");
    runQueued(healthyTurns);
    assertThatThrownBy(dispatcher::requireWorkingTurns).hasRootCauseMessage("the database is down");

    isDatabaseDown.set(false);
    dispatchTo("good");
    runQueued(healthyTurns);
    runQueued(failingTurns);
    assertThatCode(dispatcher::requireWorkingTurns).doesNotThrowAnyException();
  }

  @Test
  void attemptsAreRecordedAfterADatabaseOutageEvenForADisabledEndpoint() {
    dispatchTo("good");
    runQueued(healthyTurns);
    runQueued(requests);
    isDatabaseDown.set(true);
    runQueued(healthyTurns);
    assertThat(healthyTurns.size() + failingTurns.size()).isZero();
    isDatabaseDown.set(false);
    dispatchTo();
    runQueued(failingTurns);
    assertThat(recordedAttempts).hasSize(4);
  }
}
