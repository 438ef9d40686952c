package org.justonce.admin;

import org.justonce.application.json.RequestDocument;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentFact;

/**
 * The command to settle an order by a payment of which an operator knows.
 *
 * @param rule what happens if the amount is not what is due
 */
public record MarkOrderPaid(PaymentFact fact, AmountRule rule, Decision decision) {

  /**
   * Reads the command.
   *
   * @param orderId from the path of the request
   * @throws org.justonce.platform.ProblemException 422 {@code validation-failed}
   */
  public static MarkOrderPaid read(RequestDocument document, String orderId, String operator) {
    PaymentFact fact = PaymentFact.read(document, orderId);
    Reason reason = new Reason(document.text("reason"));
    document.check(reason);
    AmountRule rule = AmountRule.read(document);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new MarkOrderPaid(fact, rule, new Decision(operator, reason.reason()));
  }
}
