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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.justonce.platform.CallContext;
import org.justonce.platform.Log;

/**
 * Keeps the endpoints apart on one node. Each has a lane with its own requests, and a request holds
 * a thread but no connection to the database. Lanes that fail queue for the database among
 * themselves, so that hundreds of dead endpoints do not stand before one that works.
 */
final class Dispatcher {

  private static final Log LOG = Log.of(Dispatcher.class);

  /** A lane's window begins here, grows with each success, and shrinks with each failure. */
  private static final int FIRST_WINDOW = 4;

  /**
   * Each request takes a thread and a socket. Beyond so many, each lane has the smallest window.
   */
  static final int MANY_REQUESTS = 1000;

  private static final int SMALLEST_WINDOW = 2;

  /** Where a lane's turn is. */
  private enum Turn {
    NONE,
    AMONG_FAILING,
    AMONG_WORKING,
    RUNNING
  }

  /** As {@link DeliveryTurns#turn}. */
  interface Turns {
    Optional<List<Sending>> turn(String endpointId, List<Sending.Done> done, DeliveryWindow room);
  }

  /**
   * @param forWorking runs the turns of lanes that work
   * @param forFailing runs those of the others
   * @param forRequests has a thread for each request
   */
  record Threads(Executor forWorking, Executor forFailing, Executor forRequests) {}

  private final Turns turns;
  private final Function<Sending, Attempt> client;
  private final Threads threads;
  private final int largestWindow;
  private final Map<String, Lane> lanes = new HashMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicBoolean isStoreFailing = new AtomicBoolean();

  /** The client does not throw. */
  Dispatcher(Turns turns, Function<Sending, Attempt> client, Threads threads, int largestWindow) {
    this.turns = turns;
    this.client = client;
    this.threads = threads;
    this.largestWindow = largestWindow;
  }

  /** Gives a turn to each lane that has work and room, or tries to record. For one thread. */
  void dispatch(List<DeliveryTurns.Work> all) {
    Set<String> enabled = new HashSet<>();
    for (DeliveryTurns.Work work : all) {
      enabled.add(work.endpointId());
      lanes.computeIfAbsent(work.endpointId(), Lane::new).offer(work);
    }
    lanes.values().forEach(Lane::recordWhatIsDone);
    lanes.values().removeIf(lane -> !enabled.contains(lane.endpointId) && lane.isIdle());
  }

  /** One endpoint. It has one turn at a time. */
  private final class Lane {

    private final String endpointId;
    private final List<Sending> running = new ArrayList<>();
    private final List<Sending.Done> done = new ArrayList<>();
    private int window = Math.min(FIRST_WINDOW, largestWindow);
    private Turn turn = Turn.NONE;
    private boolean isQueuedAmongFailing;
    private boolean lastTurnFailed;

    Lane(String endpointId) {
      this.endpointId = endpointId;
    }

    synchronized boolean isIdle() {
      return turn == Turn.NONE && running.isEmpty() && done.isEmpty();
    }

    synchronized void offer(DeliveryTurns.Work work) {
      DeliveryWindow room = room();
      if ((work.hasFresh() && room.inAll(work.isDown()) > 0)
          || (work.hasRetries() && room.forRetries(work.isDown()) > 0)) {
        long failures =
            work.failures() + done.stream().filter(one -> !one.attempt().isTaken()).count();
        askForTurn(failures == 0 || (work.hasFresh() && failures < FIRST_WINDOW));
      }
    }

    synchronized void recordWhatIsDone() {
      if (!done.isEmpty()) {
        askForTurn(done.stream().anyMatch(one -> one.attempt().isTaken()));
      }
    }

    /** A lane that works after all leaves the queue of the failing ones. */
    private void askForTurn(boolean works) {
      Turn wanted = works && !lastTurnFailed ? Turn.AMONG_WORKING : Turn.AMONG_FAILING;
      if (turn.compareTo(wanted) < 0) {
        turn = wanted;
        if (wanted == Turn.AMONG_WORKING) {
          run(threads.forWorking(), () -> takeTurn(wanted));
        } else if (!isQueuedAmongFailing) {
          isQueuedAmongFailing = true;
          run(threads.forFailing(), () -> takeTurn(wanted));
        }
      }
    }

    private synchronized DeliveryWindow room() {
      return new DeliveryWindow(
          requests.get() < MANY_REQUESTS ? window : SMALLEST_WINDOW,
          running.size(),
          (int) running.stream().filter(Sending::isRetry).count());
    }

    private void takeTurn(Turn queued) {
      List<Sending.Done> recorded;
      DeliveryWindow room;
      synchronized (this) {
        isQueuedAmongFailing &= queued != Turn.AMONG_FAILING;
        if (turn != queued) {
          return;
        }
        turn = Turn.RUNNING;
        recorded = List.copyOf(done);
        room = room();
      }
      try {
        turns
            .turn(endpointId, recorded, room)
            .ifPresentOrElse(
                claimed -> begin(recorded.size(), claimed), () -> waitForTheNextLook(false));
        isStoreFailing.set(false);
      } catch (RuntimeException | Error e) {
        if (!isStoreFailing.getAndSet(true)) {
          LOG.warn("Deliveries to webhook endpoint " + endpointId + " failed; retrying", e);
        }
        waitForTheNextLook(true);
      }
    }

    private synchronized void begin(int recorded, List<Sending> claimed) {
      done.subList(0, recorded).clear();
      for (Sending one : claimed) {
        run(threads.forRequests(), () -> finish(one, client.apply(one)));
        running.add(one);
        requests.incrementAndGet();
      }
      turn = Turn.NONE;
      lastTurnFailed = false;
      recordWhatIsDone();
    }

    private synchronized void waitForTheNextLook(boolean hasFailed) {
      turn = Turn.NONE;
      lastTurnFailed = hasFailed;
    }

    private synchronized void finish(Sending sending, Attempt attempt) {
      requests.decrementAndGet();
      running.remove(sending);
      done.add(new Sending.Done(sending, attempt));
      window =
          Math.min(
              largestWindow, attempt.isTaken() ? window + 1 : Math.max(FIRST_WINDOW, window - 1));
      recordWhatIsDone();
    }
  }

  private static void run(Executor executor, Runnable work) {
    try {
      executor.execute(() -> CallContext.ofWork().run(work));
    } catch (RejectedExecutionException e) {
      LOG.trace("The application stops; claims end by themselves", e);
    }
  }
}
