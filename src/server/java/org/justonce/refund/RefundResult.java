package org.justonce.refund;

import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.order.plan.Plan;
import org.justonce.order.plan.PlanResult;

/** The result of a refund command. A refund has one part for each payment that it draws on. */
public sealed interface RefundResult extends PlanResult {

  @Override
  default boolean tookEffect() {
    return switch (this) {
      case Accepted _ -> true;
      case Repeated _, Refused _ -> false;
    };
  }

  /** The command took effect. A new refund is sent to its provider after the commit. */
  public record Accepted(List<Refund> parts) implements RefundResult {
    public Accepted(Refund refund) {
      this(List.of(refund));
    }
  }

  /** The same command had already taken effect, and nothing was changed. */
  public record Repeated(List<Refund> parts) implements RefundResult {
    public Repeated(Refund refund) {
      this(List.of(refund));
    }
  }

  /** The command was rejected, and nothing was changed. */
  record Refused(Refusal refusal) implements RefundResult, Refusal.Result {}

  static Plan<RefundResult> rejected(Refusal refusal) {
    return Plan.rejected(refusal, Refused::new);
  }
}
