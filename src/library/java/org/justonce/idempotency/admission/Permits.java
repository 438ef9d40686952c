package org.justonce.idempotency.admission;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;
import org.justonce.throttle.FairQueue;

/**
 * How many requests run at once on this node: fewer than the pool has connections, so that health
 * checks and background work keep theirs. Leased operations, which wait for other systems rather
 * than hold a connection, and unprotected ones have permits of their own.
 */
@NodeSingleton
class Permits {

  private final Duration admissionWait;
  private final FairQueue.Lane inTransaction;
  private final FairQueue.Lane unprotected;
  private final FairQueue.Lane leased;

  @Inject
  Permits(
      @ConfigProperty(name = "justonce.idempotency.max-concurrent", defaultValue = "18")
          int maxConcurrent,
      @ConfigProperty(name = "justonce.idempotency.max-concurrent-leased", defaultValue = "16")
          int maxConcurrentLeased,
      @ConfigProperty(name = "justonce.idempotency.max-concurrent-unprotected", defaultValue = "16")
          int maxConcurrentUnprotected,
      FairQueue queue,
      @ConfigProperty(name = "justonce.idempotency.admission-wait", defaultValue = "PT3S")
          Duration admissionWait) {
    this.admissionWait = admissionWait;
    this.inTransaction = queue.addLane(maxConcurrent);
    this.unprotected = queue.addLane(maxConcurrentUnprotected);
    this.leased = new FairQueue(maxConcurrentLeased).addLane(maxConcurrentLeased);
  }

  /**
   * Takes a permit, waiting at most the admission wait, so that a burst is served and not refused.
   * Empty when none was free in time, or when the queue is full: each in it occupies a thread of
   * the server. For leased operations, which last, the queue is as long as there are permits.
   */
  Optional<FairQueue.Permit> take(Idempotent.Hold hold, String tenant, Set<String> rows) {
    return take(hold == Idempotent.Hold.LEASED ? leased : inTransaction, tenant, rows);
  }

  /**
   * The same for an unprotected operation. A report may run long, so a tenant's requests count as
   * those for one row, and leave the reserve to others.
   */
  Optional<FairQueue.Permit> takeUnprotected(String tenant) {
    return take(unprotected, tenant, Set.of(tenant));
  }

  private Optional<FairQueue.Permit> take(FairQueue.Lane lane, String tenant, Set<String> rows) {
    return lane.acquire(tenant, rows, admissionWait);
  }

  boolean isFlooding(String tenant) {
    return Stream.of(inTransaction, unprotected, leased).anyMatch(lane -> lane.isFlooding(tenant));
  }

  /** The 503 for a request that got no permit. {@link FloodFilter} delays that of a flood. */
  ProblemException rejection(HttpServletRequest request) {
    boolean isFlooding = isFlooding(tenantOf(request));
    if (isFlooding) {
      FloodFilter.delayResponseTo(request);
    }
    return new ProblemException(
        IdempotencyProblem.OVERLOADED,
        isFlooding ? "Too many of your requests are waiting." : "Too many requests are running.");
  }

  /** Whose share a request takes. Callers that nobody knows have one together, with no name. */
  static String tenantOf(HttpServletRequest request) {
    try {
      return CallerTenant.keyScope(request);
    } catch (ProblemException e) {
      return "";
    }
  }
}
