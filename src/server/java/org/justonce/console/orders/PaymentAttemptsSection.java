package org.justonce.console.orders;

import static java.util.Map.entry;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ReasonForm;
import org.justonce.order.HistoryView;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.provider.checkout.PaymentAttemptView;
import org.justonce.provider.checkout.PaymentAttempts;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** The section of the order page that lists payment attempts and lets an operator end one. */
@Named("attempts")
@RequestScoped
public class PaymentAttemptsSection extends ReasonForm {

  private static final Pattern PROVIDER_AND_NUMBER =
      Pattern.compile("([a-z0-9-]{1,32}):([1-9][0-9]{0,8})");

  /** Maps the reason why an attempt ended to the text that the page shows. */
  private static final Map<String, String> RESULT_LABELS =
      Map.ofEntries(
          entry("paid", "Paid"),
          entry("payment-failed", "Failed at the provider"),
          entry("payment-expired", "Expired at the provider"),
          entry("payment-cancelled", "Cancelled at the provider"),
          entry("payment-refused", "Rejected by the provider"),
          entry("payment-attempt-ended", "Closed"),
          entry("amount-changed", "Closed: the amount due changed"),
          entry("same-payment", "Continued as the same payment"));

  @Inject private AuditTrail audit;
  @Inject private PaymentAttempts attempts;
  @Inject private OrderPage orderPage;

  /** A table row. Its name is the provider and the attempt's number, as in {@code stripe:2}. */
  public record Attempt(String name, PaymentAttemptView view, String result, boolean isUnderWay) {}

  /** Returns the order's attempts, oldest first. */
  public List<Attempt> getItems() {
    if (orderPage.getOrder() == null) {
      return List.of();
    }
    List<PaymentView> payments = orderPage.getPayments();
    return attempts.list(orderPage.getId()).stream().map(view -> attempt(view, payments)).toList();
  }

  /** Returns the attempts that can be ended. Only an order that awaits payment has any. */
  public List<Attempt> getOpenAttempts() {
    return orderPage.isAwaitingPayment()
        ? getItems().stream().filter(Attempt::isUnderWay).toList()
        : List.of();
  }

  /** Describes the result of the newest attempt, for an unpaid order. */
  public String getLastResult() {
    Optional<HistoryView> lastFailure =
        orderPage.historyPage().stream()
            .filter(entry -> entry.type().matches("payment-(failed|expired|cancelled)"))
            .reduce((earlier, later) -> later);
    Optional<Attempt> last =
        getItems().stream().max(Comparator.comparing(attempt -> attempt.view().begunAt()));
    if (last.isEmpty()) {
      return lastFailure
          .map(
              entry ->
                  "Last report of the provider: %s%s."
                      .formatted(new Labels().of(entry.type()), reasonSuffix(entry)))
          .orElse("No payment was started through Justonce.");
    }
    Attempt attempt = last.get();
    String paymentId = attempt.view().providerPaymentId();
    String reasonText =
        lastFailure
            .filter(entry -> paymentId != null && paymentId.equals(entry.providerRef()))
            .map(PaymentAttemptsSection::reasonSuffix)
            .orElse("");
    return attempt.isUnderWay()
        ? "A payment was started at %s, but not completed.".formatted(attempt.view().provider())
        : "Last payment attempt, at %s: %s%s."
            .formatted(attempt.view().provider(), attempt.result(), reasonText);
  }

  private static String reasonSuffix(HistoryView entry) {
    return entry.reason() != null ? " (" + Timeline.describeReason(entry.reason(), null) + ")" : "";
  }

  static Attempt attempt(PaymentAttemptView view, List<PaymentView> payments) {
    String name = view.provider() + ":" + view.attempt();
    if (payments.stream().anyMatch(payment -> isPaymentOf(payment, view))) {
      return new Attempt(name, view, "Paid", false);
    }
    return view.endedAt() == null
        ? new Attempt(name, view, "In progress", true)
        : new Attempt(name, view, RESULT_LABELS.getOrDefault(view.endReason(), "Closed"), false);
  }

  /** Whether the payment is applied and was made through this attempt. */
  private static boolean isPaymentOf(PaymentView payment, PaymentAttemptView attempt) {
    return payment.status() == Payment.Status.APPLIED
        && payment.provider().equals(attempt.provider())
        && payment.providerRef().equals(attempt.providerPaymentId());
  }

  /** Returns the selected attempt, such as {@code stripe:2}; null until the form is submitted. */
  public String getSelectedName() {
    return ConsolePage.request().getParameter("which");
  }

  /** Ends the chosen attempt, once, however often the form is sent. */
  public String end() {
    Matcher nameParts = PROVIDER_AND_NUMBER.matcher(String.valueOf(getSelectedName()));
    if (!nameParts.matches()) {
      return ConsolePage.showErrorHere("Choose an attempt. Nothing was changed.");
    }
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    boolean isEnded =
        audit.runAndRecord(
            AuditAction.PAYMENT_ATTEMPT_ENDED,
            orderPage.getId(),
            getReason(),
            () ->
                attempts.end(
                    orderPage.getId(),
                    nameParts.group(1),
                    Integer.parseInt(nameParts.group(2)),
                    Arrival.byOperator(new Decision(ConsolePage.operatorName(), getReason()))),
            ended -> ended);
    ConsolePage.showSuccess(
        isEnded
            ? "The attempt is closed. The next payment request opens a new payment."
            : "This attempt was already closed. Nothing was changed.");
    return "/admin/order.xhtml?faces-redirect=true&id=" + orderPage.getId();
  }
}
