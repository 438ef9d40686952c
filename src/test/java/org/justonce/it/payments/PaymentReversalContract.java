package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/**
 * Tests the refunds and disputes that a payment provider reports. A "part" is a partial payment. An
 * "unapplied" payment counts for no order, and is "resolved" once it is applied or refunded.
 */
abstract class PaymentReversalContract {

  /** The outcome of a webhook whose refund or dispute was recorded. */
  private static final String NOTED = "NOTED";

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final Api shop;
  private String order;
  private int webhookCount;

  PaymentReversalContract(Site app) {
    this.app = app;
    this.shop = app.acme();
  }

  @BeforeEach
  void placePaidOrder() {
    order = shop.newOrder();
    assertThat(shop.pay(payment()).send().status()).isEqualTo(201);
  }

  private Settlement payment() {
    return Settlement.of(order).withReference(id);
  }

  /** Sends a webhook under a new delivery id, and returns its outcome. */
  private String report(String type, String reference, Settlement payment) {
    String field = type.startsWith("payment.refund") ? "refundRef" : "disputeRef";
    String event =
        payment
            .asCallback()
            .replace("payment.settled", type)
            .replace("\"orderId\"", "\"%s\":\"%s-%s\",\"orderId\"".formatted(field, reference, id));
    webhookCount++;
    return app.webhooks()
        .as(payment.provider())
        .deliver(id + "-" + webhookCount, event)
        .send()
        .assertStatus(200)
        .json()
        .getString("outcome");
  }

  private String placeOrderWithPartialPayments() {
    String body = Api.orderBody(TestArchive.sku(0), 1).strip();
    String partialBody = body.substring(0, body.length() - 1) + ",\"partialPayments\":true}";
    return shop.post(Api.ORDERS, partialBody).send().orderId();
  }

  private Answer refund(long amountMinor) {
    return shop.post(Api.ORDERS + "/" + order + "/refunds", "{\"amountMinor\":" + amountMinor + "}")
        .key(UUID.randomUUID().toString())
        .send();
  }

  private String balance() {
    JsonObject json = shop.get(Api.ORDERS + "/" + order).send().json();
    return "%s refunded %s disputed %s"
        .formatted(json.getString("status"), json.get("refundedMinor"), json.get("disputedMinor"));
  }

