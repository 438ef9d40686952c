package org.justonce.idempotency;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Shares permits among tenants. Each kind of request has a lane with permits of its own. All lanes
 * share the places in the queue, since each waiting request occupies a thread.
 *
 * <p>A free permit goes to the tenant that holds the fewest in its lane. A full queue sheds a
 * request of the tenant that has most in one lane.
 *
 * <p>The last third of a lane is its reserve. It is not for requests that would only wait behind
 * others for a row. Only a tenant that has next to nothing running may borrow from it for those, or
 * others could keep its rows busy and the rest of the lane full for ever.
 */
final class FairQueue {

  /** One has the row's lock, and the next is ready to take it. */
  private static final int USEFUL_PER_ROW = 2;

  /** A burst sheds fewer before its queue is empty again. */
  private static final int SHED_IN_A_FLOOD = 100;

  private final int places;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Lane> lanes = new ArrayList<>();
  private int waiting;

  FairQueue(int places) {
    this.places = places;
  }

  /** Adds a lane. Call it before the queue is used. */
  Lane lane(int permits) {
    Lane lane = new Lane(permits);
    lanes.add(lane);
    return lane;
  }

  /** The requests of one tenant in one lane. */
  private static final class Tenant {
    final Lane lane;
    final String name;
    final Deque<Permit> queue = new ArrayDeque<>();
    int running;
    long shed;

    Tenant(Lane lane, String name) {
      this.lane = lane;
      this.name = name;
    }
  }

  /** The right of one request to run, from when it is granted until it is given back. */
  final class Permit {
    private final Tenant tenant;
    private final Set<String> rows;
    private final Condition decided = lock.newCondition();
    private boolean isWaiting;
    private boolean isGranted;
    private boolean isBorrowed;
    private boolean isOfBusiest;

    private Permit(Tenant tenant, Set<String> rows) {
      this.tenant = tenant;
      this.rows = rows;
    }

    boolean isWaiting() {
      return locked(() -> isWaiting);
    }

    /** Waits for its turn. False when it was shed, or its turn did not come in time. */
    boolean await(Duration wait) {
      return locked(
          () -> {
            try {
              long left = wait.toNanos();
              while (isWaiting && left > 0) {
                left = decided.awaitNanos(left);
              }
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            if (isWaiting) {
              dequeue(this);
            }
            return isGranted;
          });
    }

    /** Whether no other tenant had more requests in the lane when it was granted. */
    boolean isOfBusiest() {
      return isOfBusiest;
    }

    void giveBack() {
      lock.lock();
      try {
        tenant.lane.release(this);
      } finally {
        lock.unlock();
      }
    }
  }

  /** The permits of one kind of request. */
  final class Lane {
    private final int permits;

    /** Those that run or wait; the one that was served last is at the end. */
    private final Map<String, Tenant> tenants = new LinkedHashMap<>();

    private final Map<String, Integer> runningByRow = new HashMap<>();
    private int running;
    private int borrowed;

    private Lane(int permits) {
      this.permits = permits;
    }

    /**
     * A permit that is granted, queued or shed. The caller must {@link Permit#await} it.
     *
     * @param rows that the request will lock
     */
    Permit request(String tenant, Set<String> rows) {
      return locked(
          () -> {
            Permit permit =
                new Permit(tenants.computeIfAbsent(tenant, name -> new Tenant(this, name)), rows);
            if (canRun(permit)) {
              grant(permit);
            } else {
              enqueue(permit);
            }
            return permit;
          });
    }

    /** Whether the tenant goes on sending though it is shed. */
    boolean isFlooding(String name) {
      return locked(() -> tenants.containsKey(name) && tenants.get(name).shed >= SHED_IN_A_FLOOD);
    }

    private boolean canRun(Permit permit) {
      return running < permits && (!mustBorrow(permit) || mayBorrow(permit.tenant));
    }

    private boolean mustBorrow(Permit permit) {
      return running >= permits - permits / 3 && isForHotRow(permit);
    }

    /** Half the reserve at most. */
    private boolean mayBorrow(Tenant tenant) {
      return tenant.running < USEFUL_PER_ROW && borrowed < Math.max(1, permits / 6);
    }

    private boolean isForHotRow(Permit permit) {
      return permit.rows.stream()
          .anyMatch(row -> runningByRow.getOrDefault(row, 0) >= USEFUL_PER_ROW);
    }

    private void grant(Permit permit) {
      Tenant own = permit.tenant;
      permit.isGranted = true;
      permit.isBorrowed = mustBorrow(permit);
      borrowed += permit.isBorrowed ? 1 : 0;
      running++;
      own.running++;
      permit.rows.forEach(row -> runningByRow.merge(row, 1, Integer::sum));
      permit.isOfBusiest =
          tenants.values().stream()
              .allMatch(
                  other -> other.running + other.queue.size() <= own.running + own.queue.size());
      tenants.put(own.name, tenants.remove(own.name));
    }

    private void release(Permit permit) {
      running--;
      borrowed -= permit.isBorrowed ? 1 : 0;
      permit.tenant.running--;
      permit.rows.forEach(
          row ->
              runningByRow.computeIfPresent(row, (same, count) -> count == 1 ? null : count - 1));
      forgetIfQuiet(permit.tenant);
      for (Optional<Permit> next = next(); next.isPresent(); next = next()) {
        grant(next.get());
        dequeue(next.get());
      }
    }

    private Optional<Permit> next() {
      return running == permits || waiting == 0
          ? Optional.empty()
          : tenants.values().stream()
              .flatMap(tenant -> first(tenant.queue.iterator(), this::canRun).stream())
              .reduce((best, other) -> other.tenant.running < best.tenant.running ? other : best);
    }
  }

  private void enqueue(Permit permit) {
    permit.isWaiting = true;
    permit.tenant.queue.add(permit);
    waiting++;
    if (waiting > places) {
      shedOneOf(longestQueue(permit.tenant));
    }
  }

  private Tenant longestQueue(Tenant amongEquals) {
    return lanes.stream()
        .flatMap(lane -> lane.tenants.values().stream())
        .reduce(
            amongEquals,
            (longest, other) -> other.queue.size() > longest.queue.size() ? other : longest);
  }

  private void shedOneOf(Tenant tenant) {
    tenant.shed++;
    dequeue(
        first(tenant.queue.descendingIterator(), tenant.lane::isForHotRow)
            .orElse(tenant.queue.getLast()));
  }

  private void dequeue(Permit permit) {
    permit.isWaiting = false;
    permit.tenant.queue.remove(permit);
    waiting--;
    permit.decided.signal();
    forgetIfQuiet(permit.tenant);
  }

  private static void forgetIfQuiet(Tenant tenant) {
    if (tenant.queue.isEmpty()) {
      tenant.shed = 0;
      if (tenant.running == 0) {
        tenant.lane.tenants.remove(tenant.name);
      }
    }
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }

  private static Optional<Permit> first(Iterator<Permit> queue, Predicate<Permit> wanted) {
    while (queue.hasNext()) {
      Permit permit = queue.next();
      if (wanted.test(permit)) {
        return Optional.of(permit);
      }
    }
    return Optional.empty();
  }
}
