package org.justonce.console.orders;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.OrderNames;
import org.justonce.console.page.PageUrls;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.sql.Identifiers;

/** The forms of the payment and order pages that correct the books. None of them sends money. */
@Named("corrections")
@Dependent
public class CorrectionForms {

  private final MoneyForms moneyForms;
  private final OrderNames orderNames;

  @Inject
  CorrectionForms(MoneyForms moneyForms, OrderNames orderNames) {
    this.moneyForms = moneyForms;
    this.orderNames = orderNames;
  }

  /** Moves the payment to the order that was entered or, without one, makes it unapplied. */
  public String move(PaymentPage page) {
    return submit(
        "payment",
        page.getReason(),
        () -> {
          String order = FormFields.submitted("moveOrder");
          String orderId = order.isEmpty() ? null : orderNames.idOf(order, TenantScope.ALL);
          return new Correction.Move(page.getId(), orderId, FormFields.submittedRule("moveRule"));
        });
  }

  public String merge(PaymentPage page) {
    String otherId = Identifiers.inSmallLetters(FormFields.submitted("otherPayment"));
    return submit("payment", page.getReason(), () -> new Correction.Merge(page.getId(), otherId));
  }

  public String writeOff(OrderPage page, boolean isUncollectable) {
    return submit(
        "order", page.getReason(), () -> new Correction.WriteOff(page.getId(), isUncollectable));
  }

  /** Divides the chosen refund or dispute among the parts for which an amount was entered. */
  public String assign(PaymentPage page) {
    Map<String, Long> shares = new HashMap<>();
    for (ReceiptPart part : page.getParts()) {
      String amount = FormFields.submitted("share-" + part.id());
      Optional<BigInteger> minor =
          Amounts.parseMinor(amount.isEmpty() ? "0" : amount, part.currency())
              .filter(number -> number.signum() >= 0 && number.bitLength() < Long.SIZE);
      if (minor.isEmpty()) {
        return page.showError(
            "Enter amounts such as %s. Nothing was changed."
                .formatted(new Amounts().example(part.currency())));
      }
      shares.put(part.id(), minor.get().longValueExact());
    }
    shares.values().removeIf(minor -> minor == 0);
    String reversalId = FormFields.submitted("reversal");
    return shares.isEmpty()
        ? page.showError("Enter at least one amount. Nothing was changed.")
        : submit("payment", page.getReason(), () -> new Correction.Assign(reversalId, shares));
  }

  private String submit(String pageName, String reason, Supplier<Correction> correction) {
    if (!ConsolePage.validateReason(reason)) {
      return null;
    }
    Decision decision = new Decision(ConsolePage.operatorName(), reason);
    return moneyForms.submit(
        Map.of(),
        commands -> commands.correct(correction.get(), decision),
        result -> showResult(result, pageName));
  }

  private static String showResult(CorrectionResult result, String pageName) {
    ConsolePage.showSuccess(
        switch (result) {
          case CorrectionResult.Corrected(boolean isRepeat) ->
              isRepeat
                  ? "This correction was already made. Nothing was changed."
                  : "The correction is booked.";
          case CorrectionResult.Refused refused -> throw MoneyForms.rejection(refused);
        });
    return ConsolePage.redirectTo(PageUrls.of(pageName, "id", FormFields.submitted("id")));
  }
}
