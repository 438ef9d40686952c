package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.Outcomes;

/**
 * Gives reads, reports, exports and whatever else is no protected operation a bounded share of the
 * node, which tenants divide fairly. The application says where such a call begins; the library
 * limits none by itself.
 */
@NodeSingleton
public class UnprotectedCalls {

  private final Permits permits;
  private final Outcomes outcomes;

  @Inject
  UnprotectedCalls(Permits permits, Outcomes outcomes) {
    this.permits = permits;
    this.outcomes = outcomes;
  }

  /**
   * Waits for the turn of the request, unless it has it. A caller that is not logged in takes none:
   * strangers could use up the share of providers' webhooks, or of the login page.
   *
   * @throws ProblemException 503 {@code overloaded}
   */
  public void begin(HttpServletRequest request) {
    if (!tryBegin(request)) {
      outcomes.count(ApiOutcome.OVERLOADED);
      throw permits.rejection(request);
    }
  }

  /** As {@link #begin}, for work that may be left out. False if it gets no turn. */
  public boolean tryBegin(HttpServletRequest request) {
    ProtectedRequest state = ProtectedRequest.of(request);
    String tenant = Permits.tenantOf(request);
    if (state.unprotected != null || tenant.isEmpty()) {
      return true;
    }
    state.unprotected = permits.takeUnprotected(tenant).orElse(null);
    return state.unprotected != null;
  }

  /** Ends the turn of the request, if it has one. */
  public void end(HttpServletRequest request) {
    ProtectedRequest state = ProtectedRequest.of(request);
    FairQueue.Permit permit = state.unprotected;
    if (permit != null) {
      state.unprotected = null;
      permit.giveBack();
    }
  }
}
