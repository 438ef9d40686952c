package org.justonce.order;

import java.util.List;
import org.justonce.order.value.Refusal;
import org.justonce.platform.FieldError;

/** How a cancellation, capture or extension of an order ended. */
public sealed interface ChangeResult {

  /**
   * The order is as it was asked to be.
   *
   * @param isRepeat whether it was so before, and nothing was changed
   */
  record Changed(OrderView order, boolean isRepeat) implements ChangeResult {}

  /** Nothing was changed. */
  record Refused(Refusal refusal) implements ChangeResult {}

  /** The command does not fit the order, which is as it was. */
  record Invalid(List<FieldError> errors) implements ChangeResult {}
}
