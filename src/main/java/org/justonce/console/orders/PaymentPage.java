package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.approval.DualControl;
import org.justonce.application.TenantScope;
import org.justonce.console.page.Address;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Times;
import org.justonce.inquiry.OrderList;
import org.justonce.order.Payment;
import org.justonce.order.PaymentView;
import org.justonce.order.ResolutionResult;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentShare;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;
import org.justonce.provider.ProviderEvents;

/** One payment in the console: what has become of it, and the ways to resolve it that can work. */
@Named("payment")
@RequestScoped
public class PaymentPage {

  private static final int MAX_REASON = 1024;

  /** By the wire names of the actions. */
  private static final Map<String, String> RESOLVED =
      Map.of("apply", "Applied", "refund", "Refunded", "dismiss", "Dismissed", "split", "Split");

  @Inject private PaymentQueries payments;
  @Inject private Candidates search;
  @Inject private OrderList orderList;
  @Inject private OrderQueries orders;
  @Inject private DualControl money;

  private String id;
  private String orderId;
  private boolean acceptDifference;
  private String reason;
  private PaymentView payment;
  private long missingMinor;
  private List<Candidates.Candidate> candidates = List.of();

  /** Reads the payment that the parameter names, and the orders that could take it. */
  public void load() {
    payment = Optional.ofNullable(id).flatMap(payments::find).orElse(null);
    if (isUnapplied() && isReadable() && !isOfOtherApplication()) {
      missingMinor = payments.missingMinor(id);
      candidates = search.of(payment, ConsolePage.request().getParameter("for"));
    }
  }

  /** Null when there is none. */
  public PaymentView getFound() {
    return payment;
  }

  /** Which field of the payment's event cannot be read; null for none. */
  public String getFault() {
    return Optional.ofNullable(payment)
        .map(PaymentView::rawEvent)
        .flatMap(body -> ProviderEvents.faultOf(payment.provider(), body))
        .orElse(null);
  }

  /** Why it was not applied when it came. */
  public String getWhy() {
    return payment.reason() == null ? "–" : Timeline.why(payment.reason());
  }

  /** How much of it was given back or is disputed; null for nothing. */
  public String getMissing() {
    return missingMinor == 0 ? null : Amounts.written(missingMinor, payment.currency());
  }

  /** Which operator has resolved it, how, when and why; a dash when none has. */
  public String getResolution() {
    PaymentView.Resolution resolution = payment.resolution();
    return resolution != null
        ? "%s by %s at %s. Reason: %s"
            .formatted(
                RESOLVED.get(resolution.action().wireName()),
                resolution.by(),
                Times.exactly(resolution.at()),
                resolution.note())
        : "–";
  }

  public boolean isUnapplied() {
    return payment != null && payment.status() == Payment.Status.UNAPPLIED;
  }

  public boolean isOfOtherApplication() {
    return isUnapplied() && Payment.OTHER_APPLICATION.equals(payment.reason());
  }

  /** Whether it waits, and came under the reference of another payment. */
  public boolean isShare() {
    return isUnapplied() && payment.bookedRef() != null && payment.splitFrom() == null;
  }

  /** Whether it can pay an order: reference, amount and currency are known. */
  public boolean isReadable() {
    return payment != null
        && payment.providerRef() != null
        && payment.amountMinor() != null
        && payment.currency() != null;
  }

  /**
   * Whether it names an order that there is and that cannot take it, as when that is paid twice.
   */
  public boolean isOfAnotherOrder() {
    return isUnapplied()
        && isReadable()
        && !isOfOtherApplication()
        && !isShare()
        && payment.splitFrom() == null
        && !"order-not-found".equals(payment.reason())
        && candidates.stream().noneMatch(Candidates.Candidate::isNamed);
  }

  public List<Candidates.Candidate> getCandidates() {
    return candidates;
  }

  /**
   * Whether it has a button in this place. While a form is read, before the payment is, each has.
   */
  public boolean hasCandidate(int place) {
    return payment == null || place < candidates.size();
  }

