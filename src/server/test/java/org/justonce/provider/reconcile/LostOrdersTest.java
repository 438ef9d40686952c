package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.order.TestedOrders.TENANT;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.order.UngatedCommands;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.ProblemException;
import org.justonce.provider.generic.GenericAccount;

/** A restore loses an order with a reference, and the shop places it again. */
class LostOrdersTest extends LostOrderFixture {

  private static final String MANUAL_CAPTURE = "'capture':'manual',";

  private static List<List<String>> permutations(List<String> items) {
    List<List<String>> all = new ArrayList<>();
    for (String first : items) {
      for (List<String> rest :
          permutations(items.stream().filter(item -> !item.equals(first)).toList())) {
        all.add(new ArrayList<>(rest));
        all.get(all.size() - 1).add(0, first);
      }
    }
    return items.isEmpty() ? List.of(List.of()) : all;
  }

  @Test
  void inEverySequenceOfRepetitionsItIsPaidOnceUnderItsOldEventIds() {
    String order = place();
    PaymentFact claim = new PaymentFact(PROVIDER, pay(order), order, 1300, "EUR");
    account.refundByStaff(claim.providerRef(), 200, order);
    shop.deliverWebhooks();
    List<String> eventIds = eventIds("%");
    Map<String, Runnable> repetitions =
        Map.of(
            "order", () -> assertThat(place()).isEqualTo(order),
            "claim",
                () -> shop.services.orders.markPaid(TenantScope.of(TENANT), claim, Arrival.byApi()),
            "payment", () -> shop.deliver(PROVIDER, account.events.get(0)),
            "refund", () -> shop.deliver(PROVIDER, account.events.get(1)));

    for (List<String> sequence : permutations(List.of("order", "claim", "payment", "refund"))) {
      shop.restoreDatabase();
      sequence.forEach(name -> repetitions.get(name).run());

      assertPaidOnce(order);
      assertThat(eventIds("%")).as("%s", sequence).hasSize(3).isEqualTo(eventIds);
    }
  }

  @Test
  void theResponseShowsAPaymentThatCameFirstAndNoPageIsOpened() {
    String order = place();
    pay(order);
    shop.restoreDatabase();
    resendWebhooks();

    assertThat(placed("").json().getString("status")).isEqualTo("PAID");
    assertThat(shop.openPaymentPage(order, PROVIDER)).isEmpty();
  }

  @Test
  void beforeThePaymentIsKnownTheProviderReturnsTheOldPage() {
    String page = shop.openPaymentPage(place(), PROVIDER).orElseThrow();
    account.pay(page);
    shop.restoreDatabase();

    assertThat(shop.openPaymentPage(place(), PROVIDER)).contains(page);
  }

