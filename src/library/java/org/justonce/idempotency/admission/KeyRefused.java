package org.justonce.idempotency.admission;

import java.util.Optional;
import java.util.Set;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;

/**
 * A CDI event: a request was rejected because of an earlier use of its idempotency key. Observers
 * must neither block nor throw. This type is not part of the library's supported API.
 *
 * @param code the problem code of the rejection
 * @param request the method and path of the request
 */
public record KeyRefused(RecordId id, String code, String request) {

  private static final Set<ProblemType> CAUSES =
      Set.of(
          IdempotencyProblem.KEY_REUSED,
          IdempotencyProblem.KEY_TAKEN,
          IdempotencyProblem.REQUEST_IN_PROGRESS,
          IdempotencyProblem.KEY_EXPIRED);

  /** Returns empty if the rejection has another cause, or the claim names no request. */
  static Optional<KeyRefused> of(KeyClaim claim, ProblemException rejection) {
    ProblemType cause = rejection.problem().type();
    return claim.request() != null && CAUSES.contains(cause)
        ? Optional.of(new KeyRefused(claim.id(), cause.code(), claim.request()))
        : Optional.empty();
  }
}
