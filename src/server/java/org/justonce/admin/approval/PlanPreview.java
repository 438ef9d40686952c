package org.justonce.admin.approval;

import java.util.List;
import org.justonce.order.plan.OrderEffect;
import org.justonce.text.Sha256;

/**
 * What an operator is shown of a command's plan. Amounts are in minor units.
 *
 * @param amountMinor the money that the command moves or gives up
 * @param remainderMinor the money that is unapplied afterwards
 * @param reversedMinor how much of the command's payment is refunded or disputed
 */
public record PlanPreview(
    MoneyRequest request,
    long amountMinor,
    String currency,
    List<Line> orders,
    long remainderMinor,
    long reversedMinor,
    boolean needsApproval)
    implements Unconfirmed {

  /**
   * What happens to one order.
   *
   * @param dueMinor what is due or owed afterwards; null if the plan does not tell
   */
  public record Line(OrderEffect effect, Long dueMinor, long overpaymentMinor) {}

  /** Returns a hash that changes with any field of the command, and with anything that is shown. */
  public String fingerprint() {
    return Sha256.hex(toString());
  }
}
