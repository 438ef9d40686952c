package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.admin.ReceiptView;
import org.justonce.admin.ResolvePayment;
import org.justonce.admin.VisibleReceipts;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.DetailPage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.Labels;
import org.justonce.console.page.OrderNames;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.Times;
import org.justonce.correction.PaymentShare;
import org.justonce.correction.ResolutionResult;
import org.justonce.inquiry.AuditList;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.order.query.OrderList;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.ResolutionAction;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.provider.ProviderEventStore;
import org.justonce.security.AuditAction;
import org.justonce.security.CurrentCaller;
import org.justonce.text.StoredText;

/** The console page of a payment, with forms to resolve one that is unapplied (pays no order). */
@Named("payment")
@RequestScoped
public class PaymentPage extends DetailPage {

  @Inject private PaymentQueries payments;
  @Inject private PaymentsPage paymentList;
  @Inject private VisibleReceipts receipts;
  @Inject private CandidateOrders candidateFinder;
  @Inject private OrderList orderList;
  @Inject private OrderQueries orders;
  @Inject private OrderNames orderNames;
  @Inject private MoneyForms moneyForms;
  @Inject private AuditList auditLog;

  private String orderId;
  private PaymentView payment;
  private ReceiptView receipt;
  private ReceiptPart possibleDuplicateOf;
  private long reversedMinor;
  private String orderHolding;
  private AuditList.Row recording;
  private List<CandidateOrders.Candidate> candidates = List.of();

  @Override
  public void load() {
    payment = Optional.ofNullable(id).flatMap(payments::find).orElse(null);
    receipt = isReadable() ? receipts.ofPayment(id).orElse(null) : null;
    if (isUnapplied() && getPart() != null && !isOfOtherApplication()) {
      reversedMinor = receipt.whole().reversedMinor(getPart());
      possibleDuplicateOf = getPart().confirmation() == null ? findUnconfirmedPayment() : null;
      recording = CurrentCaller.scope().isAll() ? findRecording() : null;
      candidates =
          candidateFinder.findFor(
              payment, getLeftMinor(), ConsolePage.request().getParameter("for"));
      orderHolding =
          Optional.ofNullable(payment.claimedOrderId())
              .filter(any -> "order-state-conflict".equals(payment.reason()))
              .flatMap(order -> orders.find(CurrentCaller.scope(), order))
              .map(this::describeHolding)
              .orElse(null);
    }
  }

