package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.TestedCaller.runAs;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.ResultOrApproval;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.business.TenantScope;
import org.justonce.fixture.Rivals;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;

/**
 * Tests that a key makes one refund. No responses are stored here, so each retry is one after the
 * key's retention.
 */
class RefundKeysTest extends MoneyFixture {
  private static final RefundKey KEY = new RefundKey("acme", "k-1");
  private static final RefundKey ANNS_KEY = new RefundKey("user:ann", "k-1");
  private static final String REUSED = "idempotency-key-reused";

  private TestedApprovalServices gate;
  private String order;

  @BeforeEach
  void payAnOrder() {
    gate = gateWith("5 EUR");
    order = invoice(2000);
    transfer("tx", order, 2000);
  }

  @Test
  void aRefundWithNeitherKeyNorReferenceIsRejectedByEveryChannel() {
    String payment = transfer("stray", "INV", 100);

    assertThat(
            List.of(
                byShop(order, refundOf(100, null)),
                byAnn(commands -> commands.refund(order, refundOf(100, null))),
                byAnn(commands -> commands.refund(order, refundOf(600, null))),
                byAnn(commands -> commands.refundUnapplied(payment, DECISION, null))))
        .containsOnly("idempotency-key-missing");
    assertThat(refundIds()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryGetsItsRefundEvenIfThatHasFailed(boolean isKeyStored) {
    bank.rejectedAmounts.add(600);
    byShop(order, refundOf(600, KEY));
    sendRefunds();
    forgetKeysUnless(isKeyStored);

    assertThat(byShop(order, refundOf(600, KEY))).isEqualTo("Repeated");
    assertThat(shop.services.queryStrings("SELECT status FROM refund")).containsExactly("FAILED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryGetsAllPartsOfItsRefund(boolean isKeyStored) {
    String paidTwice = invoice(1000, true);
    transfer("first", paidTwice, 500);
    transfer("second", paidTwice, 500);
    byShop(paidTwice, refundOf(600, KEY));
    forgetKeysUnless(isKeyStored);

    assertThat(request(paidTwice, refundOf(600, KEY)))
        .isInstanceOfSatisfying(
            RefundResult.Repeated.class, repeated -> assertThat(repeated.parts()).hasSize(2));
    assertThat(refundIds()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theKeyIsRejectedWithOtherContent(boolean isKeyStored) {
    byShop(order, refundOf(600, KEY));
    forgetKeysUnless(isKeyStored);

    assertThat(
            Stream.of(
                refundOf(601, KEY),
                new RefundOrder(600, "second parcel", null, List.of(), null, KEY),
                new RefundOrder(600, "goodwill", "R-2", List.of(), null, KEY),
                new RefundOrder(600, "goodwill", null, List.of(), "other", KEY)))
        .map(command -> byShop(order, command))
        .containsOnly(REUSED);
    assertThat(refundIds()).hasSize(1);
  }

  @Test
  void aKeyThatCameWithAReferenceStaysToo() {
    byShop(order, new RefundOrder(600, "goodwill", "R-1", List.of(), null, KEY));

    assertThat(byShop(order, refundOf(600, KEY))).isEqualTo(REUSED);
  }

  @Test
  void ofConcurrentRequestsWithOneKeyForDifferentOrdersOneRefunds() {
    List<String> orders = List.of(order, invoice(2000));
    transfer("other", orders.get(1), 2000);
    AtomicInteger next = new AtomicInteger();

    try (Rivals threads = new Rivals()) {
      assertThat(
              threads.race(2, () -> byShop(orders.get(next.getAndIncrement()), refundOf(600, KEY))))
          .containsExactlyInAnyOrder("Accepted", REUSED);
    }
    assertThat(refundIds()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void equalKeysOfDifferentCallersAreDifferentRefunds(boolean isKeyStored) {
    for (String expected : List.of("Accepted", "Repeated")) {
      assertThat(byShop(order, refundOf(100, KEY))).isEqualTo(expected);
      assertThat(byAnn(commands -> commands.refund(order, refundOf(100, ANNS_KEY))))
          .isEqualTo(expected);
      forgetKeysUnless(isKeyStored);
    }
    assertThat(refundIds()).hasSize(2);
  }

  @Test
  void aRejectedRequestLeavesItsKeyFree() {
    assertThat(byShop(order, refundOf(2001, KEY))).isEqualTo("refund-too-high");
    assertThat(byShop(order, refundOf(2000, KEY))).isEqualTo("Accepted");
  }

  @ParameterizedTest
  @CsvSource({"400, Accepted", "600, approval"})
  void aRetryDoesNotSendAnUnappliedPaymentAgainAfterItsRefundHasFailed(int minor, String first) {
    String payment = transfer("stray", "INV", minor);
    bank.rejectedAmounts.add(minor);
    Function<DualControl, ResultOrApproval<RefundResult>> refund =
        commands -> commands.refundUnapplied(payment, DECISION, ANNS_KEY);
    assertThat(byAnn(refund)).startsWith(first);
    approveAll();
    sendRefunds();

    assertThat(byAnn(refund)).isEqualTo("Repeated");
    assertThat(
            byAnn(
                commands ->
                    commands.refundUnapplied(payment, new Decision("ann", "other"), ANNS_KEY)))
        .isEqualTo(REUSED);
    assertThat(shop.services.queryStrings("SELECT status FROM refund")).containsExactly("FAILED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryGetsItsRequestForApprovalAndLaterItsRefund(boolean isKeyStored) {
    String waiting = refundByAnn(600);
    if (!isKeyStored) {
      shop.clock.database.execute("DELETE FROM approval_plan");
    }
    assertThat(refundByAnn(600)).startsWith("approval").isEqualTo(waiting);

    approveAll();

    assertThat(List.of(refundByAnn(600), refundByAnn(601))).containsExactly("Repeated", REUSED);
    assertThat(refundIds()).hasSize(1);
  }

  @Test
  void theKeyOfAWaitingRequestIsRejectedWithOtherContent() {
    refundByAnn(600);

    assertThat(List.of(refundByAnn(601), refundByAnn(100))).containsOnly(REUSED);
  }

  @Test
  void anotherKeyOrAnotherCallersKeyIsANewRequestForApproval() {
    assertThat(Stream.of(ANNS_KEY, KEY, new RefundKey("user:ann", "k-2")))
        .map(key -> byAnn(commands -> commands.refund(order, refundOf(600, key))))
        .allMatch(outcome -> outcome.startsWith("approval"))
        .doesNotHaveDuplicates();
  }

  @Test
  void aRetryThatWouldNeedNoApprovalAnyMoreNeitherSkipsNorOverrulesTheApprover() {
    String waiting = refundByAnn(600);
    gate = gateWith("9 EUR");
    assertThat(refundByAnn(600)).isEqualTo(waiting);

    String id = gate.store().findWaiting(order).getFirst().id();
    runAs(finance("ben"), () -> gate.approvals().reject(id, "no"));

    assertThat(refundByAnn(600)).isEqualTo("approval-state-conflict");
    assertThat(refundIds()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"k-1|k-1", "\"k-1\"|k-1", "\"k-1\";a=\"b\"|k-1", "\"k\\\";1\"|k\\\";1"})
  void aKeyIsTheSameWithQuotesAndParameters(String header, String value) {
    assertThat(RefundKey.ofHeader("acme", List.of(header))).isEqualTo(new RefundKey("acme", value));
  }

  private TestedApprovalServices gateWith(String threshold) {
    return TestedApprovalServices.of(
        shop.services, shop.providers, shop.onDemandLookups, threshold, null);
  }

  /** Leaves the refunds as release 1.3.0 stored them. */
  private void forgetKeysUnless(boolean isKeyStored) {
    if (!isKeyStored) {
      shop.clock.database.execute("DELETE FROM refund_key");
    }
  }

  private static RefundOrder refundOf(long amountMinor, RefundKey key) {
    return new RefundOrder(amountMinor, "goodwill", null, List.of(), null, key);
  }

  private RefundResult request(String orderId, RefundOrder command) {
    return shop.services.refunds.request(TenantScope.ALL, orderId, command, Arrival.byApi());
  }

  private String byShop(String orderId, RefundOrder command) {
    try {
      return describe(request(orderId, command));
    } catch (ProblemException e) {
      return e.problem().type().code();
    }
  }

  private String refundByAnn(long amountMinor) {
    return byAnn(commands -> commands.refund(order, refundOf(amountMinor, ANNS_KEY)));
  }

  private String byAnn(Function<DualControl, ResultOrApproval<RefundResult>> command) {
    try {
      return runAs(finance("ann"), () -> command.apply(gate.dualControl()))
          .map(RefundKeysTest::describe, approval -> "approval " + approval.id());
    } catch (ProblemException e) {
      return e.problem().type().code();
    }
  }

  private void approveAll() {
    for (String id : shop.services.queryStrings("SELECT id FROM approval")) {
      runAs(finance("ben"), () -> gate.approvals().approve(id));
    }
  }

  private static String describe(RefundResult result) {
    return result instanceof RefundResult.Refused rejected
        ? rejected.refusal().problem().code()
        : result.getClass().getSimpleName();
  }

  private static ApiClient finance(String name) {
    return new ApiClient(name, null, Set.of(Roles.FINANCE), name, "test");
  }
}
