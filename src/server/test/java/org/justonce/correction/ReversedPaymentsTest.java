package org.justonce.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.order.MoneyFixture;
import org.justonce.order.PaymentResult;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;

/** Tests an operator's use of a payment of which some has gone back already. */
class ReversedPaymentsTest extends MoneyFixture {

  enum Route {
    APPLY,
    MOVE,
    SPLIT,
    MARK_AS_PAID
  }

  /** Reports the transfer "tx" of 100, and the reversal "back" of 40. */
  private String shortPayment(Route route, Change change) {
    String payment = transfer("tx", route == Route.MOVE ? invoice(100) : "INV", 100);
    report(change, "back", null, 40);
    return payment;
  }

  private boolean tryUse(Route route, String payment, String order, AmountRule rule) {
    return switch (route) {
      case APPLY -> tryApply(payment, order, rule);
      case MOVE -> correct(new Correction.Move(payment, order, rule)).equals("done");
      case SPLIT -> trySplit(payment, new PaymentShare(order, 100, rule));
      case MARK_AS_PAID -> {
        PaymentFact fact = new PaymentFact(BANK, "tx", order, 100, "EUR");
        yield shop.services.transactions.commit(
                () ->
                    shop.services
                        .orders
                        .planPayment(fact, rule, Arrival.byOperator(DECISION))
                        .execute())
            instanceof PaymentResult.Applied;
      }
    };
  }

  private boolean trySplit(String payment, PaymentShare... shares) {
    return shop.services.ungated.split(payment, List.of(shares), DECISION)
        instanceof ResolutionResult.Resolved;
  }

  private long journaledWriteOff() {
    return shop
        .services
        .queryStrings("SELECT amount_minor FROM journal_entry WHERE kind = 'WRITE_OFF'")
        .stream()
        .mapToLong(Long::parseLong)
        .sum();
  }

  @ParameterizedTest
  @CsvSource({
    "APPLY,        REFUNDED,     PART_PAYMENT,      OPEN paid 100 due 40 refunded 40",
    "APPLY,        REFUNDED,     ACCEPT_DIFFERENCE, PAID paid 100 refunded 40 writtenOff 40",
    "APPLY,        DISPUTED,     PART_PAYMENT,      OPEN paid 100 due 40 disputed 40",
    "APPLY,        DISPUTED,     ACCEPT_DIFFERENCE, PAID paid 100 disputed 40 writtenOff 40",
    "APPLY,        DISPUTE_LOST, PART_PAYMENT,      OPEN paid 100 due 40 disputed 40",
    "MOVE,         REFUNDED,     PART_PAYMENT,      OPEN paid 100 due 40 refunded 40",
    "MOVE,         DISPUTE_LOST, ACCEPT_DIFFERENCE, PAID paid 100 disputed 40 writtenOff 40",
    "SPLIT,        DISPUTED,     PART_PAYMENT,      OPEN paid 100 due 40 disputed 40",
    "SPLIT,        REFUNDED,     ACCEPT_DIFFERENCE, PAID paid 100 refunded 40 writtenOff 40",
    "MARK_AS_PAID, REFUNDED,     PART_PAYMENT,      OPEN paid 100 due 40 refunded 40",
    "MARK_AS_PAID, REFUNDED,     ACCEPT_DIFFERENCE, PAID paid 100 refunded 40 writtenOff 40"
  })
  void whatHasGoneBackStaysDueOrIsWrittenOffUntilItReturns(
      Route route, Change change, AmountRule rule, String books) {
    String order = invoice(100);
    String payment = shortPayment(route, change);

    assertThat(tryUse(route, payment, order, AmountRule.MUST_FIT)).isFalse();
    assertThat(tryUse(route, payment, order, rule)).isTrue();
    assertThat(books(order)).isEqualTo(books);
    assertThat(journaledWriteOff()).isEqualTo(rule == AmountRule.PART_PAYMENT ? 0 : 40);

    report(change == Change.REFUNDED ? Change.REFUND_FAILED : Change.DISPUTE_WON, "back", null, 40);
    assertThat(books(order)).isEqualTo("PAID paid 100");
    assertThat(journaledWriteOff()).isZero();
    assertThat(shop.services.eventTypes(order)).containsOnlyOnce("order.paid");
  }

  @Test
  void aPaymentWithAPendingRefundCannotBeUsed() {
    for (Route route : Route.values()) {
      reset();
      String payment = shortPayment(route, Change.REFUND_PENDING);
      assertThat(tryUse(route, payment, invoice(100), AmountRule.PART_PAYMENT))
          .as("%s", route)
          .isFalse();
    }
  }

