package org.justonce.console;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Concern;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.Times;
import org.justonce.inquiry.Backlogs;
import org.justonce.inquiry.DisputeList;
import org.justonce.inquiry.UnassignedReversal;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.query.OrderList;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;
import org.justonce.security.CurrentCaller;

/**
 * Finds the concerns (pending tasks) of support and finance operators. {@link OrderList} and {@link
 * PaymentList} restrict their pages to the caller's tenant themselves.
 */
@ApplicationScoped
class BusinessConcerns {
  private static final int MAX_COUNT = 1000;
  private static final Paging OLDEST_FIRST = new Paging(Sort.OLDEST, null, MAX_COUNT);

  @Inject private ApprovalStore approvals;
  @Inject private PaymentList payments;
  @Inject private DisputeList disputes;
  @Inject private OrderList orders;
  @Inject private Backlogs backlogs;
  @Inject private RefundService refunds;

  /** Returns the concerns of an operator below the role ops. */
  List<Concern> find() {
    List<Instant> manualRefundTimes =
        refunds
            .list(
                CurrentCaller.scope(), RefundStatus.PENDING, TimeSlice.oldestFirst(null), MAX_COUNT)
            .stream()
            .filter(RefundView::needsOperator)
            .map(RefundView::requestedAt)
            .toList();
    return find(manualRefundTimes).filter(concern -> concern.count() > 0).toList();
  }

  /** Returns all kinds of concerns, also those with nothing to count. */
  Stream<Concern> find(List<Instant> manualRefundTimes) {
    return Stream.of(
        unappliedPayments(),
        concern(
                manualRefundTimes.stream(),
                "refund",
                "Finance checks the provider's dashboard, and records the result.",
                "refunds.xhtml?status=PENDING")
            .urgent((manualRefundTimes.size() == 1 ? " needs" : " need") + " manual action"),
        pendingApprovals(),
        unassignedReversals(),
        overrefundedOrders(),
        expiringAuthorizations(),
        openDisputes());
  }

  private Concern openDisputes() {
    List<DisputeList.Row> open =
        disputes.page(
            CurrentCaller.scope(), DisputeList.State.OPEN, TimeRange.UNBOUNDED, OLDEST_FIRST);
    String deadline =
        open.stream()
            .map(DisputeList.Row::dueBy)
            .filter(Objects::nonNull)
            .min(Instant::compareTo)
            .map(dueBy -> " The first deadline is " + Times.formatExact(dueBy) + ".")
            .orElse("");
    return concern(
        open.stream().map(DisputeList.Row::at),
        "open dispute",
        "Send your evidence to the provider." + deadline,
        "disputes.xhtml");
  }

  private Concern unappliedPayments() {
    PaymentList.Filter filter =
        new PaymentList.Filter(
            Payment.Status.UNAPPLIED, null, null, null, null, TimeRange.UNBOUNDED, false);
    List<PaymentView> unapplied = payments.page(filter, OLDEST_FIRST);
    String sums = Amounts.formatSums(unapplied, PaymentView::currency, PaymentView::amountMinor);
    return concern(
            unapplied.stream().map(PaymentView::at),
            "unapplied payment",
            "Finance applies the money to an order, or refunds it.",
            "payments.xhtml?status=UNAPPLIED")
        .urgent(": " + sums);
  }

  private Concern pendingApprovals() {
    TenantScope scope = CurrentCaller.scope();
    return concern(
        approvals
            .page(scope, Approval.Status.WAITING, TimeSlice.oldestFirst(null), MAX_COUNT)
            .stream()
            .map(Approval::requestedAt),
        "approval request",
        "A second person with the role finance approves or rejects it.",
        "approvals.xhtml");
  }

  private Concern unassignedReversals() {
    List<UnassignedReversal> found =
        backlogs.unassignedReversals(CurrentCaller.scope(), OLDEST_FIRST);
    return concern(
        found.stream().map(UnassignedReversal::at),
        "unassigned refund or dispute",
        "Finance says which orders each refund or dispute belongs to. The link opens the oldest.",
        PageUrls.of("payment", "id", found.isEmpty() ? "" : found.get(0).paymentId()));
  }

  private Concern overrefundedOrders() {
    return concern(
        orders.overRefundedOrders(OLDEST_FIRST).stream().map(OrderList.Row::at),
        "overrefunded order",
        "Refunds and disputes exceed the payments. Finance compares them with the provider's dashboard.",
        "orders.xhtml?overdrawn=true");
  }

  private Concern expiringAuthorizations() {
    return concern(
        orders.inState(OrderList.State.LAPSING, OLDEST_FIRST).stream().map(OrderList.Row::at),
        "lapsing authorization",
        "The money is released within a day. Capture it, or cancel the order.",
        "orders.xhtml?status=LAPSING");
  }

  private static Concern concern(Stream<Instant> times, String noun, String advice, String url) {
    List<Instant> itemTimes = times.toList();
    return new Concern(
        (itemTimes.size() < MAX_COUNT ? "" : "At least ")
            + Concern.countWithNoun(itemTimes.size(), noun),
        itemTimes.size(),
        itemTimes.isEmpty() ? null : itemTimes.get(0),
        advice,
        url,
        false);
  }
}
