package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiFunction;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageUrls;
import org.justonce.order.ChangeResult;
import org.justonce.order.Deadlines;
import org.justonce.order.command.CapturePayment;
import org.justonce.payment.Decision;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.sql.StoredInstant;

/** The order page's section for expiry, card authorization, capture and cancellation. */
@Named("terms")
@RequestScoped
public class OrderTerms {

  @Inject private OrderPage orderPage;
  @Inject private MoneyForms moneyForms;
  @Inject private PageUrls urls;

  private String captureAmount;

  /** Returns the order's payment authorization, or null. */
  public AuthorizationView getAuthorization() {
    return orderPage.getOrder() == null ? null : orderPage.getOrder().authorization();
  }

  private boolean hasAuthorizationStatus(AuthorizationStatus status) {
    return getAuthorization() != null && getAuthorization().status() == status;
  }

  public boolean isAuthorized() {
    return hasAuthorizationStatus(AuthorizationStatus.HELD);
  }

  public boolean isCapturing() {
    return hasAuthorizationStatus(AuthorizationStatus.CAPTURING);
  }

  /** Whether the payment is authorized or processing, which keeps the order from expiring. */
  public boolean isPaymentUnderWay() {
    return isAuthorized()
        || isCapturing()
        || (orderPage.getOrder() != null && orderPage.getOrder().paymentProcessing());
  }

  public boolean isOverdue() {
    return orderPage.getOrder() != null && orderPage.getOrder().overdue();
  }

  /** Returns when the order expires, or null if it cannot expire in its current state. */
  public Instant getExpiry() {
    Instant expiry =
        orderPage.isAwaitingPayment() && !isAuthorized() && !isCapturing()
            ? orderPage.getOrder().expiresAt()
            : null;
    return Deadlines.NEVER.equals(expiry) ? null : expiry;
  }

  /** Whether the order is still awaiting payment more than a minute after its expiry time. */
  public boolean isExpiryDelayed() {
    return !isPaymentUnderWay()
        && getExpiry() != null
        && getExpiry().plusSeconds(60).isBefore(StoredInstant.now());
  }

  public String capture() {
    if (captureAmount == null || captureAmount.isBlank()) {
      return ConsolePage.showErrorHere("Enter the amount to capture. Nothing was changed.");
    }
    return runCommand(
        (commands, decision) ->
            commands.capture(
                orderPage.getOrder().id(),
                new FormFields()
                    .withAmount("amountMinor", captureAmount, orderPage.currencyOfOrder())
                    .read(CapturePayment::read),
                decision),
        "Capture requested. The order is paid when the provider confirms it.",
        "This capture was already requested.");
  }

  public String cancel() {
    return runCommand(
        (commands, decision) -> commands.cancel(orderPage.getOrder().id(), decision),
        "The order is cancelled.",
        "The order was already cancelled.");
  }

  private String runCommand(
      BiFunction<DualControl, Decision, ResultOrApproval<ChangeResult>> command,
      String successMessage,
      String repeatMessage) {
    if (orderPage.getOrder() == null || !ConsolePage.validateReason(orderPage.getReason())) {
      return null;
    }
    Decision decision = new Decision(ConsolePage.operatorName(), orderPage.getReason());
    return moneyForms.submit(
        Map.of("amountMinor", "Amount"),
        commands -> command.apply(commands, decision),
        result -> {
          ChangeResult.Changed changed =
              switch (result) {
                case ChangeResult.Changed done -> done;
                case ChangeResult.Refused refused -> throw MoneyForms.rejection(refused);
                case ChangeResult.Invalid invalid ->
                    throw new ProblemException(Problem.validation(invalid.errors()));
              };
          ConsolePage.showSuccess(
              changed.isRepeat() ? repeatMessage + " Nothing was changed." : successMessage);
          return ConsolePage.redirectTo(PageUrls.of("order", "id", changed.order().id()));
        });
  }

  /** Returns the submitted amount or, by default, the full authorized amount. */
  public String getAmount() {
    return urls.isFormSubmitted("capture") || getAuthorization() == null
        ? captureAmount
        : Amounts.formatNumber(getAuthorization().amountMinor(), orderPage.currencyOfOrder());
  }

  public void setAmount(String captureAmount) {
    this.captureAmount = captureAmount;
  }
}
