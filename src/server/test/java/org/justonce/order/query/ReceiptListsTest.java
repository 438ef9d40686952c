package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.accounting.report.MoneyMovement;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.inquiry.Backlogs;
import org.justonce.inquiry.DisputeList;
import org.justonce.inquiry.UnassignedReversal;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.OrderView;
import org.justonce.order.TestedOrders;
import org.justonce.order.search.MetadataIndex;
import org.justonce.payment.AmountRule;

/** Tests how lists, the daily report and erasure treat a receipt with several parts. */
class ReceiptListsTest extends ReceiptFixture {

  private static final Paging PAGE = new Paging(Sort.OLDEST, null, 9);
  private static final TenantScope GLOBEX = TenantScope.of("globex");
  private static final TenantScope STRANGER = TenantScope.of("initech");

  private List<String> ordersWith(String providerRef, Boolean isOwed) {
    OrderFilter filter =
        new OrderFilter(
            TenantScope.ALL, null, null, providerRef, null, null, null, isOwed, Map.of());
    return services.queries.list(filter, null, 9).stream().map(OrderView::id).toList();
  }

  private List<MoneyMovement> movements(TenantScope tenant, String type) {
    return asOperator(
            () -> report.movementsOfDay(tenant, BusinessTime.today(), null, null, null, 9))
        .stream()
        .filter(movement -> movement.state().type().equals(type))
        .toList();
  }

  @Test
  void theReferenceOfASplitTransferFindsAllOfItsOrders() {
    splitTransferOf(150);

    assertThat(ordersWith("tx", null)).containsExactlyInAnyOrder(acmeOrder, globexOrder);
  }

  @Test
  void aPaidOrderIsListedAsOwedUntilItsLossIsWrittenOff() {
    OrderList orders = new OrderList(database, new MetadataIndex("email"));
    splitTransferOf(150);
    deliver("dispute-lost", acmeOrder, 60);

    assertThat(ordersWith(null, true)).containsExactly(acmeOrder);
    assertThat(ordersWith("tx", false)).containsExactly(globexOrder);
    assertThat(asOperator(() -> orders.withAmountDue(60, "EUR", 9)))
        .map(OrderList.Row::badges)
        .containsExactly(List.of("OWED"));

    services.ungated.correct(new Correction.WriteOff(acmeOrder, false), DECISION);
    assertThat(ordersWith(null, true)).isEmpty();
  }

  @Test
  void theReportHasADividedDisputeOnceAndGivesATenantItsShare() {
    splitTransferOf(170);
    deliver("dispute-lost", "unknown", 170);

    assertSumsAgree();
    assertThat(movements(TenantScope.ALL, "dispute"))
        .map(MoneyMovement::amountMinor)
        .containsExactly(170L);
    assertThat(movements(GLOBEX, "dispute")).map(MoneyMovement::amountMinor).containsExactly(50L);
    assertThat(movements(STRANGER, "dispute")).isEmpty();
    assertThat(asOperator(() -> report.sums(GLOBEX, BusinessTime.today())).get(0).net()).isZero();
  }

  @Test
  void theDisputeListsOfAnOrderAndATenantShowTheirShare() {
    DisputeList disputes = new DisputeList(database);
    splitTransferOf(150);
    deliver("disputed", "unknown", 150);

    assertThat(asOperator(() -> disputes.ofOrder(acmeOrder)))
        .map(DisputeList.Row::amountMinor)
        .containsExactly(100L);
    assertThat(asOperator(() -> disputes.page(GLOBEX, null, TimeRange.UNBOUNDED, PAGE)))
        .map(DisputeList.Row::amountMinor)
        .containsExactly(50L);
    assertThat(asOperator(() -> disputes.page(STRANGER, null, TimeRange.UNBOUNDED, PAGE)))
        .isEmpty();
  }

  @Test
  void aNotedRefundCountsOnceWhenADividedRefundIncludesIt() {
    splitTransferOf(170);
    services.ungated.markRefunded(paymentWith("status", "UNAPPLIED"), DECISION);
    assertThat(movements(TenantScope.ALL, "refund"))
        .map(MoneyMovement::amountMinor)
        .containsExactly(20L);

    deliver("refunded", "unknown", 170);

    assertThat(movements(TenantScope.ALL, "refund"))
        .map(MoneyMovement::amountMinor)
        .containsExactly(170L);
  }

  @Test
  void aMergedClaimCountsOnceUnderItsProvidersReference() {
    claim("bank", "statement");
    deliver("settled", "unknown", 100);
    services.ungated.correct(
        new Correction.Merge(paymentWith("provider", "bank"), paymentWith("provider", "plain")),
        DECISION);

    assertThat(movements(TenantScope.ALL, "payment"))
        .map(payment -> payment.provider() + " " + payment.providerRef())
        .containsExactly("plain tx");
    assertThat(ordersWith("tx", null)).containsExactly(acmeOrder);
    assertSumsAgree();
  }

  @Test
  void twoMergedReportsCountOnceUnderTheReferenceOfTheAppliedOne() {
    deliver("settled", acmeOrder, 100);
    deliver("copy", "settled", "unknown", 100);
    deliver("copy", "refunded", "unknown", 30);
    services.ungated.correct(
        new Correction.Merge(
            paymentWith("provider_ref", "copy"), paymentWith("provider_ref", "tx")),
        DECISION);

    assertThat(movements(TenantScope.ALL, "payment"))
        .map(MoneyMovement::providerRef)
        .containsExactly("tx");
    assertThat(movements(TenantScope.of("acme"), "refund"))
        .map(MoneyMovement::amountMinor)
        .containsExactly(30L);
    assertThat(ordersWith("copy", false)).containsExactly(acmeOrder);
    assertSumsAgree();
  }

