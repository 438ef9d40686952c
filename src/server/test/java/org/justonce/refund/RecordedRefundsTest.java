package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/** Tests operators' records of refunds. The bank has the payment, and "house" sends money back. */
class RecordedRefundsTest extends MoneyFixture {

  private static final String HOUSE = "house";

  private String order;
  private String payment;

  @BeforeEach
  void payAnOrder() {
    order = invoice(10_000);
    payment = transfer("tx", order, 10_000);
  }

  private static RefundRecord done(String provider, String refundRef) {
    return new RefundRecord(RefundRecord.Outcome.DONE, provider, refundRef, null, null, false);
  }

  private String rejectedRefund(int amount) {
    bank.rejectedAmounts.add(amount);
    tryRefund(order, amount);
    sendRefunds();
    return refundIds().get(refundIds().size() - 1);
  }

  private void reportByHouse(String type, String refundRef, long amount) {
    webhook(
        HOUSE,
        type,
        null,
        "'providerRef':'account','refundRef':'%s','amountMinor':%d".formatted(refundRef, amount));
  }

  private String balanceAt(String provider) {
    return shop.services
        .queryStrings(
            "SELECT COALESCE(SUM(amount_minor), 0) FROM journal_entry WHERE provider = ?", provider)
        .get(0);
  }

  private List<String> statuses() {
    return shop.services.queryStrings("SELECT status FROM refund ORDER BY asked_at, id");
  }

  @Test
  void aRejectedRefundThatWasSentByBankLeavesTheProvidersBalanceAndCannotBeMadeAgain() {
    String refund = rejectedRefund(10_000);
    assertThat(recordResult(refund, done(null, "T-1"))).isEqualTo("refund-state-conflict");

    assertThat(recordResult(refund, done(HOUSE, "T-1"))).isEqualTo("done");

    assertThat(recordResult(refund, done(HOUSE, "T-1"))).isEqualTo("repeated");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 10000");
    assertThat(List.of(balanceAt(BANK), balanceAt(HOUSE))).containsExactly("10000", "-10000");
    assertThat(tryRefund(order, 1)).isFalse();
    assertThat(shop.services.eventTypes(order)).endsWith("order.refund-failed", "order.refunded");
  }

  @Test
  void moreThanIsLeftIsRecordedOnlyAsAnOverrefund() {
    String refund = rejectedRefund(6000);
    report(Change.REFUNDED, "again", null, 7000);
    RefundRecord accepted =
        new RefundRecord(RefundRecord.Outcome.DONE, HOUSE, "T-1", null, null, true);

    assertThat(recordResult(refund, done(HOUSE, "T-1"))).isEqualTo("refund-too-high");
    assertThat(recordRefund(payment, HOUSE, "T-2", 3001L, null)).isEqualTo("refund-too-high");
    assertThat(recordResult(refund, accepted)).isEqualTo("done");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 13000");
  }

  @Test
  void theProvidersOwnRefundOfTheSameAmountIsNotTakenForTheBanks() {
    recordResult(rejectedRefund(3000), done(HOUSE, null));

    report(Change.REFUNDED, "re", null, 3000);

    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 6000");
    assertThat(List.of(balanceAt(BANK), balanceAt(HOUSE))).containsExactly("7000", "-3000");
  }

  @Test
  void twoRecordsAreMergedIntoOneTransferAndFailWithIt() {
    Stream.of(3000L, 490L, 1L)
        .forEach(amount -> recordRefund(payment, BANK, "typed-" + amount, amount, null));
    report(Change.REFUNDED, "T-1", null, 3490);
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 6981");

    assertThat(refundIds())
        .map(id -> recordResult(id, done(null, "T-1")))
        .containsExactly("done", "done", "refund-state-conflict");
    assertThat(recordResult(refundIds().get(0), done(BANK, "T-1"))).isEqualTo("repeated");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 3491");
    assertThat(balanceAt(BANK)).isEqualTo("6509");

    report(Change.REFUND_FAILED, "T-1", null, 3490);
    assertThat(statuses()).containsExactly("FAILED", "FAILED", "DONE");
  }