  @Test
  void theCustomerPaysTheRestAndALaterRefundIsNoDebt() {
    String order = invoice(100);
    tryApply(shortPayment(Route.APPLY, Change.REFUNDED), order, AmountRule.PART_PAYMENT);
    transfer("rest", order, 40);
    report(Change.REFUNDED, "goodwill", null, 10);

    assertThat(books(order)).isEqualTo("PAID paid 140 refunded 50");
    assertThat(waitingAmounts()).isEmpty();
  }

  @Test
  void whatIsLeftOfAPaymentCanPayAnOrderExactly() {
    String order = invoice(60);
    tryApply(shortPayment(Route.APPLY, Change.REFUNDED), order, AmountRule.PART_PAYMENT);
    report(Change.REFUNDED, "goodwill", null, 10);

    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 50");
  }

  @Test
  void aPaidOrderIsOwedWhatThePaymentLacksButNotItsOwnEarlierRefund() {
    String order = invoice(300, true);
    transfer("first", order, 200);
    String mistaken = transfer("second", order, 100);
    webhook(
        BANK, "refunded", null, "'providerRef':'first','refundRef':'goodwill','amountMinor':10");
    correct(new Correction.Move(mistaken, null, AmountRule.MUST_FIT));

    tryApply(shortPayment(Route.APPLY, Change.REFUNDED), order, AmountRule.PART_PAYMENT);

    assertThat(books(order)).isEqualTo("PAID paid 300 refunded 50 owed 40");
  }

  @Test
  void anAcceptedDifferenceOfAnInstalmentIncludesItsRefund() {
    String order = invoice(150, true);
    tryApply(shortPayment(Route.APPLY, Change.REFUNDED), order, AmountRule.ACCEPT_DIFFERENCE);

    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 40 writtenOff 90");
  }

  @Test
  void anOrderThatIsCapturedOnceTakesNoPartOfItsTotal() {
    String order =
        shop.services.placeOrder(
            TestedOrders.TENANT,
            "{'currency':'EUR','capture':'manual','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':100}]}");
    String payment = shortPayment(Route.SPLIT, Change.REFUNDED);

    assertThat(tryApply(payment, order, AmountRule.PART_PAYMENT)).isFalse();
    tryUse(Route.SPLIT, payment, order, AmountRule.ACCEPT_DIFFERENCE);
    assertThat(books(order)).isEqualTo("PAID paid 100 refunded 40 writtenOff 40");
  }

  @Test
  void onlyAShareThatMayFallShortBearsARefund() {
    List<String> orders = List.of(invoice(70), invoice(30));
    String payment = transfer("tx", "INV", 100);
    report(Change.REFUNDED, "back", orders.get(1), 40);
    PaymentShare large = new PaymentShare(orders.get(0), 70, AmountRule.PART_PAYMENT);
    PaymentShare small = new PaymentShare(orders.get(1), 30, AmountRule.PART_PAYMENT);

    assertThat(trySplit(payment, new PaymentShare(orders.get(0), 70, AmountRule.MUST_FIT), small))
        .isFalse();
    assertThat(trySplit(payment, large, small)).isFalse();
    trySplit(payment, large, new PaymentShare(orders.get(1), 30, AmountRule.MUST_FIT));

    assertThat(orders)
        .map(this::books)
        .containsExactly("OPEN paid 70 due 40 refunded 40", "PAID paid 30");
  }

  @Test
  void aRecordedRefundStaysWithTheRemainder() {
    String order = invoice(60);
    String payment = transfer("tx", order, 100);
    recordRefund(payment, BANK, "back", 40L, null);

    trySplit(payment, new PaymentShare(order, 60, AmountRule.MUST_FIT));

    assertThat(books(order)).isEqualTo("PAID paid 60");
    assertThat(waitingAmounts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true,  PART_PAYMENT,      0,   0",
    "false, PART_PAYMENT,      100, 0",
    "true,  ACCEPT_DIFFERENCE, 940, 940",
    "false, ACCEPT_DIFFERENCE, 1000, 940"
  })
  void onlyWhatTheOperatorAssertsIsAtStake(
      boolean namesOrder, AmountRule rule, long atRiskMinor, long writeOffMinor) {
    String order = invoice(1000);
    String payment = transfer("tx", namesOrder ? order : "INV", 100);
    report(Change.REFUNDED, "back", null, 40);

    var risk =
        shop.services.transactions.commit(
            () ->
                shop.services
                    .resolutions
                    .planApplying(payment, order, null, rule, DECISION)
                    .risk()
                    .orElseThrow());

    assertThat(risk.atRiskMinor()).isEqualTo(atRiskMinor);
    assertThat(risk.effects().getFirst().writeOffMinor()).isEqualTo(writeOffMinor);
  }
}
