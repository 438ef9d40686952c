package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.ProblemException;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeLedger;

/** Tests Stripe Connect, where payments are on the connected account or on the platform's. */
class StripeConnectTest extends ShopFixture {

  private static final String CONNECTED_ACCOUNT_ID = "acct_shop";
  private static final String PLATFORM = "platform";
  private static final String CONNECTED = "account";

  private Map<String, StripeLedger> fakeAccounts;
  private Map<String, StripeApi> apis;

  @BeforeEach
  void connect() {
    shop.reset();
    StripeLedger connected = new StripeLedger(StoredInstant::now);
    fakeAccounts = Map.of(PLATFORM, shop.stripe, CONNECTED, connected);
    apis =
        Map.of(
            PLATFORM,
            shop.stripeApi,
            CONNECTED,
            shop.stripeApi.addConnectedAccount(CONNECTED_ACCOUNT_ID, connected));
  }

  private void restartWithPaymentsOn(String account) {
    shop.clock.advance(Duration.ofSeconds(1));
    shop.restart(
        List.of("stripe"),
        Map.of("stripe.account", CONNECTED_ACCOUNT_ID, "stripe.open-on", account));
  }

  private static String otherThan(String account) {
    return account.equals(PLATFORM) ? CONNECTED : PLATFORM;
  }

  private String openSessionOn(String account, String order) {
    restartWithPaymentsOn(account);
    String session = shop.openPaymentPage(order).orElseThrow();
    assertThat(accountOf(session)).isEqualTo(account);
    return session;
  }

  private String accountOf(String session) {
    return shop.stripe.get(session) == null ? CONNECTED : PLATFORM;
  }

  private String accountOfANewPayment() {
    return accountOf(shop.openPaymentPage(shop.placeOrder()).orElseThrow());
  }

  private void deliverAll() {
    fakeAccounts.values().forEach(fakeAccount -> fakeAccount.takeWebhooks().forEach(shop::deliver));
  }

  private int amount(String order, String field) {
    return shop.services.orderJson(order).getInt(field);
  }

  @Test
  void startupFailsIfNeitherAccountIsChosen() {
    assertThatThrownBy(
            () -> shop.restart(List.of("stripe"), Map.of("stripe.account", CONNECTED_ACCOUNT_ID)))
        .hasMessageContainingAll(
            "stripe.open-on must be set", "platform, or account for " + CONNECTED_ACCOUNT_ID);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void newPaymentsOpenOnTheChosenAccountWhereverTheLastOneIs(String account) {
    openSessionOn(otherThan(account), shop.placeOrder());
    restartWithPaymentsOn(account);

    assertThat(accountOfANewPayment()).isEqualTo(account);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void aRetryAfterARestartGetsTheCheckoutPageWhoseResponseWasLost(String account) {
    openSessionOn(account, shop.placeOrder());
    String order = shop.placeOrder();
    apis.get(account).failNext(Fault.RESPONSE_LOST);
    assertThatThrownBy(() -> shop.openPaymentPage(order)).isInstanceOf(ProblemException.class);
    restartWithPaymentsOn(account);

    String session = shop.openPaymentPage(order).orElseThrow();

    assertThat(fakeAccounts.get(account).all("checkout.session", "client_reference_id", order))
        .extracting(page -> page.getString("id"))
        .containsExactly(session);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void eventsArePolledOnTheChosenAccount(String account) {
    String order = shop.placeOrder();
    fakeAccounts.get(account).pay(openSessionOn(account, order));
    restartWithPaymentsOn(account);
    shop.advanceMinutes(4);

    assertThat(amount(order, "paidMinor")).isEqualTo(TestedShop.ORDER_TOTAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void anApiKeyWithoutPermissionsOnTheOtherAccountKeepsWorking(String account) {
    apis.get(otherThan(account)).injectFaults(call -> Fault.FORBIDDEN);
    String order = shop.placeOrder();
    fakeAccounts.get(account).pay(openSessionOn(account, order));
    deliverAll();
    restartWithPaymentsOn(account);
    shop.refund(order, 400, null, null);
    shop.runJobs();

    assertThat(amount(order, "refundedMinor")).isEqualTo(400);
    assertThat(accountOfANewPayment()).isEqualTo(account);
  }

  @Test
  void aRefundDoesNotFailWhileTheAccountOfItsPaymentIsForbidden() {
    String order = shop.placeOrder();
    fakeAccounts.get(CONNECTED).pay(openSessionOn(CONNECTED, order));
    deliverAll();
    apis.get(CONNECTED).injectFaults(call -> Fault.FORBIDDEN);
    shop.refund(order, 400, null, null);
    shop.advanceMinutes(2);

    assertThat(shop.refunds(order).get(0).getString("status")).isEqualTo("PENDING");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void aPaymentOnTheOtherAccountIsFoundWithoutWebhooksAndRefundedOnce(String account) {
    String order = shop.placeOrder();
    String intent = fakeAccounts.get(account).pay(openSessionOn(account, order));
    restartWithPaymentsOn(otherThan(account));
    shop.advanceTime(4, Duration.ofMinutes(10));
    apis.get(account).failNext(Fault.RESPONSE_LOST);
    shop.refund(order, 400, null, null);
    shop.advanceMinutes(3);

    assertThat(amount(order, "refundedMinor")).isEqualTo(400);
    assertThat(fakeAccounts.get(account).refunds(intent)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void authorizationsAndCheckoutsOnTheOtherAccountAreCapturedAndCancelled(String account) {
    StripeLedger fakeAccount = fakeAccounts.get(account);
    String shippedOrder = shop.placeManualCaptureOrder();
    String cancelledOrder = shop.placeManualCaptureOrder();
    String unpaidOrder = shop.placeOrder();
    fakeAccount.pay(openSessionOn(account, shippedOrder));
    String releasedIntent = fakeAccount.pay(openSessionOn(account, cancelledOrder));
    String page = openSessionOn(account, unpaidOrder);
    deliverAll();
    restartWithPaymentsOn(otherThan(account));
    shop.capture(shippedOrder, 900L);
    shop.cancel(cancelledOrder);
    shop.cancel(unpaidOrder);
    shop.advanceMinutes(2);

    assertThat(amount(shippedOrder, "paidMinor")).isEqualTo(900);
    assertThat(fakeAccount.holds.isHeld(releasedIntent)).isFalse();
    assertThat(fakeAccount.isOpen(page)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, CONNECTED})
  void theUncapturedPartOfAHoldOnTheOtherAccountIsNoRefund(String account) {
    StripeLedger fakeAccount = fakeAccounts.get(account);
    fakeAccount.holds.reportReleasesAsRefunds(true);
    String order = shop.placeManualCaptureOrder();
    String intent = fakeAccount.pay(openSessionOn(account, order));
    deliverAll();
    restartWithPaymentsOn(otherThan(account));
    shop.clock.advance(Duration.ofHours(1));
    fakeAccount.holds.capture(intent, 900);
    shop.clock.advance(Duration.ofHours(1));
    shop.onDemandLookups.reconcileOrder(order);
    deliverAll();

    assertThat(amount(order, "paidMinor")).isEqualTo(900);
    assertThat(amount(order, "refundedMinor")).isZero();
  }

  @Test
  void startupFailsIfTheConnectedAccountIsSelectedButHasNoId() {
    assertThatThrownBy(() -> shop.restart(List.of("stripe"), Map.of("stripe.open-on", CONNECTED)))
        .hasMessageContaining("stripe.account must be set");
  }
}
