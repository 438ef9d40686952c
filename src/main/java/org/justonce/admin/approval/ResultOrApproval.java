package org.justonce.admin.approval;

import java.util.Optional;
import java.util.function.Function;

/** The outcome of an operator's command: either its result or the approval that it awaits. */
public record ResultOrApproval<T>(Optional<T> result, Optional<Approval> approval) {
  static <T> ResultOrApproval<T> done(T result) {
    return new ResultOrApproval<>(Optional.of(result), Optional.empty());
  }

  static <T> ResultOrApproval<T> waitingFor(Approval approval) {
    return new ResultOrApproval<>(Optional.empty(), Optional.of(approval));
  }

  public <R> R map(Function<T, R> ifDone, Function<Approval, R> ifWaiting) {
    return result.isPresent()
        ? ifDone.apply(result.get())
        : ifWaiting.apply(approval.orElseThrow());
  }
}
