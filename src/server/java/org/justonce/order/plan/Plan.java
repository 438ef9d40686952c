package org.justonce.order.plan;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.justonce.business.Refusal;

/**
 * What a command is going to do, decided under the command's locks. A plan holds until its
 * transaction ends, and must be executed in that transaction or not at all.
 *
 * @param risk empty if the command is rejected, or has already taken effect
 * @param execution makes the planned change, if any, and returns the command's result
 */
public record Plan<T>(
    Optional<MoneyAtRisk> risk, Optional<Refusal> rejection, Supplier<T> execution) {

  public static <T> Plan<T> of(MoneyAtRisk risk, Supplier<T> execution) {
    return new Plan<>(Optional.of(risk), Optional.empty(), execution);
  }

  public static <T> Plan<T> repeated(Supplier<T> result) {
    return new Plan<>(Optional.empty(), Optional.empty(), result);
  }

  public static <T> Plan<T> rejected(Refusal rejection, Function<Refusal, T> result) {
    return new Plan<>(Optional.empty(), Optional.of(rejection), () -> result.apply(rejection));
  }

  /** The same plan, with its result in another form. */
  public <R> Plan<R> map(Function<T, R> conversion) {
    return new Plan<>(risk, rejection, () -> conversion.apply(execute()));
  }

  public T execute() {
    return execution.get();
  }
}