  private AuditList.Row findRecording() {
    AuditList.Filter filter =
        new AuditList.Filter(null, AuditAction.PAYMENT_RECORDED.name(), id, TimeRange.UNBOUNDED);
    return auditLog.page(filter, new Paging(Sort.OLDEST, null, 1)).stream()
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns who entered this unapplied payment and why, or null. A login that is limited to one
   * tenant gets null, because the reason may name another tenant's customers.
   */
  public AuditList.Row getRecording() {
    return recording;
  }

  private String describeHolding(OrderView order) {
    long pendingMinor = orders.pendingRefundMinor(order.id());
    long heldMinor = Math.max(0, order.balance().netMinor() - pendingMinor);
    return order.status() != OrderStatus.PAID
            || order.refundedMinor() + pendingMinor < getLeftMinor()
            || heldMinor >= order.totalMinor()
        ? null
        : "After refunds, its order holds only %s of %s."
            .formatted(
                Amounts.format(heldMinor, order.currency()),
                Amounts.format(order.totalMinor(), order.currency()));
  }

  /** Says how little the payment's order holds, if as much of it was refunded; otherwise null. */
  public String getOrderHolding() {
    return orderHolding;
  }

  /** Searches the payment's own receipt, and then its order's payments of the same amount. */
  private ReceiptPart findUnconfirmedPayment() {
    Stream<ReceiptPart> ofNamedOrder =
        Stream.ofNullable(payment.claimedOrderId())
            .flatMap(order -> orders.find(CurrentCaller.scope(), order).stream())
            .flatMap(order -> order.payments().stream())
            .filter(other -> other.amountMinor() == payment.amountMinor())
            .map(OrderView.AppliedPayment::id)
            .flatMap(other -> payments.receiptOf(other).flatMap(its -> its.part(other)).stream());
    return Stream.concat(getParts().stream(), ofNamedOrder)
        .filter(part -> part.confirmation() == PaymentConfirmation.OPEN)
        .findFirst()
        .orElse(null);
  }

  /** Returns a shop's or an operator's payment that may be the same money as this one, or null. */
  public ReceiptPart getPossibleDuplicateOf() {
    return possibleDuplicateOf;
  }

  /** Returns the payment's receipt, or null if the payment is unknown or unreadable. */
  public ReceiptView getReceipt() {
    return receipt;
  }

  public List<ReceiptPart> getParts() {
    return receipt == null ? List.of() : receipt.parts();
  }

  /** Returns this payment as a part of its receipt, or null if it holds no money. */
  public ReceiptPart getPart() {
    return receipt == null ? null : receipt.whole().part(id).orElse(null);
  }

  /** Returns the payment, or null if it does not exist. */
  public PaymentView getPayment() {
    return payment;
  }

  /** Says what the payment is, as the title of its page. */
  public String getTitle() {
    if (payment == null) {
      return "Payment";
    }
    if (orderNames.exists(payment.orderId())) {
      return "Payment for " + orderNames.of(payment.orderId());
    }
    if (isOfOtherApplication()) {
      return "Payment of another application";
    }
    return (isReadable() ? new Labels().of(paymentList.stateOf(payment)) : "Unreadable")
        + " payment";
  }

  /** Describes the unreadable field of the payment's event, or returns null. */
  public String getParseError() {
    return Optional.ofNullable(payment)
        .map(PaymentView::rawEvent)
        .flatMap(body -> ProviderEventStore.parseErrorOf(payment.provider(), body))
        .orElse(null);
  }

  /** Returns the refunded or disputed part of the payment, or null if it is zero. */
  public String getReversedAmount() {
    return reversedMinor == 0 ? null : Amounts.format(reversedMinor, payment.currency());
  }

  /** Returns what is left of an unapplied payment after refunds and disputes, in minor units. */
  public long getLeftMinor() {
    return Math.max(0, payment.amountMinor() - reversedMinor);
  }

  /** Describes who resolved the payment, how, when and why; a dash if nobody has. */
  public String getResolution() {
    PaymentView.Resolution resolution = payment.resolution();
    return resolution != null
        ? "%s by %s at %s. Reason: %s"
            .formatted(
                new Labels().of(paymentList.stateOf(payment)),
                resolution.by(),
                Times.formatExact(resolution.at()),
                resolution.note())
        : "–";
  }

  public boolean isUnapplied() {
    return payment != null && payment.status() == Payment.Status.UNAPPLIED;
  }

  /** Whether the payment belongs to another application that uses the same provider account. */
  public boolean isOfOtherApplication() {
    return isUnapplied() && Payment.OTHER_APPLICATION.equals(payment.reason());
  }

  /** Whether the payment is unapplied and has the same provider reference as another payment. */
  public boolean isReferenceShared() {
    return isUnapplied() && payment.bookedRef() != null && payment.splitFrom() == null;
  }

  /** Whether reference, amount and currency are known, so that the payment can be applied. */
  public boolean isReadable() {
    return payment != null
        && payment.providerRef() != null
        && payment.amountMinor() != null
        && payment.currency() != null;
  }

  /** Whether the payment's order exists but cannot accept it, such as an order already paid. */
  public boolean isRejectedByItsOrder() {
    return isUnapplied()
        && isReadable()
        && !isOfOtherApplication()
        && !isReferenceShared()
        && payment.splitFrom() == null
        && possibleDuplicateOf == null
        && orderHolding == null
        && !Payment.ALLOCATION_REVERSED.equals(payment.reason())
        && !"order-not-found".equals(payment.reason())
        && candidates.stream().noneMatch(CandidateOrders.Candidate::isNamed);
  }

  public List<CandidateOrders.Candidate> getCandidates() {
    return candidates;
  }

  /**
   * Whether a suggested order exists at this index. True until the payment is loaded, so that Faces
   * decodes every button of a submitted form.
   */
  public boolean hasCandidate(int index) {
    return payment == null || index < candidates.size();
  }

  /** Describes any discrepancy that the operator accepts by applying the payment to this order. */
  public String describeDiscrepancy(CandidateOrders.Candidate candidate) {
    if (candidate == null) {
      return "";
    }
    long difference = candidate.differenceMinor();
    String amount = Amounts.format(Math.abs(difference), candidate.order().currency());
    return (difference == 0
            ? ""
            : "The order counts as paid with %s %s than is due. "
                .formatted(amount, difference > 0 ? "more" : "less"))
        + (reversedMinor == 0
            ? ""
            : "%s of the payment was refunded or is disputed. ".formatted(getReversedAmount()));
  }

  /** Applies the payment to a suggested order. The rule is used only if there is a discrepancy. */
  public String applyToCandidate(int index, AmountRule ruleForDiscrepancy) {
    String order = FormFields.submitted("candidate" + index);
    String discrepancy =
        isUnapplied() && isReadable()
            ? candidateFinder.findFor(payment, getLeftMinor(), order).stream()
                .filter(candidate -> candidate.order().id().equals(order))
                .map(this::describeDiscrepancy)
                .findFirst()
                .orElse("")
            : "";
    return applyTo(order, discrepancy.isEmpty() ? AmountRule.MUST_FIT : ruleForDiscrepancy);
  }

  /** Applies the payment to the order whose id or reference was entered. */
  public String apply() {
    return applyTo(orderId, FormFields.submittedRule("applyRule"));
  }

  private String applyTo(String order, AmountRule rule) {
    if (order == null || !StoredText.FORM.matcher(order).matches()) {
      return showError("Enter the order that this payment should pay. Nothing was changed.");
    }
    List<OrderList.Row> matches = orderList.findByIdOrReference(order, CandidateOrders.MAX_MATCHES);
    if (!CandidateOrders.isOfOneTenant(matches)) {
      return showError(
          "Orders of several tenants have this reference. Enter the order's id. Nothing was changed.");
    }
    // Among orders with the same reference, only the newest can still be awaiting payment.
    return resolve(
        ResolutionAction.APPLY, matches.isEmpty() ? order : matches.get(0).id(), rule, List.of());
  }

  /** Records that no money arrived for this payment. */
  public String dismiss() {
    return resolve(ResolutionAction.DISMISS, null, AmountRule.MUST_FIT, List.of());
  }

  String resolve(
      ResolutionAction action, String targetOrderId, AmountRule rule, List<PaymentShare> shares) {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    Decision decision = new Decision(ConsolePage.operatorName(), getReason());
    ResolvePayment command =
        new ResolvePayment(action, targetOrderId, null, rule, shares, decision);
    return moneyForms.submit(
        Map.of(),
        commands -> commands.resolve(id, command),
        result -> showResult(MoneyForms.resolved(result), targetOrderId));
  }

  private String showResult(ResolutionResult.Resolved resolved, String targetOrderId) {
    ConsolePage.showSuccess(
        resolved.alreadyResolved()
            ? "The payment was already resolved this way. Nothing was changed."
            : "The payment is resolved." + describeEffectOn(targetOrderId));
    return ConsolePage.redirectTo(PageUrls.of("payment", "id", id));
  }

  private String describeEffectOn(String order) {
    return Optional.ofNullable(order)
        .flatMap(key -> orders.find(TenantScope.ALL, key))
        .map(view -> " " + OrderPage.paymentMessage(view))
        .orElse("");
  }

  public String getOrderId() {
    return orderId;
  }

  public void setOrderId(String orderId) {
    this.orderId = orderId;
  }
}
