package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.inquiry.RefundList;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.TimeSlice;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundOrder;

/** Tests the console's list of refunds, which also has those that were made at a provider. */
class RefundListTest extends ReceiptFixture {

  private List<RefundList.Row> page(
      TenantScope tenant, RefundStatus status, ListCursor after, int limit) {
    return asOperator(
        () ->
            new RefundList(database, services.refunds)
                .page(tenant, status, new TimeSlice(null, null, true, after), limit));
  }

  private List<Long> amounts(TenantScope tenant, RefundStatus status) {
    return page(tenant, status, null, 9).stream().map(row -> row.refund().amountMinor()).toList();
  }

  /** Requests a refund of the invoice of 100, and returns its id. */
  private String request(long amountMinor) {
    services.refunds.request(
        TenantScope.ALL,
        acmeOrder,
        new RefundOrder(amountMinor, null, "R-" + amountMinor, List.of(), null, null),
        Arrival.byApi());
    return services
        .queryStrings("SELECT id FROM refund WHERE reference = ?", "R-" + amountMinor)
        .get(0);
  }

  private void report(Change change, String refundRef, String refundId, long amountMinor) {
    PaymentFact money = new PaymentFact("plain", "tx", acmeOrder, amountMinor, "EUR");
    asOperator(
        () ->
            services.reversals.record(
                new PaymentReversalFact(change, money, refundRef, refundId), Arrival.byNobody()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 9})
  void eachRefundIsListedOnceWhoeverMadeIt(int pageSize) {
    deliver("settled", acmeOrder, 100);
    report(Change.REFUNDED, "dashboard-1", null, 1);
    report(Change.REFUNDED, "requested", request(2), 2);
    report(Change.REFUNDED, "dashboard-3", null, 3);
    report(Change.REFUNDED, "dashboard-4", null, 4);
    request(5);
    deliver("disputed", acmeOrder, 60);

    List<RefundList.Row> rows = new ArrayList<>();
    List<RefundList.Row> page = page(TenantScope.ALL, null, null, pageSize);
    while (!page.isEmpty()) {
      rows.addAll(page);
      page = page(TenantScope.ALL, null, rows.get(rows.size() - 1).refund().cursor(), pageSize);
    }

    assertThat(rows).map(row -> row.refund().amountMinor()).containsExactly(5L, 4L, 3L, 2L, 1L);
    assertThat(rows)
        .map(RefundList.Row::isRequested)
        .containsExactly(true, false, false, true, false);
  }

  @Test
  void theFiltersApplyToRefundsThatWereMadeAtTheProvider() {
    deliver("settled", acmeOrder, 100);
    report(Change.REFUNDED, "done", null, 1);
    report(Change.REFUND_FAILED, "failed", null, 2);
    request(3);

    assertThat(amounts(TenantScope.of("acme"), RefundStatus.DONE)).containsExactly(1L);
    assertThat(amounts(TenantScope.ALL, RefundStatus.FAILED)).containsExactly(2L);
    assertThat(amounts(TenantScope.ALL, RefundStatus.PENDING)).containsExactly(3L);
    assertThat(amounts(TenantScope.of("globex"), null)).isEmpty();
  }

  @Test
  void aSecondRefundForOneRequestIsListedBecauseItsMoneyHasLeftToo() {
    deliver("settled", acmeOrder, 100);
    String request = request(10);
    report(Change.REFUNDED, "first", request, 10);
    report(Change.REFUNDED, "second", request, 10);

    assertThat(amounts(TenantScope.ALL, null)).containsExactly(10L, 10L);
  }

  @Test
  void aTenantHasItsShareOfADividedRefundAndALinkToItsOwnPayment() {
    splitTransferOf(150);
    deliver("refunded", "unknown", 150);

    assertThat(amounts(TenantScope.ALL, null)).containsExactly(150L);
    assertThat(amounts(TenantScope.of("globex"), null)).containsExactly(50L);
    assertThat(page(TenantScope.of("globex"), null, null, 9))
        .map(RefundList.Row::paymentId)
        .containsExactly(paymentWith("order_id", globexOrder));
    assertThat(amounts(TenantScope.of("initech"), null)).isEmpty();
  }

  @Test
  void anUnassignedRefundIsListedOnlyForTheOwnerOfItsReceipt() {
    splitTransferOf(150, acmeOrder);
    deliver("refunded", "unknown", 30);

    assertThat(amounts(TenantScope.of("acme"), null)).containsExactly(30L);
    assertThat(amounts(TenantScope.of("globex"), null)).isEmpty();
  }
}
