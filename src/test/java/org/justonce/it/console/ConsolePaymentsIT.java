package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests finding, applying and refunding payments in the console. */
@Tag("proof")
class ConsolePaymentsIT {

  private final String id = UUID.randomUUID().toString();
  private final String sku = TestArchive.sku(46);
  private final Site app;
  private final ConsolePages operator;

  ConsolePaymentsIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.operator = ConsolePages.of(app, Api.OPERATOR);
  }

  /** Places an order for two units at €1.00 each, and returns its id. */
  private String placeOrder(String extraFields) {
    return app.acme()
        .post(
            Api.ORDERS,
            "{\"currency\":\"EUR\",\"lines\":[{\"sku\":\"%s\",\"quantity\":2}]%s}"
                .formatted(sku, extraFields))
        .send()
        .assertStatus(201)
        .orderId();
  }

  private String placePaidOrder() {
    String order = placeOrder("");
    app.acme().pay(Settlement.of(order).withAmount(200).withReference(id)).send().assertStatus(201);
    return order;
  }

  /** Reports a payment that cannot be applied to the order that it names, and returns its id. */
  private String reportUnappliedPayment(long amountMinor, String claimedOrderId) {
    app.webhooks()
        .deliver(
            "lost-" + id,
            Settlement.of(claimedOrderId)
                .withAmount(amountMinor)
                .withReference("lost-" + id)
                .asCallback())
        .send();
    return app.rows().run("SELECT id FROM payment WHERE provider_ref = ?", "lost-" + id).get(0);
  }

  @Test
  void aRejectedRefundKeepsItsInputAndTheCorrectedRefundRestocks() {
    String order = placePaidOrder();
    String page = "order.xhtml?id=" + order;
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("refund:refundAmount", "9,50");
    fields.put("refund:refundReason", "too small");
    fields.put("returned:" + sku, "2");
    assertThat(operator.submit(page, "refund", "do", fields).text())
        .contains("At most €2.00 can be refunded.", "Nothing was changed.")
        .contains("value=\"9,50\"", "value=\"too small\"")
        .containsPattern("name=\"returned:" + sku + "\"[^>]* value=\"2\"");
    fields.put("returned:" + sku, "two");
    assertThat(operator.submit(page, "refund", "do", fields).text())
        .contains("Returned units of " + sku + " must be")
        .doesNotContain("returnLines");

    fields.put("refund:refundAmount", "0,50");
    fields.put("returned:" + sku, "2");
    assertThat(operator.submit(page, "refund", "do", fields).status()).isEqualTo(302);
    assertThat(operator.open(page).text()).contains("€0.50").doesNotContain("returned:" + sku);
    String refund = app.rows().run("SELECT id FROM refund WHERE order_id = ?", order).get(0);
    assertThat(operator.open("refund.xhtml?id=" + refund).text()).contains("2 × " + sku);
  }

  @Test
  void anInvalidAmountIsRejectedWithAnExample() {
    String page = "order.xhtml?id=" + placeOrder("");
    Map<String, String> fields =
        Map.of(
            "payment:provider", "acme-pay",
            "payment:reference", id,
            "payment:amount", "1.290,00",
            "payment:currency", "EUR",
            "payment:reason", "told by telephone");
    assertThat(operator.submit(page, "payment", "do", fields).text())
        .contains("Amount must be an amount such as 12.90. Nothing was changed.")
        .contains("value=\"1.290,00\"");
  }

  @Test
  void thePaymentFormSuggestsKnownProviders() {
    String html = operator.open("order.xhtml?id=" + placeOrder("")).text();
    assertThat(html).contains("list=\"providers\"", "<option value=\"gone-pay\">");
  }

  @Test
  void aPaymentIsAppliedToAnIdThatWasPastedWithBlanks() {
    String order = placeOrder(",\"partialPayments\":true");
    String paymentPage = "payment.xhtml?id=" + reportUnappliedPayment(50, "lost-" + id);
    Map<String, String> fields =
        Map.of("resolution:order", "  " + order + " ", "resolution:reason", " found ");
    assertThat(operator.submit(paymentPage, "resolution", "apply", fields).status()).isEqualTo(302);
    assertThat(operator.open(paymentPage).text()).contains("Reason: found");
    assertThat(operator.read("order.xhtml?id=" + order)).contains("Paid €0.50 Due €1.50");
  }

  @Test
  void anUnderpaymentSuggestsItsOrderAndShowsTheDifference() {
    String order = placeOrder("");
    assertThat(operator.open("payment.xhtml?id=" + reportUnappliedPayment(1, order)).text())
        .contains("name=\"candidate0\" value=\"" + order + "\"")
        .contains("The order counts as paid with €1.99 less than is due.");
  }

  @Test
  void aPaymentIsFoundByItsReferenceInAnyStatus() {
    String order = placePaidOrder();
    String payment = reportUnappliedPayment(7, "nobody");
    assertThat(operator.open("payments.xhtml?providerRef=" + id).text())
        .contains(order, "€2.00", "Applied");
    assertThat(operator.open("payments.xhtml?providerRef=lost-" + id).text())
        .contains(payment, "€0.07", "lost-" + id);
    assertThat(operator.open("orders.xhtml?providerRef=lost-" + id).text())
        .contains("No orders found", "payments.xhtml?providerRef=lost-" + id);
    assertThat(operator.open("orders.xhtml?id=%20" + order + "%20").text())
        .contains("€2.00", "order.xhtml?id=" + order);
    assertThat(operator.open("index.xhtml").text())
        .containsPattern("[0-9]+ unapplied payments?: [^<]*€[0-9,]+\\.[0-9]{2}")
        .contains("payments.xhtml?status=UNAPPLIED");
  }

  @Test
  void anOrderShowsItsReferencePostageAndRefundsMadeAtTheProvider() {
    String order =
        placeOrder(
            ",\"reference\":\"shop-%s\",\"adjustments\":[{\"label\":\"Postage\",\"amountMinor\":490}]"
                .formatted(id));
    Settlement payment = Settlement.of(order).withAmount(690).withReference(id);
    assertThat(app.acme().pay(payment).send().status()).isEqualTo(201);
    String refundEvent =
        payment
            .withAmount(90)
            .asCallback()
            .replace("payment.settled", "payment.refunded")
            .replace("\"orderId\"", "\"refundRef\":\"re-" + id + "\",\"orderId\"");
    assertThat(app.webhooks().deliver("back-" + id, refundEvent).send().status()).isEqualTo(200);
    assertThat(operator.read("order.xhtml?id=" + order))
        .contains("Order shop-" + id, "€0.90 refunded", "Up to €6.00 can be refunded.")
        .contains(
            "2 × €1.00 €2.00 Subtotal €2.00 Postage €4.90 Total €6.90 Paid €6.90 Refunded -€0.90 Net €6.00")
        .doesNotContain("minor units");
  }

  @Test
  void responseAndPageNameTheUnreadableFieldOfAWebhook() {
    String order = placeOrder("");

    Answer response =
        app.webhooks()
            .deliver(id, Settlement.of(order).asCallback().replace("\"EUR\"", "978"))
            .send();

    assertThat(response.json().getString("detail")).contains("currency");
    String payment =
        app.rows().run("SELECT id FROM payment WHERE claimed_order_id = ?", order).get(0);
    assertThat(operator.read("payment.xhtml?id=" + payment))
        .containsPattern("Unreadable: .{0,40}currency");
  }

  @Test
  void aRefundOfZeroOnlyRestocks() {
    String order = placePaidOrder();
    String refunds = Api.ORDERS + "/" + order + "/refunds";

    operator.submit(
        "order.xhtml?id=" + order,
        "refund",
        "do",
        Map.of(
            "refund:refundAmount", "0", "refund:refundReason", "parcel", "returned:" + sku, "2"));

    assertThat(app.acme().get(refunds).send().text())
        .contains("\"status\":\"DONE\",\"amountMinor\":0", "\"quantity\":2");
    assertThat(app.acme().post(refunds, "{\"amountMinor\":0}").send().summary())
        .isEqualTo("422 validation-failed");
  }
}
