package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.business.BusinessTime;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeLedger;

/** Money has the day of the provider's own report, however and whenever it is learnt of. */
class ValueDatesAtProvidersTest extends ShopFixture {

  private StripeLedger stripe;
  private LocalDate firstDay;
  private String order;
  private String session;

  @BeforeEach
  void checkOutAtNoon() {
    checkOutAtNoon("stripe");
  }

  private void checkOutAtNoon(String provider) {
    shop.reset(List.of(provider));
    firstDay = BusinessTime.today().plusDays(1);
    shop.clock.advance(
        Duration.between(StoredInstant.now(), BusinessTime.startOfDay(firstDay)).plusHours(12));
    stripe = shop.stripe;
    order = shop.placeOrder();
    session = shop.openPaymentPage(order, provider).orElseThrow();
  }

  private void passDays(int days) {
    shop.clock.advance(Duration.ofDays(days));
  }

  /** The journal as "kind amount on day", with the day on which it moved, counted from 0. */
  private List<String> journal() {
    return shop.services.transactions.commit(
        () ->
            shop.services.transactions.database.read(
                "SELECT kind, amount_minor, value_date, booked_at FROM journal_entry ORDER BY booked_at, id",
                row -> {
                  LocalDate day =
                      row.getDate(3) == null
                          ? BusinessTime.dayOf(row.getTimestamp(4).toInstant())
                          : row.getDate(3).toLocalDate();
                  return "%s %d on %d"
                      .formatted(
                          row.getString(1), row.getLong(2), ChronoUnit.DAYS.between(firstDay, day));
                }));
  }

  private String pay() {
    String intent = stripe.pay(session);
    shop.deliverWebhooks();
    return intent;
  }

  /** The debit begins on day 0, is submitted on day 1, and succeeds on day 6. */
  private void payByDebit() {
    String intent = stripe.startDebit(session);
    shop.deliverWebhooks();
    passDays(1);
    stripe.submitDebit(intent);
    passDays(5);
    stripe.completeDebit(intent, true);
  }

  enum Channel {
    WEBHOOK,
    WEBHOOKS_IN_REVERSE,
    POLL,
    LOOKUP
  }

  /** Learns of what has happened, two days later. */
  private void learnBy(Channel channel) {
    passDays(2);
    switch (channel) {
      case WEBHOOK -> shop.deliverWebhooks();
      case WEBHOOKS_IN_REVERSE -> stripe.takeWebhooks().reversed().forEach(shop::deliver);
      case POLL -> {
        // The event list answers, and the lookups of pages and refunds do not.
        shop.stripeApi.injectFaults(
            call ->
                call.matches(".*(sessions|refunds).*") ? Fault.ERROR_BEFORE_EFFECT : Fault.NONE);
        shop.advanceMinutes(1);
      }
      case LOOKUP -> shop.onDemandLookups.reconcileOrder(order);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aDebitHasTheDayOfItsSubmission(Channel channel) {
    payByDebit();

    learnBy(channel);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 1");
  }

  @ParameterizedTest
  @EnumSource
  void aCaptureHasItsOwnDayAndNotThatOfItsHold(Channel channel) {
    order = shop.placeManualCaptureOrder();
    String intent = stripe.pay(shop.openPaymentPage(order).orElseThrow());
    shop.deliverWebhooks();
    passDays(3);
    stripe.holds.capture(intent, TestedShop.ORDER_TOTAL);

    learnBy(channel);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 3");
  }

  @ParameterizedTest
  @EnumSource
  void aRefundHasTheDayOnWhichItWasMade(Channel channel) {
    String intent = pay();
    passDays(1);
    String refund = stripe.refund(intent, 400, "succeeded", Map.of());
    passDays(2);
    stripe.touchRefund(refund);

    learnBy(channel);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 0", "REFUND -400 on 1");
  }

  @ParameterizedTest
  @EnumSource
  void aRefundThatWasPendingKeepsItsDay(Channel channel) {
    String intent = pay();
    passDays(1);
    String refund = stripe.refund(intent, 400, "pending", Map.of());
    shop.deliverWebhooks();
    passDays(2);
    stripe.endRefund(refund, true);

    learnBy(channel);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 0", "REFUND -400 on 1");
  }

  @ParameterizedTest
  @EnumSource
  void aFailedRefundReturnsOnTheDayOfItsFailure(Channel channel) {
    String refund = stripe.refund(pay(), 400, "succeeded", Map.of());
    shop.deliverWebhooks();
    passDays(3);
    stripe.endRefund(refund, false);
    passDays(1);
    stripe.touchRefund(refund);

    learnBy(channel);

    assertThat(journal())
        .containsExactly("PAYMENT 1300 on 0", "REFUND -400 on 0", "REVERSAL 400 on 3");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LOOKUP")
  void aDisputeHasTheDaysOfItsWithdrawalAndItsReinstatement(Channel channel) {
    String intent = pay();
    passDays(1);
    String dispute = stripe.openDispute(intent);
    passDays(2);
    stripe.updateDispute(dispute, "under_review");
    learnBy(channel);
    passDays(1);
    stripe.moveDisputedFunds(dispute);
    passDays(1);
    stripe.closeDispute(dispute, TestedShop.ORDER_TOTAL);

    learnBy(channel);

    assertThat(journal())
        .containsExactly("PAYMENT 1300 on 0", "DISPUTE -1300 on 1", "REVERSAL 1300 on 6");
  }

  @Test
  void moneyThatMovedOnTheDayOfItsEventNeedsNoLookup() {
    stripe.refund(stripe.pay(session), 400, "succeeded", Map.of());
    int callsBefore = shop.stripeApi.calls().size();

    learnBy(Channel.WEBHOOK);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 0", "REFUND -400 on 0");
    assertThat(shop.stripeApi.calls()).hasSize(callsBefore);
  }

  @Test
  void anEventThatIsPolledAgainIsNotLookedUpAgain() {
    payByDebit();
    shop.deliverWebhooks();
    shop.advanceMinutes(2);
    long lookups = transactionLookups();

    shop.advanceMinutes(6);

    assertThat(transactionLookups()).isEqualTo(lookups).isPositive();
  }

  private long transactionLookups() {
    return shop.stripeApi.calls().stream().filter(call -> call.contains("txn_")).count();
  }

  @ParameterizedTest
  @EnumSource(names = {"ERROR_BEFORE_EFFECT", "RATE_LIMITED", "FORBIDDEN"})
  void aPaymentIsBookedOnTheDayOfItsEventIfStripeDoesNotSay(Fault fault) {
    payByDebit();
    shop.stripeApi.injectFaults(_ -> fault);

    learnBy(Channel.WEBHOOK);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 6");
    assertThat(shop.providers.find("stripe").orElseThrow().denied())
        .isEqualTo(fault == Fault.FORBIDDEN ? "read balance transactions" : null);
  }

  @Test
  void aGenericProvidersLookupCanSayWhenTheMoneyMoved() {
    checkOutAtNoon("bank");
    String payment =
        "{'status':'paid','providerRef':'tx','amountMinor':1300,'currency':'EUR','movedAt':'%s'}"
            .formatted(StoredInstant.now());
    shop.genericAccounts
        .get("bank")
        .lookupOverrides
        .put(session, new StripeApi.Response(200, payment.replace('\'', '"'), false));

    learnBy(Channel.LOOKUP);

    assertThat(journal()).containsExactly("PAYMENT 1300 on 0");
  }
}
