package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.justonce.idempotency.IdempotencyStore.ClaimResult;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;

/**
 * Prevents a second execution of a request whose first attempt was handled by version 1.0.0. That
 * version claimed keys before a login filter without a priority had run, and so stored them under a
 * different scope (the caller's key namespace).
 */
@NodeSingleton
class FormerScope {

  @Inject private CallTransaction transaction;

  /**
   * Looks for the request in the caller's former scope. The response that is stored there is never
   * replayed, because it may be another caller's.
   *
   * <p>Transaction: a new one, which is rolled back.
   *
   * @return {@code Running} if the first attempt still runs; empty to claim the key as usual
   * @throws ProblemException 503 {@code effect-unknown} if it ran only in the former scope
   */
  Optional<ClaimResult> check(HttpServletRequest request, KeyClaim claim) {
    String scope = ProtectedRequest.of(request).formerScope;
    if (scope == null) {
      return Optional.empty();
    }
    ClaimResult formerResult = claimAndRollBack(new RecordId(scope, claim.id().key()), claim);
    boolean isRunning =
        formerResult instanceof ClaimResult.Running holder && !holder.otherRequest();
    boolean hasRun =
        formerResult instanceof ClaimResult.Abandoned
            || (formerResult instanceof ClaimResult.Completed completed
                && completed.fingerprint().isSameAs(claim.fingerprint()));
    if ((!isRunning && !hasRun)
        || !(claimAndRollBack(claim.id(), claim) instanceof ClaimResult.Claimed)) {
      return Optional.empty();
    }
    if (isRunning) {
      return Optional.of(formerResult);
    }
    throw new ProblemException(
        CommonProblem.EFFECT_UNKNOWN,
        "This request was sent with this key before, by a caller that was not identified.");
  }

  /** Unlike a query, a claim also notices a request that is still running on another node. */
  private ClaimResult claimAndRollBack(RecordId key, KeyClaim claim) {
    try {
      return transaction.claim(
          KeyClaim.of(key, claim.fingerprint(), null, claim.retention()).takingNothingOver(),
          false);
    } finally {
      transaction.rollBack();
    }
  }
}
