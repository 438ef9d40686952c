package org.justonce.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.Rivals;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/** Tests rows as release 1.1.0 writes them: linked by reference only, and without lost amounts. */
class LegacyReceiptsTest extends MoneyFixture {

  private void removeIds() {
    Stream.of(
            "UPDATE payment SET receipt_id = NULL, claim = NULL",
            "UPDATE refund SET payment_id = NULL",
            "DELETE FROM reversal_share",
            "UPDATE money_back SET payment_id = NULL, linked_as = NULL, unassigned_minor = NULL, named_order_id = NULL",
            "UPDATE customer_order SET lost_minor = 0")
        .forEach(shop.clock.database::execute);
  }

  private void link() {
    assertThat(shop.services.linker.findUnlinked(100))
        .isNotEmpty()
        .allSatisfy(shop.services.linker::link);
    assertThat(shop.services.linker.findUnlinked(100)).isEmpty();
  }

  private List<Long> refundableAmounts() {
    Receipt receipt = receipt();
    return receipt.parts().stream().map(receipt::refundableMinor).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {150, 100})
  void eachOrderHearsThatADividedDisputeWasWonDuringARollback(int wonMinor) {
    List<String> orders = splitTransfer(150, 100, 50);
    report(Change.DISPUTED, "dp", null, 150);
    shop.clock.database.execute("UPDATE money_back SET state = 'WON', amount_minor = " + wonMinor);

    link();

    assertThat(orders)
        .map(shop.services::eventTypes)
        .containsOnly(List.of("order.placed", "order.paid", "order.disputed", "order.dispute-won"));
  }

  @Test
  void aRepeatThatWasTakenForAFurtherPaymentDuringARollbackIsDismissed() {
    String order = invoice(100, true);
    tryApply(transfer("tx", "INV", 40), order, AmountRule.MUST_FIT);
    shop.cancel(order);
    transfer("tx", "INV", 7);
    transfer("tx", "INV", 41);
    shop.clock.database.execute("UPDATE payment SET amount_minor = 40 WHERE amount_minor = 41");
    removeIds();

    link();

    assertThat(waitingAmounts()).containsExactlyInAnyOrder("40", "7");
  }

  @Test
  void aSplitHasTheSameBalanceBeforeAndAfterItIsLinkedAndSendsNoEvent() {
    List<String> orders = splitTransfer(170, 100, 50);
    tryRefund(orders.get(0), 30);
    sendRefunds();
    report(Change.REFUNDED, "re", null, 5);
    tryRefund(orders.get(1), 10);
    shop.clock.database.execute("DELETE FROM outbox");
    removeIds();

    assertThat(refundableAmounts()).containsExactly(70L, 40L, 15L);
    link();
    assertThat(refundableAmounts()).containsExactly(70L, 40L, 15L);
    assertThat(orders).flatMap(shop.services::eventTypes).isEmpty();
  }

  @RepeatedTest(3)
  void refundsOfTheSharesDoNotDeadlockWithTheLinking() {
    List<String> orders = splitTransfer(300, 100, 100, 100);
    report(Change.DISPUTE_LOST, "dp", null, 300);
    removeIds();
    String share = paymentId("tx#share-2");
    Queue<Runnable> work = new ConcurrentLinkedQueue<>();
    work.add(() -> shop.services.linker.link(share));
    orders.forEach(order -> work.add(() -> assertThat(tryRefund(order, 1)).isFalse()));

    try (Rivals threads = new Rivals()) {
      threads.race(work.size(), Executors.callable(() -> work.remove().run()));
    }

    assertThat(shop.services.linker.findUnlinked(100)).isEmpty();
  }

  @Test
  void aPaymentThatWasBookedUnderItsProvidersNameIsRefundedUnderItsOwn() {
    String order = invoice(100, true);
    shop.services.orders.markPaid(
        TenantScope.ALL, new PaymentFact("gift", "tx", order, 40, "EUR"), Arrival.byApi());
    transfer("tx", order, 60);
    tryApply(
        shop.services.queryStrings("SELECT id FROM payment WHERE provider = 'bank'").get(0),
        order,
        AmountRule.MUST_FIT);
    tryRefund(order, 50);
    removeIds();

    sendRefunds();
    link();
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 50");
    assertThat(tryRefund(order, 51)).isFalse();
  }

  @Test
  void anOlderChargebackThatLiesOnNoShareIsLeftToAnOperator() {
    List<String> orders = splitTransfer(150, 100, 50);
    report(Change.DISPUTE_LOST, "dp", null, 70);
    removeIds();
    link();
    assertThat(shop.services.queryStrings("SELECT unassigned_minor FROM money_back"))
        .containsExactly("70");
    assertThat(orders).map(this::books).containsExactly("PAID paid 100", "PAID paid 50");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDisputeThatAnOlderNodeMarksAsLostIsDueAgain(boolean isLinkedFirst) {
    String order = invoice(100, true);
    transfer("tx", order, 60);
    report(Change.DISPUTED, "dp", null, 60);
    shop.clock.database.execute("UPDATE money_back SET state = 'LOST'");
    if (isLinkedFirst) {
      link();
      assertThat(books(order)).isEqualTo("OPEN paid 60 due 100 disputed 60");
    }

    transfer("rest", order, 40);
    assertThat(books(order)).isEqualTo("OPEN paid 100 due 60 disputed 60");
  }

  @Test
  void aDividedRefundThatIsStoredUnderItsRemaindersReferenceKeepsItsShares() {
    splitTransfer(120, 100);
    report(Change.REFUNDED, "re", null, 30);
    assertThat(shop.services.queryStrings("SELECT provider_ref FROM money_back"))
        .containsExactly("tx");

    shop.clock.database.execute("UPDATE money_back SET provider_ref = 'tx#share-3'");
    report(Change.REFUNDED, "re", null, 30);

    assertThat(refundableAmounts()).containsExactly(90L, 0L);
  }

  @ParameterizedTest
  @CsvSource({"DONE, PAID paid 100 refunded 30", "FAILED, PAID paid 100"})
  void anOlderRefundOfATransferWithOneShareNeedsNoOperator(String state, String books) {
    String order = splitTransfer(100, 100).get(0);
    report(Change.REFUNDED, "re", null, 30);
    removeIds();
    shop.clock.database.execute("UPDATE customer_order SET refunded_minor = 0");
    shop.clock.database.execute(
        "UPDATE money_back SET order_id = NULL, provider_ref = 'tx', state = '" + state + "'");

    link();

    assertThat(books(order)).isEqualTo(books);
    assertThat(
            shop.services.queryStrings(
                "SELECT id FROM money_back WHERE unassigned_minor IS NOT NULL"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "170, tx#share-4, 170, 0, PAID paid 50 disputed 50 owed 50",
    "150, tx, 150, 0, PAID paid 50 disputed 50 owed 50",
    "170, tx#share-4, 30, 0, PAID paid 50",
    "150, tx, 30, 30, PAID paid 50"
  })
  void anOlderChargebackReachesSeveralOrdersOnlyIfItCoversTheirTransfer(
      long transfer, String bookedRef, long lost, long unassigned, String books) {
    String order = splitTransfer(transfer, 100, 50).get(1);
    report(Change.DISPUTE_LOST, "dp", null, 1);
    removeIds();
    shop.clock.database.execute(
        "UPDATE money_back SET provider_ref = '%s', amount_minor = %d".formatted(bookedRef, lost));

    link();

    assertThat(books(order)).isEqualTo(books);
    assertThat(receipt().unassignedMinor()).isEqualTo(unassigned);
  }
}
