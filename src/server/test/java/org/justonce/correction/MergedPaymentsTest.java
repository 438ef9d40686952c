package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.accounting.report.DailyTotals;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportColumn;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.inquiry.DisputeList;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.MoneyFixture;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/**
 * Tests two payments of 4.50 that wait after their invoice was cancelled. The first is a merged
 * one.
 */
class MergedPaymentsTest extends MoneyFixture {

  private static final ApiClient OPERATOR =
      new ApiClient("ann", null, Set.of(Roles.FINANCE), "ann", "test");
  private static final TenantScope TENANT = TenantScope.of(TestedOrders.TENANT);

  private DualControl dualControl;
  private String merged;
  private String second;

  @BeforeEach
  void mergeAndCancel() {
    dualControl =
        TestedApprovalServices.of(
                shop.services, shop.providers, shop.onDemandLookups, "5 EUR", null)
            .dualControl();
    String order = invoice(1000, true);
    recordByShop("statement", order, 450);
    merged = paymentId("statement");
    correct(new Correction.Merge(transfer("tx", "INV", 450), merged));
    second = transfer("second", order, 450);
    shop.cancel(order);
  }

  @Test
  void theRefundOfAMergedPaymentCountsTowardsTheThreshold() {
    assertThat(refund(merged).approval()).isEmpty();
    assertThat(refund(second).approval()).isPresent();
  }

  @Test
  void theTenantSeesTheRefundOfAMergedPayment() {
    refund(merged);
    sendRefunds();

    assertThat(shop.services.refunds.list(TENANT, null, TimeSlice.oldestFirst(null), 10))
        .extracting(RefundView::amountMinor)
        .containsExactly(450L);
    ReconciliationReport report =
        new ReconciliationReport(shop.services.transactions.entityManager);
    List<DailyTotals> totals =
        shop.services.transactions.commit(() -> report.sums(TENANT, BusinessTime.today()));
    assertThat(totals)
        .singleElement()
        .satisfies(
            day -> {
              assertThat(day.sum(ReportColumn.RECEIVED)).isEqualTo(900);
              assertThat(day.sum(ReportColumn.REFUNDS)).isEqualTo(450);
            });
  }

  @Test
  void theTenantSeesTheDisputeOfAMergedPayment() {
    report(Change.DISPUTED, "dp", null, 450);

    DisputeList disputes = new DisputeList(shop.services.transactions.database);
    Paging page = new Paging(Sort.OLDEST, null, 10);
    List<DisputeList.Row> rows =
        shop.services.transactions.commit(
            () -> disputes.page(TENANT, null, TimeRange.UNBOUNDED, page));
    assertThat(rows).extracting(DisputeList.Row::disputeRef).containsExactly("dp");
  }

  private ResultOrApproval<RefundResult> refund(String paymentId) {
    return runAs(
        OPERATOR, () -> dualControl.refundUnapplied(paymentId, DECISION, UngatedCommands.newKey()));
  }
}
