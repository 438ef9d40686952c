package org.justonce.order.command;

import jakarta.validation.constraints.Min;
import org.justonce.node.json.RequestDocument;

/**
 * The command to capture (collect) the money that a card authorization holds for an order.
 *
 * @param amountMinor in minor units of the order's currency, at least 1; null for the full hold
 */
public record CapturePayment(@Min(1) Long amountMinor) {

  /** Reads the command, or throws the problem 422 {@code validation-failed}. */
  public static CapturePayment read(RequestDocument document) {
    // A JSON null is rejected: it may be a bug in the shop, and must not capture the full amount.
    CapturePayment command =
        new CapturePayment(document.has("amountMinor") ? document.int64("amountMinor") : null);
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }

  /** The amount to capture from a hold of the given size, in minor units. */
  public long amountToCapture(long heldMinor) {
    return amountMinor == null ? heldMinor : amountMinor;
  }
}
