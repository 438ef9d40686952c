package org.justonce.correction;

import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.order.plan.Plan;
import org.justonce.order.plan.PlanResult;
import org.justonce.payment.PaymentProblem;

/** The result of a {@link Correction}. */
public sealed interface CorrectionResult extends PlanResult {

  @Override
  default boolean tookEffect() {
    return switch (this) {
      case Corrected corrected -> !corrected.isRepeat();
      case Refused _ -> false;
    };
  }

  /** The books are as the operator asked; {@code isRepeat} if they were so before. */
  record Corrected(boolean isRepeat) implements CorrectionResult {}

  /** The correction was rejected, and nothing was changed. */
  record Refused(Refusal refusal) implements CorrectionResult, Refusal.Result {}

  /**
   * Plans a correction. Its amount and each changed write-off count towards the threshold.
   *
   * @param amountMinor 0 for a pure write-off; the plan then shows the written-off amount
   */
  static Plan<CorrectionResult> planned(
      List<OrderEffect> effects, long amountMinor, String currency, Runnable change) {
    long atRiskMinor =
        effects.stream()
            .mapToLong(effect -> Math.abs(effect.writeOffMinor()))
            .reduce(amountMinor, Math::addExact);
    long movedMinor = amountMinor == 0 ? atRiskMinor : amountMinor;
    return Plan.of(
        MoneyAtRisk.onOrders(effects, movedMinor, atRiskMinor, currency),
        () -> {
          change.run();
          return new Corrected(false);
        });
  }

  static Plan<CorrectionResult> repeated() {
    return Plan.repeated(() -> new Corrected(true));
  }

  static Plan<CorrectionResult> conflict(String detail) {
    return rejected(PaymentProblem.conflict(detail));
  }

  static Plan<CorrectionResult> rejected(Refusal refusal) {
    return Plan.rejected(refusal, Refused::new);
  }
}
