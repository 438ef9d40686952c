package org.justonce.demo;

import static org.justonce.client.JustonceClient.newKey;
import static org.justonce.demo.Disposition.API;
import static org.justonce.demo.Disposition.DOMAIN;
import static org.justonce.demo.Disposition.EFFECT;
import static org.justonce.demo.Disposition.MESSAGE;
import static org.justonce.demo.Product.ESPRESSO;
import static org.justonce.demo.Product.GRINDER;
import static org.justonce.demo.Product.KETTLE;
import static org.justonce.demo.Product.YIRGACHEFFE;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The demo's script: a coffee roaster's orders, payments and refunds, sent with duplicates. Each
 * step reports the server's responses, and adds its intended effect to the {@link ExpectedTotals}.
 * A request takes EFFECT, or is stopped as a duplicate by its idempotency key (API), its message id
 * (MESSAGE) or its business reference (DOMAIN).
 */
record Scenario(
    Api api, Broker broker, CardProvider cardProvider, ExpectedTotals totals, Report report) {

  private static final long POSTAGE_MINOR = 490;
  static final String POSTAGE = "{\"label\":\"Postage\",\"amountMinor\":" + POSTAGE_MINOR + "}";

  void run() {
    int firstNumber = 10_390 + 10 * restock();
    totals.recordInitialStock();
    report.printHeader();
    retriedOrderAndRepeatedWebhook("W-" + (firstNumber + 1));
    doubleClickAndPaymentReportedTwice("W-" + (firstNumber + 2));
    wholesaleOrderByJms("PO-" + (firstNumber + 3));
    underpaidInvoice("INV-" + (firstNumber + 4));
  }

  /** Restocks the products, and returns how often the demo has now run on this server. */
  private int restock() {
    for (Product product : Product.values()) {
      api.putProduct(product.sku, product.title, product.priceMinor);
    }
    int run = 1;
    while (addStock(ESPRESSO, run) != EFFECT) {
      run++;
    }
    for (Product product : List.of(YIRGACHEFFE, GRINDER, KETTLE)) {
      addStock(product, run);
    }
    return run;
  }

  private Disposition addStock(Product product, int run) {
    return api.addStock(product.sku, 24, "DN-" + (2200 + run)).disposition();
  }

  private void retriedOrderAndRepeatedWebhook(String reference) {
    String key = newKey();
    String body = webOrder(reference, "ann@example.org", YIRGACHEFFE.line(2), GRINDER.line(1));
    List<Response> responses =
        Stream.generate(() -> api.post("orders", key, body)).limit(3).toList();
    report.printStep(
        reference, "order, retried twice with its key", dispositions(responses), EFFECT, API, API);
    totals.expectOrder(reference);

    String paymentId = api.startCardPayment(responses.get(0).id());
    report.printStep(
        reference,
        "card payment, webhook delivered twice",
        cardProvider.pay(paymentId, /* deliversTwice= */ true),
        EFFECT,
        MESSAGE);
    totals.expectCardPayment(
        paymentId, 2 * YIRGACHEFFE.priceMinor + GRINDER.priceMinor + POSTAGE_MINOR);
    totals.expectSold(3);
  }

  private void doubleClickAndPaymentReportedTwice(String reference) {
    String key = newKey();
    String body = webOrder(reference, "ben@example.org", ESPRESSO.line(1), KETTLE.line(1));
    CompletableFuture<Response> secondClick =
        CompletableFuture.supplyAsync(() -> api.post("orders", key, body));
    List<Response> responses =
        List.of(api.post("orders", key, body), secondClick.join(), api.post("orders", body));
    report.printStep(
        reference,
        "order, double click, then a new key",
        dispositions(responses),
        EFFECT,
        API,
        DOMAIN);
    totals.expectOrder(reference);

    String orderId = responses.get(0).id();
    long totalMinor = ESPRESSO.priceMinor + KETTLE.priceMinor + POSTAGE_MINOR;
    String paymentId = api.startCardPayment(orderId);
    Disposition byWebhook = cardProvider.pay(paymentId, /* deliversTwice= */ false).get(0);
    Response byShop = api.reportCardPayment(orderId, paymentId, totalMinor);
    report.printStep(
        reference,
        "card payment, by webhook and by the shop",
        List.of(byWebhook, byShop.disposition()),
        EFFECT,
        DOMAIN);
    totals.expectCardPayment(paymentId, totalMinor);
    totals.expectSold(2);

    returnTheKettle(reference, orderId);
  }

  private void returnTheKettle(String reference, String orderId) {
    String key = newKey();
    String path = "orders/" + orderId + "/refunds";
    String body =
        """
        {"amountMinor":%s,"reason":"ordered by mistake","reference":"R-%s","returnLines":[%s]}"""
            .formatted(KETTLE.priceMinor, reference, KETTLE.line(1));
    List<Response> responses =
        List.of(api.post(path, key, body), api.post(path, key, body), api.post(path, body));
    report.printStep(
        reference, "refund, retried, then a new key", dispositions(responses), EFFECT, API, DOMAIN);
    totals.expectRefund(KETTLE.priceMinor);
    totals.expectSold(-1);
    api.awaitRefunds(orderId);
  }

  private void wholesaleOrderByJms(String reference) {
    String id = newKey();
    String body =
        """
        {"tenant":"%s","reference":"%s","currency":"EUR","lines":[%s],
         "metadata":{"email":"purchasing@example.com","company":"Example Cafés"}}"""
            .formatted(Api.TENANT, reference, ESPRESSO.line(12));
    Response firstReply = broker.placeOrder(id, body);
    Response secondReply = broker.placeOrder(id, body);
    // A duplicate message id gets the first reply (201) again; a duplicate reference gets 200.
    Disposition resendResult = secondReply.equals(firstReply) ? MESSAGE : secondReply.disposition();
    report.printStep(
        reference,
        "order by JMS, resent",
        List.of(firstReply.disposition(), resendResult),
        EFFECT,
        MESSAGE);
    totals.expectOrder(reference);

    long totalMinor = 12 * ESPRESSO.priceMinor;
    report.printStep(
        reference,
        "bank transfer by JMS, resent, then a new id",
        reportTransfer(firstReply.id(), reference, totalMinor, "pay-" + id, "pay-" + id, newKey()),
        EFFECT,
        MESSAGE,
        DOMAIN);
    totals.expectTransfer(totalMinor);
    totals.expectSold(12);
  }

  /** An underpayment that is sent twice is stored once, as "unapplied": it pays no order. */
  private void underpaidInvoice(String reference) {
    Response invoice =
        api.post(
            "orders",
            """
            {"currency":"EUR","reference":"%s","metadata":{"email":"ben@example.org"},
             "lines":[{"name":"Barista training, half day","quantity":2,"unitPriceMinor":14000}]}"""
                .formatted(reference));
    report.printStep(reference, "invoice of 280.00", List.of(invoice.disposition()), EFFECT);
    totals.expectOrder(reference);

    String id = newKey();
    long paidMinor = 26_500;
    report.printStep(
        reference,
        "transfer by JMS, 15.00 short, resent",
        reportTransfer(invoice.id(), reference, paidMinor, id, id),
        EFFECT,
        MESSAGE);
    totals.expectUnapplied(paidMinor);
  }

  private static String webOrder(String reference, String email, String... lines) {
    return """
        {"currency":"EUR","reference":"%s","metadata":{"email":"%s"},"lines":[%s],
         "adjustments":[%s]}"""
        .formatted(reference, email, String.join(",", lines), POSTAGE);
  }

  /** Reports the transfer under each message id, and reads the results from the order's history. */
  private List<Disposition> reportTransfer(
      String orderId, String reference, long amountMinor, String... messageIds) {
    String body =
        """
        {"type":"payment.settled","data":{"provider":"bank","orderId":"%s",\
        "providerRef":"SEPA-%s","amountMinor":%s,"currency":"EUR"}}"""
            .formatted(orderId, reference, amountMinor);
    for (int i = 0; i < messageIds.length; i++) {
      int sent = i + 1;
      broker.reportPayment(messageIds[i], body);
      Wait.until("a payment result of " + reference, () -> jmsHistory(orderId).size() >= sent);
    }
    return jmsHistory(orderId).stream().map(Scenario::disposition).toList();
  }

  private List<JsonObject> jmsHistory(String orderId) {
    return api.list("admin/orders/" + orderId + "/history").stream()
        .filter(entry -> entry.getString("door", "").equals("QUEUE"))
        .toList();
  }

  /** Storing an unapplied payment counts as an effect, although no order was paid. */
  private static Disposition disposition(JsonObject historyEntry) {
    if (historyEntry.getString("reason", "").equals("amount-mismatch")
        && historyEntry.getString("outcome").equals("UNAPPLIED")) {
      return EFFECT;
    }
    return switch (historyEntry.getString("stoppedBy", "")) {
      case "message" -> MESSAGE;
      case "domain" -> DOMAIN;
      default -> EFFECT;
    };
  }

  private static List<Disposition> dispositions(List<Response> responses) {
    return responses.stream().map(Response::disposition).toList();
  }
}
