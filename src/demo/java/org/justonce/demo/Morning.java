package org.justonce.demo;

import static org.justonce.demo.Fate.API;
import static org.justonce.demo.Fate.DOMAIN;
import static org.justonce.demo.Fate.EFFECT;
import static org.justonce.demo.Fate.MESSAGE;
import static org.justonce.demo.Product.ESPRESSO;
import static org.justonce.demo.Product.GRINDER;
import static org.justonce.demo.Product.KETTLE;
import static org.justonce.demo.Product.YIRGACHEFFE;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A coffee roaster's morning, in which everybody repeats themselves. Each step reports what the
 * server said, and tells the {@link Books} what it meant to happen.
 */
final class Morning {

  private static final long POSTAGE_MINOR = 490;

  private final Api api;
  private final Broker broker;
  private final CardProvider cards;
  private final Books books;
  private final Report report;
  private final List<String> paidByCard = new ArrayList<>();

  Morning(Api api, Broker broker, CardProvider cards, Books books, Report report) {
    this.api = api;
    this.broker = broker;
    this.cards = cards;
    this.books = books;
    this.report = report;
  }

  void play() {
    int number = 10_390 + 10 * takeDelivery();
    books.countStock();
    report.open();
    retriedOrderAndRepeatedWebhook("W-" + (number + 1));
    doubleClickAndTwoChannels("W-" + (number + 2));
    wholesaleOrderByJms("PO-" + (number + 3));
    shortPayment("INV-" + (number + 4));
    // else the server would go on asking a provider that has ended with the demo
    paidByCard.forEach(this::awaitReconciliation);
  }

  /** Returns the number of this morning, from 1: that of the first delivery note that is new. */
  private int takeDelivery() {
    for (Product product : Product.values()) {
      api.asOperator(
          "PUT",
          product.path(),
          """
          {"name":"%s","currency":"EUR","priceMinor":%s}"""
              .formatted(product.title, product.priceMinor));
    }
    int morning = 1;
    while (deliver(ESPRESSO, morning) != EFFECT) {
      morning++;
    }
    for (Product product : List.of(YIRGACHEFFE, GRINDER, KETTLE)) {
      deliver(product, morning);
    }
    return morning;
  }

  private Fate deliver(Product product, int morning) {
    String body = "{\"quantity\":24,\"reference\":\"DN-%s\"}".formatted(2200 + morning);
    return api.asOperator("POST", product.path() + "/stock-movements", body).fate();
  }

  private void retriedOrderAndRepeatedWebhook(String reference) {
    String key = newId();
    String body = webOrder(reference, "ann@example.org", YIRGACHEFFE.line(2), GRINDER.line(1));
    List<Response> placed = Stream.generate(() -> api.post("orders", key, body)).limit(3).toList();
    report.step(reference, "order, retried twice with its key", fates(placed), EFFECT, API, API);
    books.expectOrder(reference);

    String payment = openCardPayment(placed.get(0).id());
    report.step(
        reference,
        "card payment, webhook delivered twice",
        List.of(cards.payAndDeliverWebhook(payment), cards.payAndDeliverWebhook(payment)),
        EFFECT,
        MESSAGE);
    books.expectCardPayment(
        payment, 2 * YIRGACHEFFE.priceMinor + GRINDER.priceMinor + POSTAGE_MINOR);
    books.expectSold(3);
  }

  private void doubleClickAndTwoChannels(String reference) {
    String key = newId();
    String body = webOrder(reference, "ben@example.org", ESPRESSO.line(1), KETTLE.line(1));
    CompletableFuture<Response> secondClick =
        CompletableFuture.supplyAsync(() -> api.post("orders", key, body));
    List<Response> placed =
        List.of(api.post("orders", key, body), secondClick.join(), api.post("orders", body));
    report.step(
        reference, "order, double click, then a new key", fates(placed), EFFECT, API, DOMAIN);
    books.expectOrder(reference);

    String order = placed.get(0).id();
    long totalMinor = ESPRESSO.priceMinor + KETTLE.priceMinor + POSTAGE_MINOR;
    String payment = openCardPayment(order);
    Fate byWebhook = cards.payAndDeliverWebhook(payment);
    Response byShop =
        api.post(
            "orders/" + order + "/payments",
            """
            {"provider":"%s","providerRef":"%s","amountMinor":%s,"currency":"EUR"}"""
                .formatted(CardProvider.NAME, payment, totalMinor));
    report.step(
        reference,
        "card payment, by webhook and by the shop",
        List.of(byWebhook, byShop.fate()),
        EFFECT,
        DOMAIN);
    books.expectCardPayment(payment, totalMinor);
    books.expectSold(2);

    returnTheKettle(reference, order);
  }

