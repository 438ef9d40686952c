package org.justonce.idempotency;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Shares permits among tenants. A free one goes to the tenant that holds the fewest, and a full
 * queue sheds the tenant that has most in it.
 *
 * <p>The last third of the permits is not for requests that would only wait behind others for a
 * row.
 */
final class FairQueue {

  /** One has the row's lock, and the next is ready to take it. */
  private static final int USEFUL_PER_ROW = 2;

  /** A burst sheds fewer before its queue is empty again. */
  private static final int SHED_IN_A_FLOOD = 100;

  private final int permits;
  private final int places;
  private final ReentrantLock lock = new ReentrantLock();

  /** Those that run or wait; the one that was served last is at the end. */
  private final Map<String, Tenant> tenants = new LinkedHashMap<>();

  private final Map<String, Integer> runningByRow = new HashMap<>();
  private int running;
  private int waiting;

  FairQueue(int permits, int places) {
    this.permits = permits;
    this.places = places;
  }

  private static final class Tenant {
    final String name;
    final Deque<Permit> queue = new ArrayDeque<>();
    int running;
    long shed;

    Tenant(String name) {
      this.name = name;
    }
  }

  /** The right of one request to run, until it is given back. */
  final class Permit {
    private final Tenant tenant;
    private final Set<String> rows;
    private final Condition decided = lock.newCondition();
    private boolean isWaiting;
    private boolean isGranted;
    private boolean isOfBusiest;

    private Permit(Tenant tenant, Set<String> rows) {
      this.tenant = tenant;
      this.rows = rows;
    }

    /** Whether no other tenant had more requests here when it was granted. */
    boolean isOfBusiest() {
      return isOfBusiest;
    }

    void giveBack() {
      release(this);
    }
  }

  /**
   * Empty when it was shed, or its turn did not come in time.
   *
   * @param rows that the request will lock
   */
  Optional<Permit> take(String tenant, Set<String> rows, Duration wait) {
    lock.lock();
    try {
      Permit permit = new Permit(tenants.computeIfAbsent(tenant, Tenant::new), rows);
      if (canRun(permit)) {
        grant(permit);
      } else {
        await(permit, wait);
      }
      return permit.isGranted ? Optional.of(permit) : Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /** Whether the tenant goes on sending though it is shed, and would be shed again. */
  boolean isFlooding(String name) {
    lock.lock();
    try {
      Tenant tenant = tenants.get(name);
      return tenant != null
          && tenant.shed >= SHED_IN_A_FLOOD
          && running == permits
          && waiting >= places - places / 10
          && longestQueue(tenant) == tenant;
    } finally {
      lock.unlock();
    }
  }

  private boolean canRun(Permit permit) {
    return running < permits - permits / 3 || (running < permits && !isForHotRow(permit));
  }

  private boolean isForHotRow(Permit permit) {
    return permit.rows.stream()
        .anyMatch(row -> runningByRow.getOrDefault(row, 0) >= USEFUL_PER_ROW);
  }

  private void grant(Permit permit) {
    Tenant own = permit.tenant;
    permit.isGranted = true;
    running++;
    own.running++;
    permit.rows.forEach(row -> runningByRow.merge(row, 1, Integer::sum));
    permit.isOfBusiest =
        tenants.values().stream()
            .allMatch(
                other -> other.running + other.queue.size() <= own.running + own.queue.size());
    tenants.put(own.name, tenants.remove(own.name));
  }

  private void await(Permit permit, Duration wait) {
    permit.isWaiting = true;
    permit.tenant.queue.add(permit);
    waiting++;
    if (waiting > places) {
      shedOneOf(longestQueue(permit.tenant));
    }
    try {
      long left = wait.toNanos();
      while (permit.isWaiting && left > 0) {
        left = permit.decided.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (permit.isWaiting) {
      dequeue(permit);
    }
  }

  private Tenant longestQueue(Tenant amongEquals) {
    return tenants.values().stream()
        .reduce(
            amongEquals,
            (longest, other) -> other.queue.size() > longest.queue.size() ? other : longest);
  }

  private void shedOneOf(Tenant tenant) {
    tenant.shed++;
    dequeue(
        first(tenant.queue.descendingIterator(), this::isForHotRow).orElse(tenant.queue.getLast()));
  }

  private void dequeue(Permit permit) {
    permit.isWaiting = false;
    permit.tenant.queue.remove(permit);
    waiting--;
    permit.decided.signal();
    forgetIfQuiet(permit.tenant);
  }

  private void forgetIfQuiet(Tenant tenant) {
    if (tenant.queue.isEmpty()) {
      tenant.shed = 0;
      if (tenant.running == 0) {
        tenants.remove(tenant.name);
      }
    }
  }

  private void release(Permit permit) {
    lock.lock();
    try {
      running--;
      permit.tenant.running--;
      permit.rows.forEach(
          row ->
              runningByRow.computeIfPresent(row, (same, count) -> count == 1 ? null : count - 1));
      forgetIfQuiet(permit.tenant);
      for (Optional<Permit> next = next(); next.isPresent(); next = next()) {
        grant(next.get());
        dequeue(next.get());
      }
    } finally {
      lock.unlock();
    }
  }

  private Optional<Permit> next() {
    return running == permits || waiting == 0
        ? Optional.empty()
        : tenants.values().stream()
            .flatMap(tenant -> first(tenant.queue.iterator(), this::canRun).stream())
            .reduce((best, other) -> other.tenant.running < best.tenant.running ? other : best);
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
