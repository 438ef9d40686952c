package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.FormFields;
import org.justonce.correction.PaymentShare;
import org.justonce.order.query.OrderList;
import org.justonce.payment.AmountRule;
import org.justonce.payment.ResolutionAction;
import org.justonce.text.StoredText;

/** The console form that splits a payment that pays no order into shares, one per order. */
@Named("split")
@RequestScoped
public class SplitForm {

  private static final int FORM_ROW_COUNT = 20;

  @Inject private PaymentPage paymentPage;
  @Inject private OrderList orders;
  @Inject private CandidateOrders candidateFinder;

  private List<OrderList.Row> openInvoices;

  /** Returns the orders that the form offers. The payment must be loaded and readable. */
  public List<OrderList.Row> getOpenInvoices() {
    if (openInvoices == null) {
      openInvoices = candidateFinder.findOpenInvoices(paymentPage.getPayment());
    }
    return openInvoices;
  }

  public List<Integer> getRowNumbers() {
    return IntStream.rangeClosed(1, FORM_ROW_COUNT).boxed().toList();
  }

  /** Returns the submitted value of a field in a row, or an empty string. */
  public String inputValue(String field, int row) {
    return FormFields.submitted(field + row);
  }

  /** Splits the payment into one share for each row that is filled in. */
  public String split() {
    if (!paymentPage.isReadable()) {
      return paymentPage.showError("This payment's data cannot be read. Nothing was changed.");
    }
    String currency = paymentPage.getPayment().currency();
    Map<String, PaymentShare> shares = new LinkedHashMap<>();
    for (int row : getRowNumbers()) {
      // An invoice that was picked has its id, because several tenants may use its reference.
      String pickedId = inputValue("shareId", row);
      String order = pickedId.isEmpty() ? inputValue("shareOrder", row) : pickedId;
      String amount = inputValue("shareAmount", row);
      if (order.isEmpty() && amount.isEmpty()) {
        continue;
      }
      List<OrderList.Row> matches =
          StoredText.FORM.matcher(order).matches()
              ? orders.findByIdOrReference(order, CandidateOrders.MAX_MATCHES)
              : List.of();
      Optional<BigInteger> amountMinor =
          Amounts.parseMinor(amount, currency)
              .filter(number -> number.signum() > 0 && number.bitLength() < Long.SIZE);
      String error =
          matches.isEmpty()
              ? "No order has this reference or id."
              : !CandidateOrders.isOfOneTenant(matches)
                  ? "Orders of several tenants have this reference. Enter the order's id."
                  : shares.containsKey(matches.get(0).id())
                      ? "This order already has a share."
                      : amountMinor.isEmpty()
                          ? "Enter an amount such as " + new Amounts().example(currency) + "."
                          : null;
      if (error != null) {
        return paymentPage.showError("Order %d: %s Nothing was changed.".formatted(row, error));
      }
      String id = matches.get(0).id();
      shares.put(
          id,
          new PaymentShare(
              id, amountMinor.get().longValueExact(), FormFields.submittedRule("shareRule" + row)));
    }
    return shares.isEmpty()
        ? paymentPage.showError("Enter at least one order and its amount. Nothing was changed.")
        : paymentPage.resolve(
            ResolutionAction.SPLIT, null, AmountRule.MUST_FIT, List.copyOf(shares.values()));
  }
}