  @Test
  void refundsAddUpAndDuplicateReportsCountOnce() {
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed 0");
    for (int again = 0; again < 2; again++) {
      assertThat(report("payment.refunded", "re-1", payment().withAmount(50))).isEqualTo(NOTED);
    }
    assertThat(report("payment.refunded", "re-2", payment().withAmount(20))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 70 disputed 0");
    assertThat(app.rows().events(order, "order.refunded")).isEqualTo(2);
    assertThat(
            app.rows()
                .run(
                    "SELECT payload FROM outbox WHERE stream = ? AND type = 'order.refunded' ORDER BY sequence",
                    order))
        .last()
        .asString()
        .contains("\"refundedMinor\":70", "\"disputedMinor\":0");
    assertThat(shop.get(Api.ORDERS + "/" + order + "/history").send().text())
        .contains("\"type\":\"refunded\"", "\"amountMinor\":50");
  }

  /** An earlier release may have stored the reference in either form. */
  @ParameterizedTest
  @CsvSource({"caf\u00e9, cafe\u0301, caf\u00e9", "cafe\u0301, caf\u00e9, cafe\u0301"})
  void referencesMatchAcrossUnicodeNormalizationForms(String sent, String other, String stored) {
    order = shop.newOrder();
    String reference = "-" + id;
    assertThat(shop.pay(payment().withReference(sent + reference)).send().status()).isEqualTo(201);
    String updateSql = "UPDATE payment SET provider_ref = ? WHERE order_id = ?";
    app.rows().run(updateSql, stored + reference, order);
    Settlement again = payment().withReference(other + reference);
    assertThat(shop.pay(again).send().status()).isEqualTo(200);
    assertThat(app.webhooks().deliver(id, again.asCallback()).send().text())
        .contains("ALREADY_PAID");
    assertThat(shop.pay(again.withOrder(shop.newOrder())).send().summary())
        .isEqualTo("409 payment-reference-used");
    assertThat(
            app.webhooks()
                .deliver(id + "-o", again.withOrder("nothing").asCallback())
                .send()
                .text())
        .contains("payment-reference-used");
    assertThat(report("payment.refunded", "re-" + sent, again.withAmount(30))).isEqualTo(NOTED);
    assertThat(report("payment.refunded", "re-" + other, again.withAmount(30))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 30 disputed 0");
    assertThat(report("payment.disputed", "dp-" + sent, again.withAmount(10))).isEqualTo(NOTED);
    assertThat(report("payment.dispute-won", "dp-" + other, again.withAmount(10))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 30 disputed 0");
    assertThat(app.rows().payments(order)).isOne();
  }

  @Test
  void aDisputeIsOpenUntilItIsDecided() {
    assertThat(report("payment.disputed", "dp-1", payment())).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed " + Api.PRICE);
    assertThat(report("payment.dispute-won", "dp-1", payment())).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed 0");
    assertThat(report("payment.dispute-lost", "dp-2", payment())).isEqualTo(NOTED);
    assertThat(report("payment.disputed", "dp-2", payment())).as("late webhook").isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed " + Api.PRICE);
    assertThat(app.rows().events(order, "order.disputed")).isOne();
    assertThat(app.rows().events(order, "order.dispute-won")).isOne();
    assertThat(app.rows().events(order, "order.dispute-lost")).isOne();
  }

  /** The customer has paid twice, and staff refund the second payment at the provider. */
  @Test
  void aRefundResolvesAnUnappliedPayment() {
    Settlement second = payment().withReference(id + "-2");
    app.webhooks().deliver(id, second.asCallback()).send();
    String statusSql = "SELECT status FROM payment WHERE provider_ref = ?";
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("UNAPPLIED");
    assertThat(report("payment.refunded", "re-1", second.withAmount(1))).isEqualTo("IGNORED");
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("UNAPPLIED");
    assertThat(report("payment.refunded", "re-2", second)).isEqualTo(NOTED);
    assertThat(report("payment.refunded", "re-2", second)).isEqualTo(NOTED);
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("REFUNDED");
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed 0");
  }

  /** If the payment stayed REFUNDED, the customer would never get the money. */
  @Test
  void aPaymentWhoseRefundHasFailedIsUnappliedAgain() {
    Settlement second = payment().withReference(id + "-2");
    app.webhooks().deliver(id, second.asCallback()).send();
    String statusSql = "SELECT status FROM payment WHERE provider_ref = ?";
    assertThat(report("payment.refunded", "re-1", second)).isEqualTo(NOTED);

    assertThat(report("payment.refund-failed", "re-1", second)).isEqualTo(NOTED);
    report("payment.refunded", "re-1", second);
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("UNAPPLIED");

    assertThat(report("payment.refunded", "re-2", second)).isEqualTo(NOTED);
    report("payment.refund-failed", "re-1", second);
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("REFUNDED");
  }

  /** The references differ when, for example, an operator has mistyped the payment's reference. */
  @Test
  void aRefundUnderAnotherPaymentReferenceReducesTheRefundableAmount() {
    Settlement otherReference = payment().withReference(id + "-2").withAmount(30);
    assertThat(report("payment.refunded", "re-1", otherReference)).isEqualTo(NOTED);
    assertThat(report("payment.refunded", "re-2", payment().withAmount(20))).isEqualTo(NOTED);

    assertThat(refund(Api.PRICE - 49).summary()).isEqualTo("422 refund-too-high");
    assertThat(refund(Api.PRICE - 50).status()).isEqualTo(201);
  }

  /** A single order and a list of orders are read by different code. */
  @Test
  void anOrderIsTheSameByItselfAndInAList() {
    order =
        shop.post(
                Api.ORDERS,
                """
                {"currency":"EUR","lines":[{"sku":"%s","quantity":2},{"sku":"%s","quantity":1}],
                 "reference":"%s","metadata":{"cart":"c-1"},"partialPayments":true,
                 "adjustments":[{"label":"Postage","amountMinor":7}]}"""
                    .formatted(TestArchive.sku(97), TestArchive.sku(0), id))
            .send()
            .orderId();
    // The second part pays the postage, and what was refunded of the first.
    for (long part : List.of(3L * Api.PRICE, 7L + 2)) {
      Settlement paid = payment().withReference(id + "-" + part).withAmount(part);
      assertThat(shop.pay(paid).send().status()).isEqualTo(201);
      report("payment.refunded", "re-" + part, paid.withAmount(2));
      report("payment.disputed", "dp-" + part, paid.withAmount(3));

      assertThat(shop.get(Api.ORDERS + "?reference=" + id).send().json().getJsonArray("items"))
          .containsExactly(shop.get(Api.ORDERS + "/" + order).send().json());
    }
    assertThat(balance()).isEqualTo("PAID refunded 4 disputed 6");
  }

  @Test
  void aRefundUnderAnotherPaymentReferenceCountsAgainstItsOwnProvider() {
    order = placeOrderWithPartialPayments();
    Settlement other = payment().withProvider("other-pay").withAmount(50);
    shop.pay(payment().withReference(id + "-first").withAmount(50)).send();
    shop.pay(other).send();
    assertThat(report("payment.refunded", "re-1", other.withReference(id + "-2"))).isEqualTo(NOTED);

    assertThat(refund(50).text()).contains(id + "-first");
  }

  @Test
  void eachPartByWebhookChangesTheOrderAndItsEtag() {
    order = placeOrderWithPartialPayments();
    for (int due : List.of(50, 0)) {
      String tag = shop.get(Api.ORDERS + "/" + order).send().header("ETag").orElseThrow();
      Settlement part = payment().withReference(id + due).withAmount(50);
      app.webhooks().deliver(id + due, part.asCallback()).send();

      Answer changed = shop.get(Api.ORDERS + "/" + order).header("If-None-Match", tag).send();
      assertThat(changed.status()).isEqualTo(200);
      assertThat(changed.json().getInt("dueMinor")).isEqualTo(due);
    }
  }

  @Test
  void partsCanBeRefundedOneByOneInAnyOrder() {
    order = placeOrderWithPartialPayments();
    shop.pay(payment().withReference(id + "-large").withAmount(60)).send();
    shop.pay(payment().withReference(id + "-small").withAmount(40)).send();

    assertThat(refund(40).text()).contains(id + "-small");
    assertThat(refund(60).text()).contains(id + "-large");
  }

  /** If the part became unapplied, an operator would refund it a second time. */
  @Test
  void aRefundedPartOfACancelledOrderDoesNotBecomeUnapplied() {
    order = placeOrderWithPartialPayments();
    shop.pay(payment().withReference(id + "-3").withAmount(40)).send();
    shop.pay(payment().withReference(id + "-4").withAmount(30)).send();
    Settlement part = payment().withReference(id + "-3");
    assertThat(report("payment.refunded", "re-1", part.withAmount(40))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("INVENTORY_RESERVED refunded 40 disputed 0");
    shop.cancel(order).send();
    String statusSql = "SELECT status FROM payment WHERE provider_ref = ?";
    assertThat(app.rows().run(statusSql, id + "-3")).containsExactly("REFUNDED");
    assertThat(app.rows().run(statusSql, id + "-4")).containsExactly("UNAPPLIED");
    assertThat(balance()).isEqualTo("CANCELLED refunded 0 disputed 0");
  }

  @Test
  void aRefundThatComesBeforeItsPaymentResolvesIt() {
    order = shop.newOrder();
    shop.cancel(order).send();
    Settlement latePayment = payment().withReference(id + "-5");
    assertThat(report("payment.refunded", "re-1", latePayment)).isEqualTo(NOTED);
    assertThat(app.webhooks().deliver(id + "-late", latePayment.asCallback()).send().text())
        .contains("UNAPPLIED");
    assertThat(app.rows().run("SELECT status FROM payment WHERE provider_ref = ?", id + "-5"))
        .containsExactly("REFUNDED");
    assertThat(report("payment.dispute-lost", "dp-1", latePayment))
        .as("a lost dispute of a payment that is already refunded")
        .isEqualTo("IGNORED");
    Settlement orphanPayment = payment().withReference(id + "-6").withOrder("nothing");
    assertThat(report("payment.refunded", "re-2", orphanPayment)).isEqualTo("IGNORED");
    app.webhooks().deliver(id + "-stray", orphanPayment.asCallback()).send();
    assertThat(app.rows().run("SELECT status FROM payment WHERE provider_ref = ?", id + "-6"))
        .containsExactly("REFUNDED");
  }

  /** An earlier release may have stored the payment's reference in the other Unicode form. */
  @ParameterizedTest
  @CsvSource({"cafe, cafe", "caf\u00e9, caf\u00e9", "caf\u00e9, cafe\u0301"})
  void aRefundForAnUnknownOrderCountsOnceItsPaymentIsApplied(String sent, String stored) {
    order = shop.newOrder();
    Settlement latePayment = payment().withReference(sent + id);
    assertThat(report("payment.refunded", "re-1", latePayment.withOrder("nothing").withAmount(30)))
        .isEqualTo("IGNORED");
    app.rows()
        .run(
            "UPDATE money_back SET provider_ref = ? WHERE back_ref = ?", stored + id, "re-1-" + id);
    assertThat(app.webhooks().deliver(id + "-late", latePayment.asCallback()).send().text())
        .contains("\"APPLIED\"");
    assertThat(balance()).isEqualTo("PAID refunded 30 disputed 0");
  }

  /** An operator has applied the payment to another order than the provider names. */
  @Test
  void aRefundCountsForTheOrderThatItsPaymentWasAppliedTo() {
    Settlement second = payment().withReference(id + "-2");
    app.webhooks().deliver(id, second.asCallback()).send();
    String payment =
        app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", id + "-2").get(0);
    String other = shop.newOrder();
    assertThat(report("payment.refunded", "re-0", second.withAmount(20))).isEqualTo("IGNORED");
    Api operator = app.as(Api.OPERATOR);
    Answer rejection = operator.resolve(payment, Api.applyTo(other)).send();
    assertThat(rejection.summary()).isEqualTo("409 payment-state-conflict");
    assertThat(rejection.text()).contains("€0.20 were refunded or are disputed");
    String acceptingBody = Api.applyTo(other).replaceFirst("\\{", "{\"acceptDifference\":true,");
    assertThat(operator.resolve(payment, acceptingBody).send().status()).isEqualTo(200);
    assertThat(shop.get(Api.ORDERS + "/" + other + "/history").send().text())
        .contains("\"type\":\"refunded\"", "\"amountMinor\":20");
    assertThat(report("payment.refunded", "re-1", second.withAmount(30))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed 0");
    order = other;
    assertThat(balance()).isEqualTo("PAID refunded 50 disputed 0");
  }

  @Test
  void aRefundThatMatchesNoOrderIsStoredAsAnIgnoredEvent() {
    assertThat(
            report(
                "payment.refunded",
                "re-1",
                payment().withOrder("nothing").withReference(id + "-9")))
        .isEqualTo("IGNORED");
    String reasonSql = "SELECT reason FROM provider_event WHERE delivery_id = ?";
    assertThat(app.rows().run(reasonSql, id + "-1")).containsExactly("unknown-subject");
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed 0");
  }

  @Test
  void refundsAboveThePaidAmountAreCountedAndFlagged() {
    assertThat(report("payment.refunded", "re-1", payment().withAmount(50))).isEqualTo(NOTED);
    assertThat(report("payment.refunded", "re-2", payment())).isEqualTo("IGNORED");
    assertThat(balance()).isEqualTo("PAID refunded " + (50 + Api.PRICE) + " disputed 0");
    assertThat(app.rows().run("SELECT reason FROM provider_event WHERE delivery_id = ?", id + "-2"))
        .containsExactly("other-amount");
  }

  @Test
  void moneyInAnotherCurrencyIsNotCounted() {
    Settlement dollars = new Settlement(Settlement.PROVIDER, id, order, Api.PRICE, "USD");
    assertThat(report("payment.refunded", "re-1", dollars)).isEqualTo("IGNORED");
    assertThat(balance()).isEqualTo("PAID refunded 0 disputed 0");
    Settlement orphanPayment = payment().withReference(id + "-2").withOrder("nothing");
    assertThat(report("payment.refunded", "re-2", dollars.withReference(id + "-2")))
        .isEqualTo("IGNORED");
    app.webhooks().deliver(id, orphanPayment.asCallback()).send();
    assertThat(report("payment.refunded", "re-3", dollars.withReference(id + "-2")))
        .isEqualTo("IGNORED");
    assertThat(app.rows().run("SELECT status FROM payment WHERE provider_ref = ?", id + "-2"))
        .containsExactly("UNAPPLIED");
  }

  @Test
  void onlyRefundsOfTheWholeAmountResolveAnUnappliedPayment() {
    Settlement second = payment().withReference(id + "-2");
    app.webhooks().deliver(id, second.asCallback()).send();
    assertThat(report("payment.disputed", "dp-1", second)).isEqualTo("IGNORED");
    assertThat(report("payment.refunded", "re-1", second.withAmount(60))).isEqualTo("IGNORED");
    String statusSql = "SELECT status FROM payment WHERE provider_ref = ?";
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("UNAPPLIED");
    assertThat(report("payment.refunded", "re-2", second.withAmount(40))).isEqualTo(NOTED);
    assertThat(app.rows().run(statusSql, id + "-2")).containsExactly("REFUNDED");
  }

  @Test
  void refundsOfTwoProvidersCanShareAReference() {
    String first = order;
    order = shop.newOrder();
    Settlement other = payment().withProvider("other-pay");
    assertThat(shop.pay(other).send().status()).isEqualTo(201);
    assertThat(report("payment.refunded", "re-1", other.withAmount(30))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 30 disputed 0");
    order = first;
    assertThat(report("payment.refunded", "re-1", payment().withAmount(20))).isEqualTo(NOTED);
    assertThat(balance()).isEqualTo("PAID refunded 20 disputed 0");
  }

  /** Two providers use one reference, so the second payment is rebooked under another reference. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefundFindsThePaymentThatAnOperatorHasRebooked(boolean isCancelled) {
    order = placeOrderWithPartialPayments();
    shop.pay(payment().withReference(id + "-7").withAmount(40)).send();
    Settlement second = payment().withReference(id + "-7").withProvider("other-pay").withAmount(30);
    app.webhooks().as("other-pay").deliver(id, second.asCallback()).send();
    String unapplied = "SELECT id FROM payment WHERE claimed_order_id = ? AND status = 'UNAPPLIED'";
    String payment = app.rows().run(unapplied, order).get(0);
    assertThat(app.as(Api.OPERATOR).resolve(payment, Api.applyTo(order)).send().status())
        .isEqualTo(200);
    if (isCancelled) {
      shop.cancel(order).send();
    }
    assertThat(report("payment.refunded", "re-1", second)).isEqualTo(NOTED);
    assertThat(balance())
        .isEqualTo(
            isCancelled
                ? "CANCELLED refunded 0 disputed 0"
                : "INVENTORY_RESERVED refunded 30 disputed 0");
    shop.cancel(order).send();
    assertThat(
            app.rows()
                .run(
                    "SELECT provider FROM payment WHERE claimed_order_id = ? AND status = 'UNAPPLIED'",
                    order))
        .as("providers of the payments that still need a refund")
        .containsExactly("acme-pay");
  }
}
