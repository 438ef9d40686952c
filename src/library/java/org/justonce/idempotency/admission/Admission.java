package org.justonce.idempotency.admission;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.platform.ProblemException;
import org.justonce.throttle.FairQueue;
import org.justonce.throttle.Pace;

/** Lets a request to an idempotent operation run, within its tenant's rate limit and fair share. */
@NodeSingleton
public class Admission {

  @Inject private RateLimits rates;
  @Inject private Permits permits;
  @Inject private Pace pace;

  /**
   * Waits for a permit, which the caller must close.
   *
   * @param rows the names of the rows that the request will lock
   * @throws ProblemException 429 {@code rate-limited}; 503 {@code overloaded}
   */
  public FairQueue.Permit admit(
      HttpServletRequest request, OperationPolicy operation, Set<String> rows) {
    String tenant = Permits.tenantOf(request);
    rates.acquire(tenant, System.nanoTime());
    FairQueue.Permit permit =
        permits.take(operation.hold(), tenant, rows).orElseThrow(() -> permits.rejection(request));
    if (permit.isForBusiestTenant()) {
      pace.await();
    }
    return permit;
  }
}
