package org.justonce.order;

import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.order.plan.PlanResult;
import org.justonce.platform.FieldError;

/** The result of cancelling an order, requesting its capture, or extending its deadline. */
public sealed interface ChangeResult extends PlanResult {

  @Override
  default boolean tookEffect() {
    return switch (this) {
      case Changed changed -> !changed.isRepeat();
      case Refused _, Invalid _ -> false;
    };
  }

  /** The order is in the requested state. {@code isRepeat} means that nothing had to change. */
  record Changed(OrderView order, boolean isRepeat) implements ChangeResult {}

  /** The command was rejected, and nothing was changed. */
  record Refused(Refusal refusal) implements ChangeResult, Refusal.Result {}

  /** The command's fields are invalid for this order, and nothing was changed. */
  record Invalid(List<FieldError> errors) implements ChangeResult {}
}
