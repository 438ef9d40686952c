package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.LoggedLines;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.OnEachDatabase.AfterDatabase;
import org.justonce.platform.OnEachDatabase.BeforeDatabase;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeLedger;

/** A provider with a connected account, whose payments are on that account or on the platform. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class StripeConnectTest {

  private static final String CONNECTED = "acct_shop";
  private static final String PLATFORM = "platform";
  private static final String ACCOUNT = "account";

  private TestedShop shop;
  private Map<String, StripeLedger> ledgers;
  private Map<String, StripeApi> apis;

  @BeforeDatabase
  void wire(DataSource empty) {
    shop = new TestedShop(empty);
  }

  @BeforeEach
  void connect() {
    shop.reset();
    StripeLedger connected = new StripeLedger(StoredInstant::now);
    ledgers = Map.of(PLATFORM, shop.stripe, ACCOUNT, connected);
    apis = Map.of(PLATFORM, shop.api, ACCOUNT, shop.api.connect(CONNECTED, connected));
  }

  @AfterDatabase
  void close() {
    shop.close();
  }

  private void restartWithoutAChoice() {
    shop.restart(List.of("stripe"), Map.of("stripe.account", CONNECTED));
  }

  private void restartOn(String account) {
    shop.clock.advance(Duration.ofSeconds(1));
    shop.restart(List.of("stripe"), Map.of("stripe.account", CONNECTED, "stripe.open-on", account));
  }

  private static String otherThan(String account) {
    return account.equals(PLATFORM) ? ACCOUNT : PLATFORM;
  }

  private String openOn(String account, String order) {
    restartOn(account);
    String session = shop.open(order).orElseThrow();
    assertThat(accountOf(session)).isEqualTo(account);
    return session;
  }

  private String accountOf(String session) {
    return shop.stripe.get(session) == null ? ACCOUNT : PLATFORM;
  }

  private String accountOfANewPayment() {
    return accountOf(shop.open(shop.place()).orElseThrow());
  }

  private void deliverAll() {
    ledgers.values().forEach(ledger -> ledger.takeWebhooks().forEach(shop::deliver));
  }

  private int amount(String order, String field) {
    return shop.books.order(order).getInt(field);
  }

  @Test
  void theFirstPaymentOpensOnTheConnectedAccount() {
    restartWithoutAChoice();
    assertThat(accountOfANewPayment()).isEqualTo(ACCOUNT);
  }

  @ParameterizedTest
  @CsvSource({"platform,true", "platform,false", "account,true", "account,false"})
  void paymentsFollowTheLastOneWhetherOrNotItHasExpired(String account, boolean hasExpired) {
    String earlier = openOn(otherThan(account), shop.place());
    ledgers.get(otherThan(account)).pay(earlier);
    deliverAll();
    openOn(account, shop.place());
    if (hasExpired) {
      shop.pass(3, Duration.ofHours(1));
      assertThat(shop.books.strings("SELECT provider_payment_id FROM payment_request"))
          .isSubsetOf(earlier);
    }
    restartWithoutAChoice();

    assertThat(accountOfANewPayment()).isEqualTo(account);
    int before = shop.api.calls().size();
    assertThat(accountOfANewPayment()).isEqualTo(account);
    assertThat(shop.api.calls().stream().skip(before)).noneMatch(call -> call.startsWith("GET"));
  }

  @Test
  void aNodeThatStartedWithoutPaymentsFollowsTheFirstOneOfAnotherNode() {
    openOn(PLATFORM, shop.place());
    shop.dump();
    shop.clock.database.execute("DELETE FROM payment_request");
    restartWithoutAChoice();
    shop.passMinutes(3);
    shop.restore();

    assertThat(accountOfANewPayment()).isEqualTo(PLATFORM);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOST", "FAILED_BEFORE", "RATE_LIMITED"})
  void nothingOpensWhileStripeDoesNotSayWhereTheLastPaymentIs(Fault fault) {
    openOn(PLATFORM, shop.place());
    restartWithoutAChoice();
    String order = shop.place();
    shop.api.behave(call -> call.startsWith("GET") ? fault : Fault.NONE);
    assertThatThrownBy(() -> shop.open(order)).isInstanceOf(ProblemException.class);
    assertThat(apis.get(ACCOUNT).calls()).isEmpty();

    shop.api.behave(call -> Fault.NONE);
    assertThat(accountOf(shop.open(order).orElseThrow())).isEqualTo(PLATFORM);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, ACCOUNT})
  void aRetryAfterAnUpgradeGetsThePageWhoseResponseWasLost(String account) {
    openOn(account, shop.place());
    String order = shop.place();
    apis.get(account).failNext(Fault.LOST);
    assertThatThrownBy(() -> shop.open(order)).isInstanceOf(ProblemException.class);
    restartWithoutAChoice();

    String session = shop.open(order).orElseThrow();

    assertThat(ledgers.get(account).all("checkout.session", "client_reference_id", order))
        .extracting(page -> page.getString("id"))
        .containsExactly(session);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, ACCOUNT})
  void eventsArePolledWhereTheLastPaymentIs(String account) {
    String order = shop.place();
    ledgers.get(account).pay(openOn(account, order));
    restartWithoutAChoice();
    shop.passMinutes(4);

    assertThat(amount(order, "paidMinor")).isEqualTo(TestedShop.TOTAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, ACCOUNT})
  void aKeyWithoutPermissionsOnTheOtherAccountKeepsWorking(String account) {
    apis.get(otherThan(account)).behave(call -> Fault.FORBIDDEN);
    String order = shop.place();
    ledgers.get(account).pay(openOn(account, order));
    deliverAll();
    restartWithoutAChoice();
    shop.refund(order, 400, null, null);
    shop.work();

    assertThat(amount(order, "refundedMinor")).isEqualTo(400);
    assertThat(accountOfANewPayment()).isEqualTo(account);
  }

  @Test
  void theLogSaysWhenARestrictedKeyDecidesTheAccount() throws ClassNotFoundException {
    openOn(PLATFORM, shop.place());
    apis.get(PLATFORM).behave(call -> Fault.FORBIDDEN);
    try (LoggedLines log =
        new LoggedLines(Class.forName("org.justonce.provider.stripe.StripeAccounts"))) {
      restartWithoutAChoice();

      assertThat(accountOfANewPayment()).isEqualTo(ACCOUNT);
      assertThat(log.all()).anyMatch(line -> line.contains("may not read the platform's payments"));
    }
  }

  @Test
  void aRefundDoesNotFailWhileTheAccountOfItsPaymentIsForbidden() {
    String order = shop.place();
    ledgers.get(ACCOUNT).pay(openOn(ACCOUNT, order));
    deliverAll();
    apis.get(ACCOUNT).behave(call -> Fault.FORBIDDEN);
    shop.refund(order, 400, null, null);
    shop.passMinutes(2);

    assertThat(shop.refunds(order).get(0).getString("status")).isEqualTo("PENDING");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, ACCOUNT})
  void aPaymentOnTheOtherAccountIsFoundWithoutWebhooksAndRefundedOnce(String account) {
    String order = shop.place();
    String intent = ledgers.get(account).pay(openOn(account, order));
    restartOn(otherThan(account));
    shop.pass(4, Duration.ofMinutes(10));
    apis.get(account).failNext(Fault.LOST);
    shop.refund(order, 400, null, null);
    shop.passMinutes(3);

    assertThat(amount(order, "refundedMinor")).isEqualTo(400);
    assertThat(ledgers.get(account).refunds(intent)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, ACCOUNT})
  void holdsAndPagesOnTheOtherAccountAreCapturedAndCancelled(String account) {
    StripeLedger ledger = ledgers.get(account);
    String shipped = shop.placeManual();
    String cancelled = shop.placeManual();
    String unpaid = shop.place();
    ledger.pay(openOn(account, shipped));
    String released = ledger.pay(openOn(account, cancelled));
    String page = openOn(account, unpaid);
    deliverAll();
    restartOn(otherThan(account));
    shop.capture(shipped, 900L);
    shop.cancel(cancelled);
    shop.cancel(unpaid);
    shop.passMinutes(2);

    assertThat(amount(shipped, "paidMinor")).isEqualTo(900);
    assertThat(ledger.holds.isHeld(released)).isFalse();
    assertThat(ledger.isOpen(page)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {PLATFORM, ACCOUNT})
  void theUncapturedPartOfAHoldOnTheOtherAccountIsNoRefund(String account) {
    StripeLedger ledger = ledgers.get(account);
    ledger.holds.makeRefundObjects(true);
    String order = shop.placeManual();
    String intent = ledger.pay(openOn(account, order));
    deliverAll();
    restartOn(otherThan(account));
    shop.clock.advance(Duration.ofHours(1));
    ledger.holds.capture(intent, 900);
    shop.clock.advance(Duration.ofHours(1));
    shop.operator.reconcileOrder(order);
    deliverAll();

    assertThat(amount(order, "paidMinor")).isEqualTo(900);
    assertThat(amount(order, "refundedMinor")).isZero();
  }

  @Test
  void openingOnAnAccountThatIsNotNamedStopsTheStart() {
    assertThatThrownBy(() -> shop.restart(List.of("stripe"), Map.of("stripe.open-on", ACCOUNT)))
        .hasMessageContaining("stripe.account must be set");
  }
}
