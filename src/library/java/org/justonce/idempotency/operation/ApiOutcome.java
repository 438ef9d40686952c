package org.justonce.idempotency.operation;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.OutcomeCatalog;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemType;

/** What the API layer makes of a call of a protected operation. */
public enum ApiOutcome implements Outcome {
  /** It ran, and its answer is recorded. */
  FIRST(null),
  /** It got the answer that its key had before. */
  REPLAYED(null),
  /** It came without a key, and was let in. */
  UNKEYED(null),
  /** It ran, and its answer is not one that is recorded: its key is free. */
  NOT_STORED(null),
  /** The first call with its key still runs. */
  IN_PROGRESS(IdempotencyProblem.REQUEST_IN_PROGRESS),
  /** Its key was used for another request, or with other credentials. */
  REUSED(IdempotencyProblem.KEY_REUSED),
  /** Its key was answered, and only its tombstone is left. */
  EXPIRED(IdempotencyProblem.KEY_EXPIRED),
  /** The store is not there, or the fail-fast switch is closed. */
  UNAVAILABLE(CommonProblem.IDEMPOTENCY_UNAVAILABLE),
  /** The connection was lost during commit. */
  OUTCOME_UNKNOWN(IdempotencyProblem.OUTCOME_UNKNOWN),
  /** A lock was not to be had. */
  BUSY(CommonProblem.BUSY),
  /** More calls were running than the node admits. */
  OVERLOADED(IdempotencyProblem.OVERLOADED),
  /** Its tenant has sent more than its rate limit allows. */
  RATE_LIMITED(IdempotencyProblem.RATE_LIMITED);

  private final ProblemType problem;

  ApiOutcome(ProblemType problem) {
    this.problem = problem;
  }

  @Override
  public String layer() {
    return "api";
  }

  @Override
  public boolean isRepeat() {
    return this == REPLAYED || this == IN_PROGRESS;
  }

  /** The outcome that the caller is told with the problem; empty for one of the request itself. */
  public static Optional<ApiOutcome> of(ProblemType problem) {
    if (problem == IdempotencyProblem.KEY_TAKEN) {
      return Optional.of(REUSED);
    }
    return Arrays.stream(values()).filter(outcome -> outcome.problem == problem).findFirst();
  }

  /** All of them. */
  @ApplicationScoped
  static class Catalog implements OutcomeCatalog {

    @Override
    public List<ApiOutcome> outcomes() {
      return List.of(values());
    }
  }
}
