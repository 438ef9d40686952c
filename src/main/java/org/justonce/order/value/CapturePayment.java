package org.justonce.order.value;

import jakarta.validation.constraints.Min;
import org.justonce.application.json.RequestDocument;

/**
 * The command to take the money that is held for an order.
 *
 * @param amountMinor in minor units of the order's currency, at least 1; null for all
 */
public record CapturePayment(@Min(1) Long amountMinor) {

  /**
   * Reads the command.
   *
   * @throws org.justonce.platform.ProblemException 422 {@code validation-failed}
   */
  public static CapturePayment read(RequestDocument document) {
    // null is rejected: it may be a shop's missing value, and must not capture all
    CapturePayment command =
        new CapturePayment(document.has("amountMinor") ? document.int64("amountMinor") : null);
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }

  /** In minor units. */
  public long amountOf(long heldMinor) {
    return amountMinor == null ? heldMinor : amountMinor;
  }
}
