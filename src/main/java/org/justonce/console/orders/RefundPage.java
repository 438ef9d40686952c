package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ReasonForm;
import org.justonce.order.OrderProblem;
import org.justonce.payment.Decision;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;

/** The console page of a refund, on which an operator can mark it as succeeded or failed. */
@Named("refunds")
@RequestScoped
public class RefundPage extends ReasonForm {

  private static final int MAX_REFERENCE_LENGTH = 255;

  @Inject private RefundService refunds;
  @Inject private MoneyForms moneyForms;

  private String id;
  private String providerRefundId;

  private Optional<Refund> refund = Optional.empty();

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
              : "Refunded to the customer.";
      case FAILED ->
          OrderProblem.REFUND_TOO_HIGH.code().equals(view.failure())
              ? "Not sent: less was left of the payment by then."
              : "Failed. The money was not refunded.";
    };
  }

  public String markSucceeded() {
    return recordResult(true);
  }

  public String markFailed() {
    return recordResult(false);
  }

  private String recordResult(boolean succeeded) {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    String reference =
        providerRefundId == null || providerRefundId.isBlank() ? null : providerRefundId.strip();
    if (reference != null
        && (reference.length() > MAX_REFERENCE_LENGTH
            || !StoredText.FORM.matcher(reference).matches())) {
      return showError("The provider's refund id is not valid. Nothing was changed.");
    }
    Decision decision = new Decision(ConsolePage.operatorName(), getReason());
    try {
      return moneyForms.submitOrThrow(
          commands -> commands.resolveRefund(id, succeeded, reference, decision), this::showResult);
    } catch (ProblemException e) {
      return showError(
          e.problem().type().retryable()
              ? "The provider did not report the status of the refund. Try again later. Nothing was changed."
              : ConsolePage.rejectionMessage(e.problem().detail()));
    }
  }

  private String showResult(RefundResult result) {
    ConsolePage.showSuccess(
        result instanceof RefundResult.Accepted
            ? "The result of the refund is recorded."
            : "This result was already recorded. Nothing was changed.");
    return "/admin/refund.xhtml?faces-redirect=true&id=" + id;
  }

  private String showError(String message) {
    ConsolePage.showErrorHere(message);
    load();
    return null;
  }

  public String getId() {
    return id;
  }

  public void setId(String id) {
    this.id = id;
  }

  public String getRefundRef() {
    return providerRefundId;
  }

  public void setRefundRef(String providerRefundId) {
    this.providerRefundId = providerRefundId;
  }
}