  @Test
  void oneTransferForTwoOrdersIsDividedConcurrentlyAndFailsForBoth() {
    String other = invoice(500);
    recordRefund(payment, HOUSE, "typed-1", 3000L, null);
    recordRefund(transfer("other", other, 500), HOUSE, "typed-2", 490L, null);
    reportByHouse("refunded", "T_1", 3490);

    Queue<String> ids = new ConcurrentLinkedQueue<>(refundIds());
    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(2, () -> recordResult(ids.remove(), done(HOUSE, "T_1"))))
          .containsOnly("done");
    }
    reportByHouse("refunded", "T_1", 3490);
    assertThat(List.of(order, other))
        .map(this::books)
        .containsExactly("PAID paid 10000 refunded 3000", "PAID paid 500 refunded 490");
    assertThat(balanceAt(HOUSE)).isEqualTo("-3490");

    reportByHouse("refund-failed", "T_1", 3490);
    assertThat(statuses()).containsExactly("FAILED", "FAILED");
    assertThat(balanceAt(HOUSE)).isEqualTo("0");
  }

  @Test
  void aRecordThatIsTakenBackAndMadeAgainSendsEachEvent() {
    for (int round = 0; round < 2; round++) {
      recordRefund(payment, HOUSE, "T-1", 3000L, null);
      assertThat(takeBack(refundIds().get(round))).isEqualTo("done");
      assertThat(takeBack(refundIds().get(round))).isEqualTo("repeated");
    }

    assertThat(books(order)).isEqualTo("PAID paid 10000");
    assertThat(balanceAt(HOUSE)).isEqualTo("0");
    assertThat(shop.services.eventTypes(order))
        .endsWith("order.refunded", "order.refund-failed", "order.refunded", "order.refund-failed");
  }

  @Test
  void theProvidersReportCountsAfterARecordWithItsIdWasTakenBack() {
    recordRefund(payment, BANK, "re", 3000L, null);
    takeBack(refundIds().get(0));

    report(Change.REFUNDED, "re", null, 3490);

    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 3490");
  }

  @Test
  void aRefundThatTheProviderHasReportedCannotBeTakenBack() {
    tryRefund(order, 1000);
    sendRefunds();
    recordRefund(payment, BANK, "before", 2000L, null);
    report(Change.REFUNDED, "before", null, 2000);
    report(Change.REFUNDED, "after", null, 3000);
    recordRefund(payment, BANK, "after", 3000L, null);

    assertThat(refundIds()).hasSize(3).map(this::takeBack).containsOnly("refund-state-conflict");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 6000");
  }

  @Test
  void aRecordCannotBeMarkedAsFailed() {
    recordRefund(payment, HOUSE, "T-1", 3000L, null);

    assertThat(
            recordResult(refundIds().get(0), new RefundRecord(RefundRecord.Outcome.FAILED, null)))
        .isEqualTo("refund-state-conflict");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 3000");
  }

  @Test
  void aRecordOfAnEarlierReleaseCanBeTakenBack() {
    recordRefund(payment, BANK, "typed", 3000L, null);
    shop.clock.database.execute("UPDATE refund SET sent_by = NULL, reversal_id = NULL");

    assertThat(takeBack(refundIds().get(0))).isEqualTo("done");
    assertThat(books(order)).isEqualTo("PAID paid 10000");
  }

  @Test
  void aBanksReportWithoutAPaymentIsPlacedAndTakenOffAgain() {
    reportByHouse("refunded", "T-1", 3000);

    recordRefund(payment, HOUSE, "T-1", 3000L, null);
    reportByHouse("refunded", "T-1", 3000);
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 3000");

    assertThat(takeBack(refundIds().get(0))).isEqualTo("done");
    assertThat(books(order)).isEqualTo("PAID paid 10000");
    assertThat(balanceAt(HOUSE)).isEqualTo("-3000");
  }

  @Test
  void aFailureThatArrivesWhileItsRefundIsMergedReachesTheOrder() {
    recordRefund(payment, HOUSE, "typed", 3000L, null);
    reportByHouse("refunded", "T-1", 3000);

    reportWhileRecording("refund-failed", done(HOUSE, "T-1"));

    assertThat(books(order)).isEqualTo("PAID paid 10000");
    assertThat(statuses()).containsExactly("FAILED");
    assertThat(balanceAt(HOUSE)).isEqualTo("0");
  }

  @Test
  void aReportThatArrivesWhileItsRecordIsTakenBackIsOfAnUnknownPayment() {
    recordRefund(payment, HOUSE, "T-1", 3000L, null);

    reportWhileRecording("refunded", new RefundRecord(RefundRecord.Outcome.TAKEN_BACK, null));

    assertThat(books(order)).isEqualTo("PAID paid 10000");
    assertThat(List.of(balanceAt(BANK), balanceAt(HOUSE))).containsExactly("10000", "-3000");
  }

  /** The report of "T-1" waits for a lock of the operator, whose transaction commits first. */
  private void reportWhileRecording(String type, RefundRecord record) {
    String refund = refundIds().get(0);
    try (Rivals threads = new Rivals()) {
      Rivals.result(
          shop.services.transactions.commit(
              () -> {
                shop.services.recordedRefunds.planResult(refund, record, DECISION).execute();
                Future<Object> report =
                    threads.start(Executors.callable(() -> reportByHouse(type, "T-1", 3000)));
                assertThatThrownBy(() -> report.get(300, TimeUnit.MILLISECONDS))
                    .isInstanceOf(TimeoutException.class);
                return report;
              }));
    }
  }

  @Test
  void anotherTenantsProviderCannotBeNamed() {
    assertThat(recordRefund(payment, "of-globex", "T-1", 100L, null))
        .isEqualTo("provider-not-allowed");
  }

  @Test
  void concurrentRecordsOfOneTransferCountOnce() {
    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(4, () -> recordRefund(payment, HOUSE, "T-1", 3000L, null)))
          .containsOnlyOnce("done")
          .containsOnly("done", "repeated");
    }
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 3000");
  }

  @Test
  void allThatIsLeftOfAnUnappliedPaymentIsRecordedOnceAndWaitsAgainWhenTakenBack() {
    String second = transfer("second", order, 500);

    assertThat(recordRefund(second, HOUSE, null, null, null)).isEqualTo("done");
    assertThat(recordRefund(second, HOUSE, null, null, null)).isEqualTo("repeated");
    assertThat(waitingAmounts()).isEmpty();

    takeBack(refundIds().get(0));
    assertThat(waitingAmounts()).containsExactly("500");
  }

  @Test
  void whatAReportHasMoreThanItsRecordIsBookedToo() {
    recordRefund(payment, HOUSE, "T-1", 300L, null);
    recordRefund(payment, BANK, "re", 100L, null);

    for (int i = 0; i < 2; i++) {
      reportByHouse("refunded", "T-1", 500);
      report(Change.REFUNDED, "re", null, 1000);
    }
    assertThat(List.of(balanceAt(BANK), balanceAt(HOUSE))).containsExactly("9000", "-500");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 1300");

    assertThat(recordRefund(payment, HOUSE, "T-1#part-2", 200L, null)).isEqualTo("done");
    report(Change.REFUND_FAILED, "re", null, 1000);
    assertThat(List.of(balanceAt(BANK), balanceAt(HOUSE))).containsExactly("10000", "-500");
    assertThat(books(order)).isEqualTo("PAID paid 10000 refunded 500");
  }
}
