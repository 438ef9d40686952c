package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import java.util.UUID;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageUrls;
import org.justonce.payment.Decision;
import org.justonce.provider.PaymentProviders;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundResult;
import org.justonce.security.CurrentCaller;

/** The console form that asks the provider to refund an unapplied payment, which pays no order. */
@Named("paymentRefund")
@RequestScoped
public class PaymentRefundForm {

  @Inject private PaymentPage paymentPage;
  @Inject private PaymentProviders providers;
  @Inject private MoneyForms moneyForms;

  /** Identifies the rendered form, so that repeated submissions request only one refund. */
  private String formId = "console-" + UUID.randomUUID();

  /** Whether the payment is ours and unapplied, with complete data and a configured provider. */
  public boolean isPossible() {
    return paymentPage.isUnapplied()
        && paymentPage.isReadable()
        && !paymentPage.isOfOtherApplication()
        && providers.find(paymentPage.getPayment().provider()).isPresent();
  }

  /** Requests the refund once, however often the form is submitted. */
  public String requestRefund() {
    if (!ConsolePage.validateReason(paymentPage.getReason())) {
      return null;
    }
    Decision decision = new Decision(ConsolePage.operatorName(), paymentPage.getReason());
    RefundKey key =
        formId == null || formId.isBlank()
            ? null
            : new RefundKey(CurrentCaller.get().keyScope(), formId);
    return moneyForms.submit(
        Map.of(),
        commands -> commands.refundUnapplied(paymentPage.getId(), decision, key),
        this::showResult);
  }

  private String showResult(RefundResult result) {
    ConsolePage.showSuccess(
        switch (result) {
          case RefundResult.Accepted _ -> "Refund requested. Follow it under Refunds.";
          case RefundResult.Repeated _ -> "This refund was already requested. Nothing was changed.";
          case RefundResult.Refused refused -> throw MoneyForms.rejection(refused);
        });
    return ConsolePage.redirectTo(PageUrls.of("payment", "id", paymentPage.getId()));
  }

  public String getFormId() {
    return formId;
  }

  public void setFormId(String formId) {
    this.formId = formId;
  }
}
