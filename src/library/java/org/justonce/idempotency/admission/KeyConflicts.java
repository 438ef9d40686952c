package org.justonce.idempotency.admission;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.idempotency.operation.OperationTimes;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/** Builds and reports the rejections of a request whose key is already in use. */
@NodeSingleton
public class KeyConflicts {

  @Inject private OperationTimes times;
  @Inject private Event<KeyRefused> rejections;

  /** The status for a reused key: 409, or 422 as in the IETF draft of the key header. */
  @Inject
  @ConfigProperty(name = "justonce.idempotency.reused-status", defaultValue = "409")
  private int reusedStatus;

  public int reusedStatus() {
    return reusedStatus;
  }

  /** Tells observers of the rejection, if it is about the key. */
  public void report(KeyClaim claim, ProblemException rejection) {
    KeyRefused.of(claim, rejection).ifPresent(rejections::fire);
  }

  /** Rejects a request whose fingerprint differs from that of the key's first request. */
  public void requireSameRequest(Fingerprint stored, Fingerprint request) {
    if (!stored.isComparableTo(request)) {
      throw new ProblemException(
          CommonProblem.IDEMPOTENCY_UNAVAILABLE,
          "A node of another release stored this key in a format that this node cannot read.");
    }
    if (!stored.isSameAs(request)) {
      throw request.mayDifferOnlyInCredentialsFrom(stored) ? taken() : reused();
    }
  }

  /** Rejects a request whose key is held by another, of which the store says nothing more. */
  public ProblemException heldByAnother(Fingerprint request) {
    return request.coversCredentials() ? taken() : reused();
  }

  public ProblemException inProgress(OperationPolicy operation, Duration elapsed) {
    return new ProblemException(
        Problem.of(
                IdempotencyProblem.REQUEST_IN_PROGRESS,
                "The first request with this key is still running.")
            .withRetryAfter(times.secondsLeft(operation, elapsed)));
  }

  private static ProblemException taken() {
    return new ProblemException(
        IdempotencyProblem.KEY_TAKEN,
        "This key was used with other credentials or for another request. If this is a retry, send the first request with its credentials, or check what it did.");
  }

  private ProblemException reused() {
    return new ProblemException(
        Problem.of(
                IdempotencyProblem.KEY_REUSED,
                "This key was used with another method, path, query or body. If this is a retry, send the first request unchanged: under a new key it would run again.")
            .withStatus(reusedStatus));
  }
}