  /** What the operator accepts by applying it to this order; empty for nothing. */
  public String accepted(Candidates.Candidate to) {
    if (to == null) {
      return "";
    }
    long difference = to.differenceMinor();
    String amount = Amounts.written(Math.abs(difference), to.order().currency());
    return (difference == 0
            ? ""
            : "The order counts as paid with %s %s than is due. "
                .formatted(amount, difference > 0 ? "more" : "less"))
        + (missingMinor == 0
            ? ""
            : "%s of the payment was refunded or is disputed. ".formatted(getMissing()));
  }

  /**
   * To the order that the page has shown in this place, if there is no more to accept than it has
   * named.
   */
  public String applyToCandidate(int place) {
    HttpServletRequest request = ConsolePage.request();
    String order = Objects.toString(request.getParameter("candidate" + place), "");
    String shown = Objects.toString(request.getParameter("accepted" + place), "");
    String now =
        isUnapplied() && isReadable()
            ? search.of(payment, order).stream()
                .filter(one -> one.order().id().equals(order))
                .map(this::accepted)
                .findFirst()
                .orElse("")
            : "";
    if (!now.isEmpty() && !now.equals(shown)) {
      return stay(
          "The order or the payment has changed meanwhile. Look again. Nothing was changed.");
    }
    return applyTo(order, !now.isEmpty());
  }

  /** To the order whose id or number was typed in. */
  public String apply() {
    return applyTo(orderId, acceptDifference);
  }

  private String applyTo(String order, boolean isDifferenceAccepted) {
    if (order == null || !StoredText.FORM.matcher(order).matches()) {
      return stay("Enter the order that this payment should pay. Nothing was changed.");
    }
    List<OrderList.Row> named = orderList.named(order, Candidates.MOST_NAMED);
    if (!Candidates.isOfOneTenant(named)) {
      return stay(
          "Orders of several tenants have this reference. Enter the order's id. Nothing was changed.");
    }
    // of the orders with one number, only the newest can still wait
    return resolve(
        ResolutionAction.APPLY,
        named.isEmpty() ? order : named.get(0).id(),
        isDifferenceAccepted,
        List.of());
  }

  /** Notes that the money was sent back. */
  public String refund() {
    return resolve(ResolutionAction.REFUND, null, false, List.of());
  }

  /** Notes that no money has come with it. */
  public String dismiss() {
    return resolve(ResolutionAction.DISMISS, null, false, List.of());
  }

  String resolve(
      ResolutionAction action,
      String toOrder,
      boolean isDifferenceAccepted,
      List<PaymentShare> shares) {
    Optional<String> wrong = ConsolePage.wrongReason(reason, MAX_REASON);
    if (wrong.isPresent()) {
      return stay(wrong.get());
    }
    Decision decision = new Decision(ConsolePage.operator(), reason);
    try {
      return money
          .resolve(
              id, new ResolvePayment(action, toOrder, null, isDifferenceAccepted, shares, decision))
          .map(result -> tell(result, toOrder), ApprovalPage::leadTo);
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e, Map.of());
      return null;
    }
  }

  private String tell(ResolutionResult result, String toOrder) {
    if (result instanceof ResolutionResult.Refused refused) {
      return stay(ConsolePage.words(refused.refusal()));
    }
    if (!(result instanceof ResolutionResult.Resolved resolved)) {
      return stay(
          "This payment's data cannot be read. Find out its reference, amount and currency, then apply it with the admin API.");
    }
    ConsolePage.done(
        resolved.alreadyResolved()
            ? "The payment was already resolved this way. Nothing was changed."
            : "The payment is resolved." + effectOn(toOrder));
    return ConsolePage.leadTo(Address.of("payment", "id", id));
  }

  private String effectOn(String order) {
    return Optional.ofNullable(order)
        .flatMap(one -> orders.find(TenantScope.ALL, one))
        .map(one -> " " + OrderPage.paid(one))
        .orElse("");
  }

  /** With what was typed in, and the payment as it is now. */
  String stay(String refusal) {
    ConsolePage.refusedHere(refusal);
    load();
    return null;
  }

  public String getId() {
    return id;
  }

  public void setId(String id) {
    this.id = id;
  }

  public boolean isAcceptDifference() {
    return acceptDifference;
  }

  public void setAcceptDifference(boolean acceptDifference) {
    this.acceptDifference = acceptDifference;
  }

  public String getOrderId() {
    return orderId;
  }

  public void setOrderId(String orderId) {
    this.orderId = orderId;
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
