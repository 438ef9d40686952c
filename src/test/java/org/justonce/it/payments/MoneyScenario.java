package org.justonce.it.payments;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/**
 * Random actions on the money of a few orders: clients pay in parts, request refunds, report
 * refunds and disputes, open payment pages, cancel orders, and repeat their requests.
 *
 * <p>Orders with an even index are refunded through the API, and the others at the provider.
 */
final class MoneyScenario extends RandomScenario {

  private static final String PROVIDER = "test-pay";
  private static final int ORDER_COUNT = 10;
  private static final long TOTAL_MINOR = 2 * Api.PRICE;
  private static final List<String> REVERSAL_TYPES =
      List.of(
          "payment.refunded", "payment.disputed", "payment.dispute-won", "payment.dispute-lost");

  private final List<String> orders = new ArrayList<>();
  private final List<Settlement> payments = new CopyOnWriteArrayList<>();
  private final Map<String, Long> acknowledgedAmountsByRef = new ConcurrentHashMap<>();

  /** Places the orders, most of which allow partial payments. */
  MoneyScenario(List<Site> nodes) {
    // A payment request gets 502 if it races with a partial payment or a "payment.failed" webhook.
    super(nodes, Set.of(200, 201, 202, 404, 409, 422, 502));
    String body = Api.orderBody(TestArchive.sku(48), 2).strip();
    String partialBody = body.substring(0, body.length() - 1) + ",\"partialPayments\":true}";
    for (int i = 0; i < ORDER_COUNT; i++) {
      orders.add(
          nodes.get(0).acme().post(Api.ORDERS, i % 3 == 0 ? body : partialBody).send().orderId());
    }
  }

  @Override
  void act(Random random, String actionId) {
    int choice = random.nextInt(100);
    if (choice < 45) {
      pay(random, actionId);
    } else if (choice < 70) {
      requestRefundTwice(random, actionId);
    } else if (choice < 85) {
      reportRefundOrDispute(random, actionId);
    } else if (choice < 93) {
      openPaymentPage(random, actionId);
    } else if (choice < 96) {
      cancel(random, actionId, pick(random, orders));
    } else {
      String lastField = ",\"acceptDifference\":" + random.nextBoolean() + "}";
      resolveUnapplied(random, actionId, Api.applyTo(pick(random, orders)).replace("}", lastField));
    }
  }

  /** Reports a new payment, or an earlier payment again. */
  private void pay(Random random, String actionId) {
    long amount = random.nextInt(4) == 0 ? TOTAL_MINOR : 1 + random.nextInt((int) TOTAL_MINOR / 2);
    Settlement payment =
        payments.isEmpty() || random.nextInt(4) > 0
            ? new Settlement(PROVIDER, "ref-" + actionId, pick(random, orders), amount, "EUR")
            : pick(random, payments);
    payments.add(payment);
    Channel channel = anyChannel(random);
    Optional<Answer> response = reportPayment(random, channel, actionId, payment);
    if (channel != Channel.API || response.orElseThrow().status() < 300) {
      acknowledgedAmountsByRef.put(payment.providerRef(), payment.amountMinor());
    }
  }

  private void requestRefundTwice(Random random, String actionId) {
    String order = orders.get(2 * random.nextInt(ORDER_COUNT / 2));
    String body =
        "{\"amountMinor\":%d,\"reference\":\"%s\"}"
            .formatted(
                1 + random.nextInt((int) Api.PRICE), actionId.substring(actionId.length() - 5));
    for (int i = 0; i < 2; i++) {
      String key = actionId + "-" + i;
      send(random, node -> node.acme().post(Api.ORDERS + "/" + order + "/refunds", body).key(key));
    }
  }

  private void reportRefundOrDispute(Random random, String actionId) {
    List<Settlement> candidates =
        payments.stream().filter(payment -> orders.indexOf(payment.orderId()) % 2 == 1).toList();
    if (candidates.isEmpty()) {
      return;
    }
    Settlement payment = pick(random, candidates);
    String type = pick(random, REVERSAL_TYPES);
    String field = type.equals("payment.refunded") ? "refundRef" : "disputeRef";
    String event =
        payment
            .withAmount(1 + random.nextInt((int) payment.amountMinor()))
            .asCallback()
            .replace("payment.settled", type)
            .replace(
                "\"orderId\"",
                "\"%s\":\"b-%s\",\"orderId\"".formatted(field, payment.providerRef()));
    sendWebhook(random, PROVIDER, actionId, event);
  }

  /** Opens the provider's hosted checkout page, and reports half of these payments as failed. */
  private void openPaymentPage(Random random, String actionId) {
    String order = pick(random, orders);
    Answer page = send(random, node -> node.acme().requestPayment(order, PROVIDER).key(actionId));
    if (page.status() == 202 && random.nextBoolean()) {
      String event =
          "{\"type\":\"payment.failed\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
              .formatted(order, page.json().getString("providerPaymentId"));
      sendWebhook(random, PROVIDER, actionId, event);
    }
  }

  /** The sum of the payments that the API accepted, or that were sent by webhook or queue. */
  long acknowledgedMinor() {
    return acknowledgedAmountsByRef.values().stream().mapToLong(Long::longValue).sum();
  }

  List<String> orders() {
    return orders;
  }
}
