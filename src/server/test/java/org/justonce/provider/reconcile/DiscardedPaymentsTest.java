package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.provider.generic.GenericAccount;

/** Tests what is kept when an operator discards a dead letter of the payment queue. */
class DiscardedPaymentsTest extends ShopFixture {

  private String order;

  @BeforeEach
  void placeOrder() {
    shop.reset(List.of("plain"));
    order = shop.placeOrder();
  }

  private String message(String type, long amountMinor) {
    return """
        {"type":"%s","data":{"provider":"plain","providerRef":"tx","refundRef":"re","disputeRef":"dp",
        "orderId":"%s","amountMinor":%d,"currency":"EUR"}}"""
        .formatted(type, order, amountMinor);
  }

  private List<String> unapplied(String column) {
    return shop.services.queryStrings(
        "SELECT " + column + " FROM payment WHERE status = 'UNAPPLIED'");
  }

  @Test
  void aPaymentIsKeptOnceAndPaysItsOrderWhenAnOperatorAppliesIt() {
    shop.discard("first", message("payment.settled", 1300));

    assertThat(shop.discard("copy", message("payment.settled", 1300)))
        .map(PaymentFact::amountMinor)
        .contains(1300L);
    assertThat(unapplied("reason")).containsExactly("message-discarded");
    assertThat(shop.services.orderJson(order).getInt("paidMinor")).isZero();

    shop.services.ungated.apply(
        unapplied("id").get(0), order, null, false, new Decision("ann", "It arrived."));
    assertThat(shop.services.orderJson(order).getString("status")).isEqualTo("PAID");
  }

  @ParameterizedTest
  @CsvSource({"1300, true", "1300, false", "13, true"})
  void aPaymentThatIsReportedAgainPaysItsOrderOnce(long discardedMinor, boolean namesOrder) {
    shop.discard(
        "first",
        message("payment.settled", discardedMinor).replace(order, namesOrder ? order : "INV-1"));

    for (String id : List.of("second", "third")) {
      shop.deliver(
          "plain",
          new GenericAccount.Event(id, TestedOrders.json(message("payment.settled", 1300))));
    }

    assertThat(shop.services.orderJson(order).getString("status")).isEqualTo("PAID");
    assertThat(shop.services.queryStrings("SELECT amount_minor FROM payment"))
        .containsExactly("1300");
  }

  @Test
  void aResentPaymentDoesNotReplaceAnotherAmountIfItIsKeptItself() {
    shop.discard("first", message("payment.settled", 13));
    shop.discard("second", message("payment.settled", 1300));

    shop.deliver(
        "plain",
        new GenericAccount.Event("third", TestedOrders.json(message("payment.settled", 1300))));

    assertThat(shop.services.queryStrings("SELECT amount_minor FROM payment"))
        .containsExactlyInAnyOrder("13", "1300");
  }

  @Test
  void anAmountThatTheProviderHasRepeatedIsNotReplacedByAFurtherReport() {
    shop.discard("first", message("payment.settled", 2000));

    for (long amountMinor : List.of(2000L, 700L)) {
      JsonObject body = TestedOrders.json(message("payment.settled", amountMinor));
      shop.deliver("plain", new GenericAccount.Event("evt-" + amountMinor, body));
    }

    assertThat(shop.services.queryStrings("SELECT amount_minor FROM payment"))
        .containsExactlyInAnyOrder("2000", "700");
  }

  @Test
  void aLookupDoesNotSkipADiscardedPayment() {
    PaymentFact payment = shop.discard("id", message("payment.settled", 1300)).orElseThrow();

    boolean isRecorded =
        shop.services.transactions.commit(
            () -> shop.services.unappliedPayments.confirmIfRecorded(payment, Arrival.byNobody()));

    assertThat(isRecorded).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1300, true, 1300", "900, true, 0", "1300, false, 0"})
  void aClaimTakesADiscardedPaymentOnlyOfItsOrderAndAmount(
      long discardedMinor, boolean isSameOrder, int paidMinor) {
    shop.discard("id", message("payment.settled", discardedMinor));
    String claimed = isSameOrder ? order : shop.placeOrder();

    shop.services.orders.markPaid(
        TenantScope.ALL, new PaymentFact("plain", "tx", claimed, 1300, "EUR"), Arrival.byApi());

    assertThat(shop.services.orderJson(claimed).getInt("paidMinor")).isEqualTo(paidMinor);
  }

  @Test
  void aPaymentWithABookedReferenceIsKeptOnlyIfItDiffers() {
    shop.services.orders.markPaid(
        TenantScope.ALL, new PaymentFact("plain", "tx", order, 1300, "EUR"), Arrival.byApi());

    shop.discard("same", message("payment.settled", 1300));
    shop.discard("other", message("payment.settled", 900));
    shop.discard("other", message("payment.settled", 900));

    assertThat(unapplied("amount_minor")).containsExactly("900");
    assertThat(shop.services.orderJson(order).getInt("paidMinor")).isEqualTo(1300);
  }

  @Test
  void aPaymentAtAnotherTenantsProviderIsNotLinkedToTheOrder() {
    shop.discard("id", message("payment.settled", 1300).replace("plain", "of-globex"));

    assertThat(unapplied("COALESCE(claimed_order_id, tenant)")).containsExactly("globex");
  }

  @ParameterizedTest
  @CsvSource({"amountMinor,amount,plain", "plain,Not Valid,queue", "}},'',queue"})
  void anUnreadablePaymentIsKeptOnce(String intact, String broken, String provider) {
    String text = message("payment.settled", 1300).replace(intact, broken);
    shop.discard("id", text);

    assertThat(shop.discard("id", text)).isEmpty();
    assertThat(unapplied("provider")).containsExactly(provider);
    assertThat(unapplied("reason")).containsExactly("unreadable-data");
  }

  @ParameterizedTest
  @CsvSource({"payment.refunded", "payment.dispute-lost"})
  void aRefundOrDisputeIsListedForOperatorsButNotBooked(String type) {
    shop.discard("id", message(type, 500));

    assertThat(shop.discard("id", message(type, 500))).map(PaymentFact::amountMinor).contains(500L);
    assertThat(shop.providerEventReasons()).containsExactly("discarded");
    assertThat(shop.services.queryStrings("SELECT id FROM money_back")).isEmpty();
  }

  @Test
  void aMessageWithoutMoneyLeavesNothing() {
    shop.discard("text", "hello");
    shop.discard("failure", message("payment.failed", 1300));

    assertThat(unapplied("id")).isEmpty();
    assertThat(shop.providerEventReasons()).isEmpty();
  }
}
