package org.justonce.admin.approval;

import java.util.Optional;
import java.util.function.Function;

/** The outcome of an operator's command: either its result or the approval that it awaits. */
public record Guarded<T>(Optional<T> result, Optional<Approval> waiting) {
  static <T> Guarded<T> done(T result) {
    return new Guarded<>(Optional.of(result), Optional.empty());
  }

  static <T> Guarded<T> waitingFor(Approval approval) {
    return new Guarded<>(Optional.empty(), Optional.of(approval));
  }

  public <R> R map(Function<T, R> ifDone, Function<Approval, R> ifWaiting) {
    return result.isPresent() ? ifDone.apply(result.get()) : ifWaiting.apply(waiting.orElseThrow());
  }
}
