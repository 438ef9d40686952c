package org.justonce.throttle;

import jakarta.inject.Inject;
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
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;

/**
 * Shares permits to run requests fairly among tenants. Each kind of request has its own pool of
 * permits, called a lane. All lanes share the queue's capacity, since each waiting request occupies
 * a thread.
 *
 * <p>A free permit goes to the tenant that holds the fewest in its lane. A full queue sheds
 * (rejects) a request of the tenant with the most waiting requests in one lane.
 *
 * <p>The last third of a lane's permits is reserved for requests that need no hot (contended)
 * database row. A tenant with at most one running request may borrow from the reserve even for a
 * hot row, because other tenants could otherwise starve it.
 *
 * <p>The bean is the node's queue for requests. It is internal, and not part of the library's API.
 */
@NodeSingleton
public final class FairQueue {

  /** A row is hot when one request holds its lock and a second is waiting for it. */
  private static final int HOT_ROW_REQUESTS = 2;

  /** A tenant is flooding once this many requests were shed without its queue becoming empty. */
  private static final int FLOOD_THRESHOLD = 100;

  private final int capacity;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Lane> lanes = new ArrayList<>();
  private int waitingCount;

  /** A queue in which so many requests may wait. */
  @Inject
  public FairQueue(
      @ConfigProperty(name = "justonce.idempotency.max-queued", defaultValue = "200")
          int capacity) {
    this.capacity = capacity;
  }

  /** Adds a lane with so many permits. */
  public Lane addLane(int permits) {
    Lane lane = new Lane(permits);
    withLock(() -> lanes.add(lane));
    return lane;
  }

  /**
   * A lane without a queue, for {@link Lane#tryAcquire}. One tenant can take so many permits. Half
   * as many again are the reserve, for tenants that hold fewer than two.
   */
  public static Lane laneWithReserve(int permits) {
    return new FairQueue(0).addLane((int) Math.min(permits * 3L / 2, Integer.MAX_VALUE));
  }

  /** The requests of one tenant in one lane. */
  private static final class Tenant {
    final Lane lane;
    final String name;
    final Deque<Permit> queue = new ArrayDeque<>();
    int running;
    long shedCount;

    Tenant(Lane lane, String name) {
      this.lane = lane;
      this.name = name;
    }
  }

  /** The right of one request to run, from when it is granted until it is given back. */
  public final class Permit implements AutoCloseable {
    private final Tenant tenant;
    private final Set<String> rows;
    private final Condition grantedOrShed = lock.newCondition();
    private boolean isWaiting;
    private boolean isGranted;
    private boolean isBorrowed;
    private boolean isForBusiestTenant;

    private Permit(Tenant tenant, Set<String> rows) {
      this.tenant = tenant;
      this.rows = rows;
    }

    boolean isWaiting() {
      return withLock(() -> isWaiting);
    }