  /** The reports a to d arrive in that sequence, and "ab" merges a into b. */
  @ParameterizedTest
  @ValueSource(strings = {"ab bc cd", "ad bc cd", "bd ac cd", "ab cd db", "ad bd cd", "dc cb ba"})
  void moneyThatWasMergedThreeTimesCountsOnce(String merges) {
    List.of("a", "b", "c", "d").forEach(reference -> deliver(reference, "settled", "unknown", 100));
    for (String merge : merges.split(" ", -1)) {
      services.ungated.correct(
          new Correction.Merge(
              paymentWith("provider_ref", merge.substring(0, 1)),
              paymentWith("provider_ref", merge.substring(1))),
          DECISION);
    }
    String kept = paymentWith("status", "UNAPPLIED");
    asOperator(
        () ->
            services
                .resolutions
                .planApplying(kept, acmeOrder, null, AmountRule.MUST_FIT, DECISION)
                .execute());

    assertThat(movements(TenantScope.ALL, "payment"))
        .extracting(MoneyMovement::providerRef, MoneyMovement::amountMinor)
        .containsExactly(
            tuple(services.paymentQueries.receiptOf(kept).orElseThrow().providerRef(), 100L));
    assertSumsAgree();
  }

  @ParameterizedTest
  @CsvSource({"acme, 30", "globex, 0"})
  void onlyTheOwnerOfASharedReceiptSeesItsUnassignedAmount(String tenant, long amountMinor) {
    splitTransferOf(150, acmeOrder);
    deliver("disputed", "unknown", 30);

    assertSeesDisputeOf(TenantScope.of(tenant), amountMinor);
  }

  @Test
  void aTenantThatHasAllPartsOfAReceiptSeesItsUnassignedAmount() {
    asOperator(() -> database.execute("UPDATE customer_order SET tenant = 'globex'"));
    splitTransferOf(150);
    deliver("disputed", "unknown", 30);

    assertSeesDisputeOf(GLOBEX, 30);
  }

  private void assertSeesDisputeOf(TenantScope tenant, long amountMinor) {
    assertThat(movements(tenant, "dispute").stream().mapToLong(MoneyMovement::amountMinor).sum())
        .isEqualTo(amountMinor);
    assertThat(asOperator(() -> new Backlogs(database).unassignedReversals(tenant, PAGE)))
        .map(UnassignedReversal::amountMinor)
        .containsExactly(amountMinor);
    assertThat(
            asOperator(
                () -> new DisputeList(database).page(tenant, null, TimeRange.UNBOUNDED, PAGE)))
        .map(DisputeList.Row::amountMinor)
        .containsExactly(amountMinor);
  }

  @Test
  void anUnassignedDisputeIsListedForTheTenantsOfItsReceiptUntilItIsAssigned() {
    Backlogs backlogs = new Backlogs(database);
    splitTransferOf(150);
    deliver("disputed", "unknown", 30);
    String part = paymentWith("order_id", globexOrder);

    assertThat(asOperator(() -> backlogs.unassignedReversals()).count()).isOne();
    assertThat(asOperator(() -> backlogs.unassignedReversals(STRANGER, PAGE))).isEmpty();
    assertThat(asOperator(() -> backlogs.unassignedReversals(GLOBEX, PAGE)))
        .map(UnassignedReversal::paymentId)
        .containsExactly(part);
    assertThat(asOperator(() -> new DisputeList(database).ofOrder(acmeOrder))).hasSize(1);

    String id = asOperator(() -> backlogs.unassignedReversals(TenantScope.ALL, PAGE)).get(0).id();
    services.ungated.correct(new Correction.Assign(id, Map.of(part, 30L)), DECISION);
    assertThat(asOperator(() -> backlogs.unassignedReversals(TenantScope.ALL, PAGE))).isEmpty();
    assertThat(asOperator(() -> new DisputeList(database).ofOrder(acmeOrder))).isEmpty();
  }

  @Test
  void erasureCoversAReportThatCorrectedAClaimWithoutNamingItsOrder() {
    claim("plain", "tx");
    deliver("settled", "unknown", 90);

    services.metadataErasure.erase(acmeOrder);

    assertThat(services.queryStrings("SELECT raw_event FROM payment WHERE status = 'DISMISSED'"))
        .singleElement()
        .asString()
        .doesNotContain("Erika");
  }

  @Test
  void erasureCoversAnEventThatNamesOnlyADividedDispute() {
    splitTransferOf(150);
    deliver("disputed", "unknown", 150);
    deliver("evidence-sent", "unknown", 150);
    String body = TestedOrders.json("{'data':{'disputeRef':'dp','payer':'Erika'}}").toString();
    asOperator(() -> database.execute("UPDATE provider_event SET body = ?", body));

    services.metadataErasure.erase(acmeOrder);

    assertThat(services.queryStrings("SELECT body FROM provider_event"))
        .isNotEmpty()
        .noneMatch(event -> event.contains("Erika"));
  }
}