  private void returnTheKettle(String reference, String order) {
    String key = newId();
    String path = "orders/" + order + "/refunds";
    String body =
        """
        {"amountMinor":%s,"reason":"ordered by mistake","reference":"R-%s","returnLines":[%s]}"""
            .formatted(KETTLE.priceMinor, reference, KETTLE.line(1));
    List<Response> asked =
        List.of(api.post(path, key, body), api.post(path, key, body), api.post(path, body));
    report.step(reference, "refund, retried, then a new key", fates(asked), EFFECT, API, DOMAIN);
    books.expectRefund(KETTLE.priceMinor);
    books.expectSold(-1);
    Wait.until(
        "the end of the refund",
        () ->
            api.list("admin/" + path).stream()
                .noneMatch(refund -> refund.getString("status").equals("PENDING")));
  }

  private void wholesaleOrderByJms(String reference) {
    String id = newId();
    String body =
        """
        {"tenant":"%s","reference":"%s","currency":"EUR","lines":[%s],
         "metadata":{"email":"purchasing@example.com","company":"Example Cafés"}}"""
            .formatted(Books.TENANT, reference, ESPRESSO.line(12));
    Response first = broker.order(id, body);
    Response resent = broker.order(id, body);
    // only the inbox repeats a 201; the domain would reply with 200
    Fate ofResent = resent.equals(first) ? MESSAGE : resent.fate();
    report.step(
        reference, "order by JMS, resent", List.of(first.fate(), ofResent), EFFECT, MESSAGE);
    books.expectOrder(reference);

    long totalMinor = 12 * ESPRESSO.priceMinor;
    report.step(
        reference,
        "bank transfer by JMS, resent, then a new id",
        transfer(first.id(), reference, totalMinor, "pay-" + id, "pay-" + id, newId()),
        EFFECT,
        MESSAGE,
        DOMAIN);
    books.expectTransfer(totalMinor);
    books.expectSold(12);
  }

  /** The payment fits no order, so it waits for an operator: once. */
  private void shortPayment(String reference) {
    Response invoice =
        api.post(
            "orders",
            """
            {"currency":"EUR","reference":"%s","metadata":{"email":"ben@example.org"},
             "lines":[{"name":"Barista training, half day","quantity":2,"unitPriceMinor":14000}]}"""
                .formatted(reference));
    report.step(reference, "invoice of 280.00", List.of(invoice.fate()), EFFECT);
    books.expectOrder(reference);

    String id = newId();
    long shortMinor = 26_500;
    report.step(
        reference,
        "transfer by JMS, 15.00 short, resent",
        transfer(invoice.id(), reference, shortMinor, id, id),
        EFFECT,
        MESSAGE);
    books.expectUnapplied(shortMinor);
  }

  private static String webOrder(String reference, String email, String... lines) {
    return """
        {"currency":"EUR","reference":"%s","metadata":{"email":"%s"},"lines":[%s],
         "adjustments":[{"label":"Postage","amountMinor":%s}]}"""
        .formatted(reference, email, String.join(",", lines), POSTAGE_MINOR);
  }

  /** Returns the provider's id of the payment. */
  private String openCardPayment(String order) {
    paidByCard.add(order);
    return api.post(
            "orders/" + order + "/payment-requests", "{\"provider\":\"" + CardProvider.NAME + "\"}")
        .json()
        .getString("providerPaymentId");
  }

  /** Reports one transfer under each message id. There is no reply: the order's history tells. */
  private List<Fate> transfer(
      String order, String reference, long amountMinor, String... messageIds) {
    String body =
        """
        {"type":"payment.settled","data":{"provider":"bank","orderId":"%s",\
        "providerRef":"SEPA-%s","amountMinor":%s,"currency":"EUR"}}"""
            .formatted(order, reference, amountMinor);
    for (int i = 0; i < messageIds.length; i++) {
      int sent = i + 1;
      broker.reportPayment(messageIds[i], body);
      Wait.until("a payment result of " + reference, () -> queuedPayments(order).size() >= sent);
    }
    return queuedPayments(order).stream().map(Morning::fate).toList();
  }

  private List<JsonObject> queuedPayments(String order) {
    return api.list("admin/orders/" + order + "/history").stream()
        .filter(entry -> entry.getString("door", "").equals("QUEUE"))
        .toList();
  }

  /** A payment that is kept for an operator has had its effect, although it paid no order. */
  private static Fate fate(JsonObject historyEntry) {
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

  private void awaitReconciliation(String order) {
    Wait.until(
        "the server to look a payment up at its provider",
        () ->
            api.list("admin/orders/" + order + "/payment-requests").stream()
                .noneMatch(attempt -> attempt.isNull("endedAt")));
  }

  private static List<Fate> fates(List<Response> responses) {
    return responses.stream().map(Response::fate).toList();
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
