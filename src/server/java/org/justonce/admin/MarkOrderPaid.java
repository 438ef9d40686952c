package org.justonce.admin;

import java.time.LocalDate;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.ValueDate;

/**
 * The command to record a payment of which an operator knows, for an order or for none.
 *
 * @param rule what happens if the amount is not what is due
 * @param valueDate the day on which the money arrived, for the journal; null for none
 */
public record MarkOrderPaid(
    PaymentFact fact, AmountRule rule, Decision decision, LocalDate valueDate) {

  /** A payment without a value date. */
  public MarkOrderPaid(PaymentFact fact, AmountRule rule, Decision decision) {
    this(fact, rule, decision, null);
  }

  /**
   * Reads the command.
   *
   * @param orderId from the path of the request; null for a payment that is to stay unapplied
   * @throws org.justonce.platform.ProblemException 422 {@code validation-failed}
   */
  public static MarkOrderPaid read(RequestDocument document, String orderId, String operator) {
    PaymentFact fact = PaymentFact.read(document, orderId);
    Reason reason = new Reason(document.text("reason"));
    document.check(reason);
    AmountRule rule = orderId == null ? AmountRule.MUST_FIT : AmountRule.read(document);
    LocalDate valueDate = ValueDate.read(document);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new MarkOrderPaid(fact, rule, new Decision(operator, reason.reason()), valueDate);
  }

  public Arrival arrival() {
    return Arrival.byOperator(decision).withValueDate(valueDate);
  }
}
