package org.justonce.endpoint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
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

  /** As {@link DeliveryTurns#turn}. */
  interface Turns {
    List<Sending> turn(String endpointId, List<Sending.Done> done, Room room);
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
    private boolean hasTurn;
    private boolean lastTurnFailed;

    Lane(String endpointId) {
      this.endpointId = endpointId;
    }

    synchronized boolean isIdle() {
      return !hasTurn && running.isEmpty() && done.isEmpty();
    }

    synchronized void offer(DeliveryTurns.Work work) {
      Room room = room();
      if ((work.hasFresh() && room.inAll(work.failures()) > 0)
          || (work.hasRetries() && room.forRetries(work.failures()) > 0)) {
        askForTurn(
            work.failures() == 0
                || (work.hasFresh() && work.failures() < DeliveryRules.FAILURES_OF_AN_OUTAGE));
      }
    }

    synchronized void recordWhatIsDone() {
      if (!done.isEmpty()) {
        askForTurn(done.stream().anyMatch(one -> one.attempt().isTaken()));
      }
    }

    private void askForTurn(boolean works) {
      if (!hasTurn) {
        hasTurn = true;
        run(works && !lastTurnFailed ? threads.forWorking() : threads.forFailing(), this::turn);
      }
    }

    private synchronized Room room() {
      return new Room(
          window, running.size(), (int) running.stream().filter(Sending::isRetry).count());
    }

    private void turn() {
      List<Sending.Done> recorded;
      Room room;
      synchronized (this) {
        recorded = List.copyOf(done);
        room = room();
      }
      try {
        List<Sending> claimed = turns.turn(endpointId, recorded, room);
        isStoreFailing.set(false);
        begin(recorded.size(), claimed);
      } catch (RuntimeException | Error e) {
        if (!isStoreFailing.getAndSet(true)) {
          LOG.warn("Deliveries to webhook endpoint " + endpointId + " failed; retrying", e);
        }
        waitForTheNextLook();
      }
    }

    private synchronized void begin(int recorded, List<Sending> claimed) {
      done.subList(0, recorded).clear();
      hasTurn = false;
      lastTurnFailed = false;
      for (Sending one : claimed) {
        run(threads.forRequests(), () -> finish(one, client.apply(one)));
        running.add(one);
      }
      recordWhatIsDone();
    }

    private synchronized void waitForTheNextLook() {
      hasTurn = false;
      lastTurnFailed = true;
    }

    private synchronized void finish(Sending sending, Attempt attempt) {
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
