package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.justonce.admin.DecideRefund;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.DetailPage;
import org.justonce.console.page.FormFields;
import org.justonce.order.OrderProblem;
import org.justonce.platform.ProblemException;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;

/** The console page of a refund, on which an operator can record its result. */
@Named("refunds")
@RequestScoped
public class RefundPage extends DetailPage {

  @Inject private RefundService refunds;
  @Inject private MoneyForms moneyForms;

  private String providerRefundId;

  private Optional<Refund> refund = Optional.empty();

  @Override
  public void load() {
    refund = Optional.ofNullable(id).flatMap(refunds::find);
  }

  /** Returns the refund, or null if it does not exist. */
  public RefundView getRefund() {
    return refund.map(Refund::view).orElse(null);
  }

  /** Whether an operator may record the result: the refund is pending but not queued to send. */
  public boolean isResolvable() {
    return refund.filter(stored -> stored.isPending() && !stored.isToBeSent()).isPresent();
  }

  /** Whether only an operator's word is behind the refund, so that it can be corrected. */
  public boolean isUnconfirmed() {
    return refund.filter(Refund::isUnconfirmed).isPresent();
  }

  public boolean isRetractable() {
    return isUnconfirmed() || refund.filter(Refund::isPlacedByOperator).isPresent();
  }

  public String describeProgress(RefundView view) {
    if (view.needsOperator()) {
      return "Needs manual action: the provider is not connected, or has not confirmed the refund.";
    }
    return switch (view.status()) {
      case PENDING ->
          view.refundRef() == null ? "Being sent to the provider." : "Processing at the provider.";
      case DONE ->
          view.amountMinor() == 0
              ? "Items were returned without a refund."
              : "Refunded to the customer."
                  + (isUnconfirmed()
                      ? " An operator has recorded this, and no provider has confirmed it."
                      : "");
      case FAILED ->
          OrderProblem.REFUND_TOO_HIGH.code().equals(view.failure())
              ? "Not sent: less was left of the payment by then."
              : "Failed. The money was not refunded.";
    };
  }

  public String markSucceeded() {
    String usualProvider = refund.map(Refund::sender).orElse("");
    return record(
        RecordForms.refundFields(usualProvider).with("refundRef", providerRefundId),
        RefundRecord.Outcome.DONE);
  }

  public String markFailed() {
    return record(new FormFields(), RefundRecord.Outcome.FAILED);
  }

  public String takeBack() {
    return record(new FormFields(), RefundRecord.Outcome.TAKEN_BACK);
  }

  private String record(FormFields fields, RefundRecord.Outcome outcome) {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    try {
      DecideRefund command =
          fields
              .with(RefundRecord.OUTCOME, outcome.wireName())
              .with("note", getReason())
              .read(body -> DecideRefund.read(body, ConsolePage.operatorName()));
      return moneyForms.submitOrThrow(
          commands -> commands.resolveRefund(id, command.record(), command.decision()),
          this::showResult);
    } catch (ProblemException e) {
      return e.problem().type().retryable()
          ? showError(
              "The provider did not report the status of the refund. Try again later. Nothing was changed.")
          : MoneyForms.showRejection(e, RecordForms.LABELS);
    }
  }

  private String showResult(RefundResult result) {
    ConsolePage.showSuccess(
        switch (result) {
          case RefundResult.Accepted _ -> "The result of the refund is recorded.";
          case RefundResult.Repeated _ -> "This result was already recorded. Nothing was changed.";
          case RefundResult.Refused refused -> throw MoneyForms.rejection(refused);
        });
    return "/admin/refund.xhtml?faces-redirect=true&id=" + id;
  }

  public String getRefundRef() {
    return providerRefundId;
  }

  public void setRefundRef(String providerRefundId) {
    this.providerRefundId = providerRefundId;
  }
}
