package org.justonce.order;

import java.util.List;
import org.justonce.order.value.Refusal;
import org.justonce.platform.FieldError;

/** How a cancellation, capture or extension of an order ended. */
public sealed interface ChangeResult {

  /** The order is in the requested state. {@code isRepeat} means that it was so before. */
  record Changed(OrderView order, boolean isRepeat) implements ChangeResult {}

  /** The command was rejected, and nothing was changed. */
  record Refused(Refusal refusal) implements ChangeResult {}

  /** The command's fields are invalid for this order, and nothing was changed. */
  record Invalid(List<FieldError> errors) implements ChangeResult {}
}
