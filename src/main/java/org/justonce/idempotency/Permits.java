package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;

/**
 * How many protected operations run at once on this node: fewer than the pool has connections, so
 * that other operations and health keep theirs. Leased ones, which wait for other systems rather
 * than hold a connection, have permits of their own and cannot use up the others'.
 */
@NodeSingleton
class Permits {

  private final Duration admissionWait;
  private final FairQueue inTransaction;
  private final FairQueue leased;

  @Inject
  Permits(
      @ConfigProperty(name = "justonce.idempotency.max-concurrent", defaultValue = "18")
          int maxConcurrent,
      @ConfigProperty(name = "justonce.idempotency.max-concurrent-leased", defaultValue = "16")
          int maxConcurrentLeased,
      @ConfigProperty(name = "justonce.idempotency.max-queued", defaultValue = "200") int maxQueued,
      @ConfigProperty(name = "justonce.idempotency.admission-wait", defaultValue = "PT3S")
          Duration admissionWait) {

    this.admissionWait = admissionWait;
    this.inTransaction = new FairQueue(maxConcurrent, maxQueued);
    this.leased = new FairQueue(maxConcurrentLeased, maxConcurrentLeased);
  }

  /**
   * Takes a permit, waiting at most the admission wait, so that a burst is served and not refused.
   * Empty when none was free in time, or when the queue is full: each in it occupies a thread of
   * the server. For leased operations, which last, the queue is as long as there are permits.
   */
  Optional<FairQueue.Permit> take(Idempotent.Hold hold, String tenant, Set<String> rows) {
    return (hold == Idempotent.Hold.LEASED ? leased : inTransaction)
        .take(tenant, rows, admissionWait);
  }

  boolean isFlooding(String tenant) {
    return inTransaction.isFlooding(tenant);
  }

  /** Whose share a request takes. Callers that nobody knows have one together. */
  static String tenantOf(HttpServletRequest request) {
    try {
      return CallerTenant.keyScope(request);
    } catch (ProblemException e) {
      return "";
    }
  }
}
