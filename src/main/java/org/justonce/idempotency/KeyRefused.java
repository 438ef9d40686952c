package org.justonce.idempotency;

import java.util.Optional;
import java.util.Set;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;

/**
 * A CDI event: a request was refused because of what its key was used for before. Observers must
 * neither wait nor fail. No part of what the library promises to other applications.
 *
 * @param code of the problem
 * @param request its method and path
 */
public record KeyRefused(RecordId id, String code, String request) {

  private static final Set<ProblemType> CAUSES =
      Set.of(
          IdempotencyProblem.KEY_REUSED,
          IdempotencyProblem.REQUEST_IN_PROGRESS,
          IdempotencyProblem.KEY_EXPIRED);

  /** Empty for a refusal that has another cause, and for a claim that names no request. */
  static Optional<KeyRefused> of(KeyClaim claim, ProblemException refusal) {
    ProblemType cause = refusal.problem().type();
    return claim.request() != null && CAUSES.contains(cause)
        ? Optional.of(new KeyRefused(claim.id(), cause.code(), claim.request()))
        : Optional.empty();
  }
}
