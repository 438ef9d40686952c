package org.justonce.admin.approval;

import java.util.Optional;
import java.util.function.Function;

/**
 * The outcome of an operator's command: either its result or the approval that it awaits.
 *
 * @param unconfirmed takes the place of both, but only if the command needs a {@link Confirmation}
 */
public record ResultOrApproval<T>(
    Optional<T> result, Optional<Approval> approval, Optional<Unconfirmed> unconfirmed) {
  static <T> ResultOrApproval<T> done(T result) {
    return new ResultOrApproval<>(Optional.of(result), Optional.empty(), Optional.empty());
  }

  static <T> ResultOrApproval<T> waitingFor(Approval approval) {
    return new ResultOrApproval<>(Optional.empty(), Optional.of(approval), Optional.empty());
  }

  static <T> ResultOrApproval<T> stoppedAs(Unconfirmed reason) {
    return new ResultOrApproval<>(Optional.empty(), Optional.empty(), Optional.of(reason));
  }

  public <R> R map(Function<T, R> ifDone, Function<Approval, R> ifWaiting) {
    return result.isPresent()
        ? ifDone.apply(result.get())
        : ifWaiting.apply(approval.orElseThrow());
  }
}
