package org.justonce.console.orders;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.justonce.admin.KnownProviders;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.ResolvePayment;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageUrls;
import org.justonce.correction.ResolutionResult;
import org.justonce.payment.ResolutionAction;

/** The forms that record money which has moved without Justonce. None of them sends money. */
@Named("recordForms")
@Dependent
public class RecordForms {

  static final Map<String, String> LABELS =
      Map.of(
          "provider", "Provider",
          "providerRef", "Payment reference",
          "refundRef", "Provider's refund id",
          "amountMinor", "Amount",
          "currency", "Currency",
          "valueDate", "Value date",
          "reason", "Reason",
          "note", "Reason");

  private final MoneyForms moneyForms;
  private final KnownProviders providers;

  @Inject
  RecordForms(MoneyForms moneyForms, KnownProviders providers) {
    this.moneyForms = moneyForms;
    this.providers = providers;
  }

  public List<String> getProviders() {
    return providers.names();
  }

  /** Records a payment without an order, and opens its page. */
  public String recordPayment() {
    String currency = FormFields.submitted("newCurrency").toUpperCase(Locale.ROOT);
    FormFields fields =
        new FormFields()
            .with("provider", FormFields.submitted("newProvider"))
            .with("providerRef", FormFields.submitted("newReference"))
            .withAmount("amountMinor", FormFields.submitted("newAmount"), currency)
            .with("currency", currency)
            .with("valueDate", FormFields.submitted("valueDate"))
            .with("reason", FormFields.submitted("newReason"));
    return moneyForms.submit(
        LABELS,
        commands ->
            commands.recordPayment(
                fields.read(body -> MarkOrderPaid.read(body, null, ConsolePage.operatorName()))),
        result ->
            showResult(
                MoneyForms.resolved(result), "The payment is recorded. Apply or split it now."));
  }

  /** Records a refund of the payment. Without any details, an unapplied payment is only marked. */
  public String markRefunded(PaymentPage page) {
    if (page.getPayment() == null) {
      return page.showError("This payment does not exist. Nothing was changed.");
    }
    if (!ConsolePage.validateReason(page.getReason())) {
      return null;
    }
    boolean isApplied = page.getPart() != null && page.getPart().orderId() != null;
    FormFields fields =
        refundFields(isApplied ? page.getReceipt().whole().provider() : "")
            .with("action", ResolutionAction.REFUND.wireName())
            .with("refundRef", FormFields.submitted("refundRef"))
            .withAmount(
                "amountMinor", FormFields.submitted("refundAmount"), page.getPayment().currency())
            .with("note", page.getReason());
    return moneyForms.submit(
        LABELS,
        commands ->
            commands.resolve(
                page.getId(),
                fields.read(body -> ResolvePayment.read(body, ConsolePage.operatorName()))),
        result ->
            showResult(
                MoneyForms.resolved(result),
                isApplied ? "The refund is recorded." : "The payment is resolved."));
  }

  /** Returns the fields of {@code refund-record.xhtml}, with this provider if none was entered. */
  static FormFields refundFields(String usualProvider) {
    String provider = FormFields.submitted("sentBy");
    return new FormFields()
        .with("provider", provider.isEmpty() ? usualProvider : provider)
        .with("valueDate", FormFields.submitted("valueDate"))
        .with("acceptOverrefund", !FormFields.submitted("acceptOverrefund").isEmpty());
  }

  private static String showResult(ResolutionResult.Resolved result, String message) {
    ConsolePage.showSuccess(
        result.alreadyResolved() ? "This was already recorded. Nothing was changed." : message);
    return ConsolePage.redirectTo(PageUrls.of("payment", "id", result.payment().id()));
  }
}
