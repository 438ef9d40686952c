package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.order.event.EventIds;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.provider.generic.GenericAccount;

/** A reference is used again after a cancellation, and a restore loses some of its orders. */
class LostAttemptsTest extends LostOrderFixture {

  private String placeSecondAttempt() {
    shop.cancel(place());
    return place();
  }

  @Test
  void attemptsHaveTheirOwnIdsAndGetThemAgain() {
    String first = place();
    shop.cancel(first);
    shop.backUpDatabase();
    shop.cancel(place("'partialPayments':true,"));
    String second = place();
    shop.restoreDatabase();

    assertThat(place()).isEqualTo(second).isNotEqualTo(first);
  }

  @Test
  void aReferenceCanBeUsedMoreOftenThanAttemptsAreNumbered() {
    for (int i = 0; i < 102; i++) {
      shop.cancel(place());
    }

    assertThat(eventIds("order.cancelled")).hasSize(102);
  }

  @Test
  void ifTheCancellationIsNotRepeatedTheFirstAttemptShipsAndIsRefundedOnce() {
    String first = place();
    shop.backUpDatabase();
    String second = placeSecondAttempt();
    pay(second);
    shop.refund(second, 300, "R-1", null);
    shop.runJobs();
    List<String> paidEventIds = eventIds("order.paid");
    List<String> refundEventIds = eventIds("order.refunded");
    shop.restoreDatabase();

    shop.deliver(PROVIDER, account.events.get(0));
    shop.runJobs();
    shop.refund(place(), 300, "R-1", null);
    shop.runJobs();

    assertPaidOnce(first);
    assertThat(account.refunds).hasSize(1);
    assertThat(eventIds("order.paid")).hasSize(1).isEqualTo(paidEventIds);
    assertThat(eventIds("order.refunded")).hasSize(1).isEqualTo(refundEventIds);
  }

  @Test
  void aRefundThatMovesToTheNextAttemptIsAnnouncedThereToo() {
    String first = place();
    shop.cancel(first);
    account.reversalsHaveOrderId = true;
    account.refundByStaff("pay-1", 200, first);
    shop.deliverWebhooks();
    String second = place();

    account.receivePayment(new GenericAccount.Payment("pay-1", second, 1300));
    shop.deliverWebhooks();

    assertThat(shop.services.eventTypes(first)).contains("order.refunded");
    assertThat(shop.services.eventTypes(second)).contains("order.refunded");
  }

  @Test
  void aFailureThatANodeOfRelease110HasAnnouncedGetsNoSecondId() {
    String second = placeSecondAttempt();
    PaymentFact money = new PaymentFact(PROVIDER, pay(second), second, 300, "EUR");
    shop.refund(second, 300, "R-1", null);
    String refundId = shop.refunds(second).get(0).getString("id");
    String idOfRelease110 =
        EventIds.of(
            second,
            "order.refund-failed",
            new PaymentReversalFact(
                PaymentReversalFact.Change.REFUND_FAILED, money, null, refundId),
            0);
    shop.clock.database.execute(
        "UPDATE outbox SET id = '%s', type = 'order.refund-failed' WHERE stream = '%s' AND sequence = 1"
            .formatted(idOfRelease110, second));

    account.rejectedAmounts.add(300);
    shop.runJobs();

    assertThat(shop.refunds(second).get(0).getString("status")).isEqualTo("FAILED");
    assertThat(eventIds("order.refund-failed")).containsExactly(idOfRelease110);
  }
}
