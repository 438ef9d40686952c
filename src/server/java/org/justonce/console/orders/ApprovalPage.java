package org.justonce.console.orders;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.admin.approval.Approvals;
import org.justonce.admin.approval.MoneyRequest;
import org.justonce.business.TenantScope;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.ReasonForm;
import org.justonce.order.OrderView;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.receipt.Receipt;
import org.justonce.platform.ProblemException;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;
import org.justonce.security.CurrentCaller;

/**
 * The console page on which a second operator approves or rejects a request to move money. The
 * request's "stake" holds its amount and its order id.
 */
@Named("approval")
@RequestScoped
public class ApprovalPage extends ReasonForm {

  @Inject private ApprovalStore store;
  @Inject private Approvals approvals;
  @Inject private MoneyForms moneyForms;
  @Inject private OrderQueries orders;
  @Inject private RefundService refunds;
  @Inject private PaymentQueries payments;

  private String id;
  private Approval approval;
  private OrderView order;

  /** Redirects to the approval request that a form's command has created. */
  static String redirectTo(Approval approval) {
    ConsolePage.warn(
        "Approval requested: this amount needs a second person. No money has moved yet.");
    return ConsolePage.redirectTo(PageUrls.of("approval", "id", approval.id()));
  }

  @PostConstruct
  void load() {
    id = Objects.toString(ConsolePage.request().getParameter("id"), "");
    approval = store.find(id).orElse(null);
    order =
        Optional.ofNullable(approval)
            .map(request -> request.stake().orderId())
            .flatMap(orderId -> orders.find(TenantScope.ALL, orderId))
            .orElse(null);
  }

  /** Returns the request's order, or null if it has none. */
  public OrderView getOrder() {
    return order;
  }

  /** Returns the approval request, or null if it does not exist. */
  public Approval getApproval() {
    return approval;
  }

  /** Returns the id of the refund or payment to link to; for an assignment, the receipt's. */
  public String getSubjectId() {
    String targetId = approval.request().targetId();
    return payments.receiptOfReversal(targetId).map(Receipt::id).orElse(targetId);
  }

  public boolean isWaiting() {
    return approval != null && approval.status() == Approval.Status.WAITING;
  }

  public boolean isRequestedByCaller() {
    return approval != null && approval.mayHaveBeenRequestedBy(CurrentCaller.get());
  }

  /** Returns other waiting requests for the order or, without one, for the payment or refund. */
  public List<Approval> getRelatedRequests() {
    if (!isWaiting()) {
      return List.of();
    }
    String orderId = approval.stake().orderId();
    return (orderId == null
            ? store.findWaiting(approval.request().targetId())
            : store.findByOrder(orderId))
        .stream()
            .filter(
                request -> request.status() == Approval.Status.WAITING && !request.id().equals(id))
            .filter(ApprovalsPage::isVisible)
            .toList();
  }

  /** Returns the order's pending refunds, which its totals do not include yet. */
  public List<RefundView> getPendingRefunds() {
    return !isWaiting() || order == null
        ? List.of()
        : refunds.ofOrder(TenantScope.ALL, order.id()).orElse(List.of()).stream()
            .filter(Refund::isPending)
            .map(Refund::view)
            .filter(refund -> !refund.id().equals(approval.request().targetId()))
            .toList();
  }

  /** Returns the fields that the requester entered; null if the request does not exist. */
  public MoneyRequest.Input getInput() {
    return approval == null ? null : approval.request().input();
  }

  public String approve() {
    try {
      return moneyForms.show(
          approvals.approve(id, MoneyForms.confirmation()),
          decided ->
              showDecision(
                  decided, Approval.Status.APPROVED, "The request is approved and carried out."));
    } catch (ProblemException e) {
      return MoneyForms.showRejection(e, Map.of());
    }
  }

  public String reject() {
    try {
      return ConsolePage.validateReason(getReason())
          ? showDecision(
              approvals.reject(id, getReason()),
              Approval.Status.REJECTED,
              "The request is rejected. No money has moved.")
          : null;
    } catch (ProblemException e) {
      return MoneyForms.showRejection(e, Map.of());
    }
  }

  private String showDecision(Approval decided, Approval.Status expected, String successMessage) {
    if (decided.status() == expected) {
      ConsolePage.showSuccess(successMessage);
    } else {
      ConsolePage.showError("That is no longer possible. See how the request has ended.");
    }
    return ConsolePage.redirectTo(PageUrls.of("approval", "id", id));
  }
}
