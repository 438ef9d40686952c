package org.justonce.admin;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.justonce.application.BusinessTime;
import org.justonce.application.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;

/**
 * The command to settle an order by a payment of which an operator knows.
 *
 * @param rule what happens if the amount is not what is due
 * @param valueDate the day on which the money arrived, for the journal; null for none
 */
public record MarkOrderPaid(
    PaymentFact fact, AmountRule rule, Decision decision, LocalDate valueDate) {

  private static final String VALUE_DATE = "valueDate";

  /** A payment without a value date. */
  public MarkOrderPaid(PaymentFact fact, AmountRule rule, Decision decision) {
    this(fact, rule, decision, null);
  }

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
    LocalDate valueDate = readValueDate(document);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new MarkOrderPaid(fact, rule, new Decision(operator, reason.reason()), valueDate);
  }

  private static LocalDate readValueDate(RequestDocument document) {
    String text = document.optionalText(VALUE_DATE);
    try {
      LocalDate day = text == null ? null : LocalDate.parse(text);
      if (day != null && (day.isBefore(LocalDate.EPOCH) || day.isAfter(BusinessTime.today()))) {
        document.note(VALUE_DATE, "range", "must be a day from 1970 until today");
      }
      return day;
    } catch (DateTimeParseException e) {
      document.note(VALUE_DATE, "form", "must be a day such as 2026-12-31");
      return null;
    }
  }

  public Arrival arrival() {
    return Arrival.byOperator(decision).withValueDate(valueDate);
  }
}