  @Test
  void stripeGetsNoSecondPageBeforeItsEventsWereRead() {
    String order = place();
    shop.stripe.pay(shop.openPaymentPage(order).orElseThrow());
    shop.clock.advance(Duration.ofMinutes(5));
    shop.restoreDatabase();
    place();

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> shop.openPaymentPage(order)).isInstanceOf(ProblemException.class);
    }
    shop.runJobs();

    assertPaidOnce(order);
    assertThat(shop.stripe.all("checkout.session")).hasSize(1);
  }

  @Test
  void stripeGetsASecondPageIfTheLostOneWasNotPaid() {
    String lostPage = shop.openPaymentPage(place()).orElseThrow();
    shop.clock.advance(Duration.ofMinutes(5));
    shop.restoreDatabase();
    String order = place();

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> shop.openPaymentPage(order)).isInstanceOf(ProblemException.class);
      shop.advanceTime(1, Duration.ofSeconds(5));
    }

    assertThat(shop.openPaymentPage(order).orElseThrow()).isNotEqualTo(lostPage);
  }

  @Test
  void aRepeatedRefundIsNotMadeAgain() {
    String order = place();
    pay(order);
    shop.refund(order, 300, "R-1", null);
    shop.runJobs();
    shop.restoreDatabase();
    shop.deliver(PROVIDER, account.events.get(0));

    shop.refund(place(), 300, "R-1", null);
    shop.runJobs();

    assertThat(account.refunds).hasSize(1);
    assertThat(shop.services.orderJson(order).getInt("refundedMinor")).isEqualTo(300);
  }

  @Test
  void aPaymentThatStripeHasWhollyRefundedStillPaysItsOrder() {
    String order = place();
    String intent = shop.stripe.pay(shop.openPaymentPage(order).orElseThrow());
    shop.stripe.refund(intent, 1300, "succeeded", Map.of());
    shop.deliverWebhooks();
    List<String> eventIds = eventIds("%");
    shop.restoreDatabase();
    shop.advanceTime(4, Duration.ofMinutes(10));
    assertThat(shop.services.queryStrings("SELECT status FROM payment"))
        .containsExactly("REFUNDED");

    assertThat(placed("").json().getInt("refundedMinor")).isEqualTo(1300);
    assertPaidOnce(order);
    assertThat(eventIds("%")).hasSize(3).isEqualTo(eventIds);
  }

  @Test
  void aDisputeThatCameBeforeTheOrderCanEndBeforeThePaymentIsKnown() {
    String order = place();
    GenericAccount.Dispute dispute = new GenericAccount.Dispute("d-1", pay(order), 1300, order);
    account.reversalsHaveOrderId = true;
    account.emitDispute("payment.disputed", dispute);
    account.emitDispute("payment.dispute-won", dispute);
    shop.restoreDatabase();

    shop.deliver(PROVIDER, account.events.get(1));
    place();
    shop.deliver(PROVIDER, account.events.get(2));
    shop.deliver(PROVIDER, account.events.get(0));

    assertPaidOnce(order);
    assertThat(shop.services.orderJson(order).getInt("disputedMinor")).isZero();
  }

  @Test
  void aPaymentThatAnOperatorIsRefundingDoesNotPayIt() {
    pay(place());
    shop.restoreDatabase();
    resendWebhooks();
    String payment = shop.services.queryStrings("SELECT id FROM payment").get(0);
    shop.services.transactions.commit(
        () ->
            shop.services
                .unappliedRefunds
                .plan(payment, new Decision("ops", "The order is lost."), UngatedCommands.newKey())
                .execute());

    assertThat(status(place())).isEqualTo("INVENTORY_RESERVED");
  }

  @Test
  void moneyInAnotherTenantsAccountNeitherPaysNorNamesIt() {
    String order = place();
    shop.restoreDatabase();
    account.receivePayment(new GenericAccount.Payment("pay-1", order, 1300));
    shop.deliver("of-globex", account.events.get(0));

    assertThat(status(place())).isEqualTo("INVENTORY_RESERVED");
    assertThat(
            shop.services.queryStrings("SELECT reason FROM payment WHERE claimed_order_id IS NULL"))
        .containsExactly("provider-not-allowed");
  }

  @Test
  void otherContentUnderItsReferenceIsAnotherOrder() {
    String lost = place();
    pay(lost);
    List<String> eventIds = eventIds("%");
    shop.restoreDatabase();
    resendWebhooks();

    String other = place("'metadata':{'customer':'another'},");
    shop.runJobs();
    assertThat(status(other)).isEqualTo("INVENTORY_RESERVED");
    pay(other);

    assertThat(other).isNotEqualTo(lost);
    assertThat(eventIds("%")).hasSize(2).doesNotContainAnyElementsOf(eventIds);
  }

  @Test
  void aHoldThatWasReportedFirstCanBeCaptured() {
    String order = place(MANUAL_CAPTURE);
    pay(order);
    List<String> eventIds = eventIds("%");
    shop.restoreDatabase();
    resendWebhooks();

    place(MANUAL_CAPTURE);
    shop.runJobs();
    assertThat(eventIds("%")).hasSize(2).isEqualTo(eventIds);
    assertThat(shop.providerEventReasons()).isEmpty();
    shop.capture(order, null);
    shop.runJobs();

    assertPaidOnce(order);
  }

  @ParameterizedTest
  @CsvSource({"900, true", "1300, true", "900, false"})
  void inEverySequenceOfRepetitionsItsCapturePaysItAgain(long amount, boolean hasNewReference) {
    account.capturesGetNewReference = hasNewReference;
    String order = place(MANUAL_CAPTURE);
    pay(order);
    shop.capture(order, amount);
    shop.runJobs();
    shop.refund(order, 500L, null, null);
    shop.runJobs();
    shop.deliverWebhooks();
    List<String> paidEventIds = eventIds("order.paid");
    assertThat(account.events).hasSize(3);
    Map<String, Runnable> repetitions =
        Map.of(
            "order", () -> place(MANUAL_CAPTURE),
            "hold", () -> shop.deliver(PROVIDER, account.events.get(0)),
            "capture", () -> shop.deliver(PROVIDER, account.events.get(1)),
            "refund", () -> shop.deliver(PROVIDER, account.events.get(2)));

    for (List<String> sequence : permutations(List.of("order", "hold", "capture", "refund"))) {
      shop.restoreDatabase();
      sequence.forEach(name -> repetitions.get(name).run());
      shop.runJobs();

      JsonObject json = shop.services.orderJson(order);
      assertThat(
              "%s %d less %d"
                  .formatted(status(order), json.getInt("paidMinor"), json.getInt("refundedMinor")))
          .as("%s", sequence)
          .isEqualTo("PAID %d less 500", amount);
      // A whole capture pays the order by itself. The provider then rejects the hold's release.
      assertThat(shop.services.queryStrings("SELECT status FROM payment_authorization"))
          .as("%s", sequence)
          .singleElement()
          .isIn(amount < 1300 ? List.of("CAPTURED") : List.of("CAPTURED", "RELEASED"));
      assertThat(eventIds("order.paid")).as("%s", sequence).hasSize(1).isEqualTo(paidEventIds);
    }
  }
}
