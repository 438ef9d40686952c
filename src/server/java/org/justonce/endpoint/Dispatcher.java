package org.justonce.endpoint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.justonce.log.CallContext;
import org.justonce.platform.Log;

/**
 * Schedules this node's webhook deliveries so that endpoints do not delay each other. Each endpoint
 * has a {@link Lane}, which uses the database only in short transactions ("turns"), never during an
 * HTTP request. Failing lanes wait for their turns in a queue separate from the healthy lanes.
 */
final class Dispatcher {

  private static final Log LOG = Log.of(Dispatcher.class);

  /** A lane's window is its concurrency limit. Successes raise it, and failures lower it again. */
  private static final int INITIAL_WINDOW = 4;

  /** With this many requests in flight, each lane gets the lowest limit, to save resources. */
  static final int THROTTLE_THRESHOLD = 1000;

  private static final int MIN_WINDOW = 2;

  /** The state of a lane's turn. Requesting a turn can only move it to a later constant. */
  private enum TurnState {
    NONE,
    QUEUED_FAILING,
    QUEUED_HEALTHY,
    RUNNING
  }

  /** Runs one turn, which stores finished attempts and reserves the next deliveries to send. */
  interface Turns {
    Optional<List<ClaimedDelivery>> recordAndClaim(
        String endpointId, List<ClaimedDelivery.Result> results, DeliveryWindow capacity);
  }

  /** The executors for the turns of healthy and failing lanes, and for the HTTP requests. */
  record Threads(Executor forHealthy, Executor forFailing, Executor forRequests) {}

  private final Turns turns;
  private final Function<ClaimedDelivery, Attempt> client;
  private final Threads threads;
  private final int maxWindow;
  private final Map<String, Lane> lanes = new HashMap<>();
  private final AtomicInteger requestsInFlight = new AtomicInteger();
  private final AtomicReference<Throwable> lastFailure = new AtomicReference<>();

  /** The client must not throw, and {@code threads} must provide a thread for each request. */
  Dispatcher(
      Turns turns, Function<ClaimedDelivery, Attempt> client, Threads threads, int maxWindow) {
    this.turns = turns;
    this.client = client;
    this.threads = threads;
    this.maxWindow = maxWindow;
  }

  /** Queues a turn for each lane that can send or has results to record. Not thread-safe. */
  void dispatch(List<DeliveryTransactions.Backlog> backlogs) {
    Set<String> enabledIds = new HashSet<>();
    for (DeliveryTransactions.Backlog backlog : backlogs) {
      enabledIds.add(backlog.endpointId());
      lanes.computeIfAbsent(backlog.endpointId(), Lane::new).offer(backlog);
    }
    lanes.values().forEach(Lane::requestTurnForResults);
    lanes.values().removeIf(lane -> !enabledIds.contains(lane.endpointId) && lane.isIdle());
  }

  /** Throws if the last turn has failed, so that the job which dispatches counts as failing. */
  void requireWorkingTurns() {
    Throwable failure = lastFailure.get();
    if (failure != null && !lanes.isEmpty()) {
      throw new IllegalStateException("Cannot claim or record deliveries", failure);
    }
  }

  /** The running requests and unrecorded results of one endpoint. It runs one turn at a time. */
  private final class Lane {

    private final String endpointId;
    private final List<ClaimedDelivery> running = new ArrayList<>();
    private final List<ClaimedDelivery.Result> results = new ArrayList<>();
    private int window = Math.min(INITIAL_WINDOW, maxWindow);
    private TurnState turnState = TurnState.NONE;
    private boolean isQueuedAmongFailing;
    private boolean lastTurnFailed;

    Lane(String endpointId) {
      this.endpointId = endpointId;
    }

    synchronized boolean isIdle() {
      return turnState == TurnState.NONE && running.isEmpty() && results.isEmpty();
    }

    synchronized void offer(DeliveryTransactions.Backlog backlog) {
      DeliveryWindow capacity = capacity();
      if ((backlog.hasNew() && capacity.freeSlots(backlog.isDown()) > 0)
          || (backlog.hasRetries() && capacity.freeRetrySlots(backlog.isDown()) > 0)) {
        long failures =
            backlog.failures()
                + results.stream().filter(result -> !result.attempt().isSuccessful()).count();
        requestTurn(failures == 0 || (backlog.hasNew() && failures < INITIAL_WINDOW));
      }
    }

    synchronized void requestTurnForResults() {
      if (!results.isEmpty()) {
        requestTurn(results.stream().anyMatch(result -> result.attempt().isSuccessful()));
      }
    }

    /** Queues a turn. A lane that has recovered moves from the failing to the healthy queue. */
    private void requestTurn(boolean isHealthy) {
      TurnState queue =
          isHealthy && !lastTurnFailed ? TurnState.QUEUED_HEALTHY : TurnState.QUEUED_FAILING;
      if (turnState.compareTo(queue) < 0) {
        turnState = queue;
        if (queue == TurnState.QUEUED_HEALTHY) {
          run(threads.forHealthy(), () -> takeTurn(queue));
        } else if (!isQueuedAmongFailing) {
          isQueuedAmongFailing = true;
          run(threads.forFailing(), () -> takeTurn(queue));
        }
      }
    }

    private synchronized DeliveryWindow capacity() {
      return new DeliveryWindow(
          requestsInFlight.get() < THROTTLE_THRESHOLD ? window : MIN_WINDOW,
          running.size(),
          (int) running.stream().filter(ClaimedDelivery::isRetry).count());
    }

    private void takeTurn(TurnState queue) {
      List<ClaimedDelivery.Result> toRecord;
      DeliveryWindow capacity;
      synchronized (this) {
        isQueuedAmongFailing &= queue != TurnState.QUEUED_FAILING;
        if (turnState != queue) {
          return;
        }
        turnState = TurnState.RUNNING;
        toRecord = List.copyOf(results);
        capacity = capacity();
      }
      try {
        turns
            .recordAndClaim(endpointId, toRecord, capacity)
            .ifPresentOrElse(
                claimed -> startRequests(toRecord.size(), claimed), () -> deferToNextPoll(false));
        lastFailure.set(null);
      } catch (RuntimeException | Error e) {
        if (lastFailure.getAndSet(e) == null) {
          LOG.warn("Deliveries to webhook endpoint " + endpointId + " failed; retrying", e);
        }
        deferToNextPoll(true);
      }
    }

    private synchronized void startRequests(int recordedCount, List<ClaimedDelivery> claimed) {
      results.subList(0, recordedCount).clear();
      for (ClaimedDelivery claim : claimed) {
        run(threads.forRequests(), () -> finish(claim, client.apply(claim)));
        running.add(claim);
        requestsInFlight.incrementAndGet();
      }
      turnState = TurnState.NONE;
      lastTurnFailed = false;
      requestTurnForResults();
    }

    private synchronized void deferToNextPoll(boolean hasFailed) {
      turnState = TurnState.NONE;
      lastTurnFailed = hasFailed;
    }

    private synchronized void finish(ClaimedDelivery claim, Attempt attempt) {
      requestsInFlight.decrementAndGet();
      running.remove(claim);
      results.add(new ClaimedDelivery.Result(claim, attempt));
      window =
          Math.min(
              maxWindow,
              attempt.isSuccessful() ? window + 1 : Math.max(INITIAL_WINDOW, window - 1));
      requestTurnForResults();
    }
  }

  private static void run(Executor executor, Runnable task) {
    try {
      executor.execute(() -> CallContext.ofWork().run(task));
    } catch (RejectedExecutionException e) {
      LOG.trace("The application stops; claims end by themselves", e);
    }
  }
}
