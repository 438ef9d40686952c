package org.justonce.correction;

import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.order.plan.PlanResult;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.platform.FieldError;

/** How an operator's decision about a payment ended. */
public sealed interface ResolutionResult extends PlanResult {

  @Override
  default boolean tookEffect() {
    return switch (this) {
      case Resolved resolved -> !resolved.alreadyResolved();
      case Refused _, Invalid _ -> false;
    };
  }

  /**
   * The payment is resolved in this way.
   *
   * @param payment as it is now, with who has resolved it first
   * @param alreadyResolved whether it was so before; nothing was changed then
   */
  record Resolved(PaymentView payment, boolean alreadyResolved) implements ResolutionResult {}

  /** The decision was refused; the payment is as it was. */
  record Refused(Refusal refusal) implements ResolutionResult, Refusal.Result {}

  /** The data that goes with the decision does not fit the payment, which is as it was. */
  record Invalid(List<FieldError> errors) implements ResolutionResult {}
}