    /** Waits for the permit. Returns false if the request was shed or the wait timed out. */
    boolean await(Duration timeout) {
      return withLock(
          () -> {
            try {
              long remainingNanos = timeout.toNanos();
              while (isWaiting && remainingNanos > 0) {
                remainingNanos = grantedOrShed.awaitNanos(remainingNanos);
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

    /** Whether no other tenant had more requests in the lane when this permit was granted. */
    public boolean isForBusiestTenant() {
      return isForBusiestTenant;
    }

    /** Gives the permit back. Any thread may call it, and a second call does nothing. */
    @Override
    public void close() {
      lock.lock();
      try {
        if (isGranted) {
          isGranted = false;
          tenant.lane.release(this);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /** The permits of one kind of request. */
  public final class Lane {
    private final int permits;

    /** The tenants with running or waiting requests, the most recently served last. */
    private final Map<String, Tenant> tenants = new LinkedHashMap<>();

    private final Map<String, Integer> runningByRow = new HashMap<>();
    private int running;
    private int borrowedCount;

    private Lane(int permits) {
      this.permits = permits;
    }

    /**
     * Returns a granted, queued or shed permit. The caller must {@link Permit#await} it.
     *
     * @param rows the database rows that the request will lock
     */
    Permit request(String tenant, Set<String> rows) {
      return withLock(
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

    /**
     * Waits for a permit. Empty if the request was shed or the wait timed out.
     *
     * @param rows what the request competes for. With the tenant's name, one tenant leaves the
     *     reserve to others
     */
    public Optional<Permit> acquire(String tenant, Set<String> rows, Duration timeout) {
      return Optional.of(request(tenant, rows)).filter(permit -> permit.await(timeout));
    }

    /** Takes a permit without waiting. A tenant that holds two leaves the reserve to others. */
    public Optional<Permit> tryAcquire(String tenant) {
      return acquire(tenant, Set.of(tenant), Duration.ZERO);
    }

    /** The number of permits in use. */
    public int inUse() {
      return withLock(() -> running);
    }

    /** Whether the tenant keeps sending although its requests are being shed. */
    public boolean isFlooding(String name) {
      return withLock(
          () -> tenants.containsKey(name) && tenants.get(name).shedCount >= FLOOD_THRESHOLD);
    }

    private boolean canRun(Permit permit) {
      return running < permits && (!mustBorrow(permit) || mayBorrow(permit.tenant));
    }

    private boolean mustBorrow(Permit permit) {
      return running >= permits - permits / 3 && isForHotRow(permit);
    }

    /** At most half of the reserve may be borrowed. */
    private boolean mayBorrow(Tenant tenant) {
      return tenant.running < HOT_ROW_REQUESTS && borrowedCount < Math.max(1, permits / 6);
    }

    private boolean isForHotRow(Permit permit) {
      return permit.rows.stream()
          .anyMatch(row -> runningByRow.getOrDefault(row, 0) >= HOT_ROW_REQUESTS);
    }

    private void grant(Permit permit) {
      Tenant tenant = permit.tenant;
      permit.isGranted = true;
      permit.isBorrowed = mustBorrow(permit);
      borrowedCount += permit.isBorrowed ? 1 : 0;
      running++;
      tenant.running++;
      permit.rows.forEach(row -> runningByRow.merge(row, 1, Integer::sum));
      int load = tenant.running + tenant.queue.size();
      permit.isForBusiestTenant =
          tenants.values().stream().allMatch(other -> other.running + other.queue.size() <= load);
      tenants.put(tenant.name, tenants.remove(tenant.name));
    }

    private void release(Permit permit) {
      running--;
      borrowedCount -= permit.isBorrowed ? 1 : 0;
      permit.tenant.running--;
      permit.rows.forEach(
          row -> runningByRow.computeIfPresent(row, (key, count) -> count == 1 ? null : count - 1));
      resetIfQueueEmpty(permit.tenant);
      for (Optional<Permit> next = nextToGrant(); next.isPresent(); next = nextToGrant()) {
        grant(next.get());
        dequeue(next.get());
      }
    }

    private Optional<Permit> nextToGrant() {
      return running == permits || waitingCount == 0
          ? Optional.empty()
          : tenants.values().stream()
              .flatMap(tenant -> first(tenant.queue.iterator(), this::canRun).stream())
              .reduce((best, other) -> other.tenant.running < best.tenant.running ? other : best);
    }
  }

  private void enqueue(Permit permit) {
    permit.isWaiting = true;
    permit.tenant.queue.add(permit);
    waitingCount++;
    if (waitingCount > capacity) {
      shedOneOf(tenantWithLongestQueue(permit.tenant));
    }
  }

  private Tenant tenantWithLongestQueue(Tenant tieWinner) {
    return lanes.stream()
        .flatMap(lane -> lane.tenants.values().stream())
        .reduce(
            tieWinner,
            (longest, other) -> other.queue.size() > longest.queue.size() ? other : longest);
  }

  private void shedOneOf(Tenant tenant) {
    tenant.shedCount++;
    dequeue(
        first(tenant.queue.descendingIterator(), tenant.lane::isForHotRow)
            .orElse(tenant.queue.getLast()));
  }

  private void dequeue(Permit permit) {
    permit.isWaiting = false;
    permit.tenant.queue.remove(permit);
    waitingCount--;
    permit.grantedOrShed.signal();
    resetIfQueueEmpty(permit.tenant);
  }

  private static void resetIfQueueEmpty(Tenant tenant) {
    if (tenant.queue.isEmpty()) {
      tenant.shedCount = 0;
      if (tenant.running == 0) {
        tenant.lane.tenants.remove(tenant.name);
      }
    }
  }

  private <T> T withLock(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }

  private static Optional<Permit> first(Iterator<Permit> queue, Predicate<Permit> filter) {
    while (queue.hasNext()) {
      Permit permit = queue.next();
      if (filter.test(permit)) {
        return Optional.of(permit);
      }
    }
    return Optional.empty();
  }
}
