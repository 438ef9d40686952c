package org.justonce.idempotency.admission;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.operation.ApiOutcome;
import org.justonce.metrics.Outcomes;
import org.justonce.throttle.FairQueue;

/**
 * Limits the concurrency of requests without idempotency protection, such as reads, reports and
 * exports, and shares it fairly among tenants. Only calls that the application passes to this class
 * are limited.
 */
@NodeSingleton
public class UnprotectedCalls {

  private static final String PERMIT = UnprotectedCalls.class.getName();

  private final Permits permits;
  private final Outcomes outcomeCounters;

  @Inject
  UnprotectedCalls(Permits permits, Outcomes outcomeCounters) {
    this.permits = permits;
    this.outcomeCounters = outcomeCounters;
  }

  /**
   * Waits for a permit, unless the request has one. Anonymous requests take no permit, because
   * attackers could otherwise use up the permits of provider webhooks and the login page.
   *
   * @throws org.justonce.platform.ProblemException 503 {@code overloaded}
   */
  public void begin(HttpServletRequest request) {
    if (!tryBegin(request)) {
      outcomeCounters.count(ApiOutcome.OVERLOADED);
      throw permits.rejection(request);
    }
  }

  /** As {@link #begin}, for optional work. Returns false if the request gets no permit. */
  public boolean tryBegin(HttpServletRequest request) {
    String tenant = Permits.tenantOf(request);
    if (request.getAttribute(PERMIT) != null || tenant.isEmpty()) {
      return true;
    }
    Optional<FairQueue.Permit> permit = permits.takeUnprotected(tenant);
    permit.ifPresent(taken -> request.setAttribute(PERMIT, taken));
    return permit.isPresent();
  }

  /** Releases the request's permit, if it has one. */
  public void end(HttpServletRequest request) {
    if (request.getAttribute(PERMIT) instanceof FairQueue.Permit permit) {
      request.removeAttribute(PERMIT);
      permit.close();
    }
  }

  /** Returns an action that releases the request's present permit. Any thread may run it. */
  public Runnable releaseAction(HttpServletRequest request) {
    return request.getAttribute(PERMIT) instanceof FairQueue.Permit permit
        ? permit::close
        : () -> {};
  }
}
