package org.justonce.admin;

import org.justonce.application.json.RequestDocument;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentFact;

/**
 * The command to settle an order by a payment of which an operator knows.
 *
 * @param acceptDifference whether another amount than what is due pays the order
 */
public record MarkOrderPaid(PaymentFact fact, boolean acceptDifference, Decision decision) {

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
    boolean acceptDifference = document.optionalTruth("acceptDifference");
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new MarkOrderPaid(fact, acceptDifference, new Decision(operator, reason.reason()));
  }
}
