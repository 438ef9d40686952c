package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/**
 * Random actions on a few scarce products: clients place, pay, cancel and expire orders, move
 * stock, and repeat their requests.
 */
final class StockScenario extends RandomScenario {

  private static final Set<String> PAYMENT_API_RESPONSES =
      Set.of(
          "201",
          "200",
          "409 order-state-conflict",
          "409 payment-reference-used",
          "422 amount-mismatch");

  private final List<String> skus;
  private final List<PlacedOrder> orders = new CopyOnWriteArrayList<>();
  private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
  private final Map<String, Long> movedUnits = new ConcurrentHashMap<>();

  private record PlacedOrder(String id, long totalMinor) {}

  private record Delivery(Channel channel, String id, Settlement payment) {}

  StockScenario(List<Site> nodes, List<String> skus) {
    super(nodes, Set.of(200, 201, 404, 409, 422));
    this.skus = skus;
  }

  @Override
  void act(Random random, String actionId) {
    int choice = orders.isEmpty() ? 0 : random.nextInt(100);
    if (choice < 25) {
      place(random, actionId);
    } else if (choice < 50) {
      pay(random, actionId, 0);
    } else if (choice < 65) {
      repeatPayment(random, actionId);
    } else if (choice < 75) {
      pay(random, actionId, 1 + random.nextInt(50));
    } else if (choice < 83) {
      cancel(random, actionId, pick(random, orders).id());
    } else if (choice < 88) {
      resolveUnapplied(random, actionId, Api.applyTo(pick(random, orders).id()));
    } else if (choice < 93) {
      sendOneMovementUnderTwoKeys(random, actionId);
    } else {
      String expire = "UPDATE customer_order SET expires_at = created_at WHERE id = ?";
      nodes.get(0).rows().run(expire, pick(random, orders).id());
    }
  }

  private void place(Random random, String key) {
    List<String> shuffledSkus = new ArrayList<>(skus);
    Collections.shuffle(shuffledSkus, random);
    String lines =
        shuffledSkus.subList(0, 1 + random.nextInt(skus.size())).stream()
            .map(sku -> "{\"sku\":\"%s\",\"quantity\":%d}".formatted(sku, 1 + random.nextInt(3)))
            .collect(Collectors.joining(","));
    String body = "{\"currency\":\"EUR\",\"lines\":[" + lines + "]}";
    Function<Site, Call> request = node -> node.acme().post(Api.ORDERS, body).key(key);
    Answer first = send(random, request);
    if (first.status() == 201) {
      orders.add(new PlacedOrder(first.orderId(), first.json().getInt("totalMinor")));
    }
    if (random.nextInt(3) == 0) {
      assertThat(send(random, request).text()).as("the retry of " + key).isEqualTo(first.text());
    }
  }

  private void pay(Random random, String actionId, long excessMinor) {
    PlacedOrder order = pick(random, orders);
    long amount = order.totalMinor() + excessMinor;
    Settlement payment =
        new Settlement(Settlement.PROVIDER, "ref-" + actionId, order.id(), amount, "EUR");
    deliver(random, actionId, payment);
  }

  /** Repeats a delivery, or resends its payment under a new id, possibly with changed fields. */
  private void repeatPayment(Random random, String actionId) {
    if (deliveries.isEmpty()) {
      return;
    }
    Delivery earlier = pick(random, deliveries);
    Settlement payment = earlier.payment();
    switch (random.nextInt(4)) {
      case 0 -> deliver(random, earlier);
      case 1 -> deliver(random, actionId, payment);
      case 2 -> deliver(random, actionId, payment.withOrder(pick(random, orders).id()));
      default -> deliver(random, actionId, payment.withAmount(payment.amountMinor() + 1));
    }
  }

  private void deliver(Random random, String deliveryId, Settlement payment) {
    deliver(random, new Delivery(anyChannel(random), deliveryId, payment));
  }

  private void deliver(Random random, Delivery delivery) {
    deliveries.add(delivery);
    Set<String> expected =
        delivery.channel() == Channel.API ? PAYMENT_API_RESPONSES : Set.of("200");
    reportPayment(random, delivery.channel(), delivery.id(), delivery.payment())
        .ifPresent(
            response ->
                assertThat(response.summary())
                    .as("%s for %s", response.text(), delivery)
                    .isIn(expected));
  }

  private void sendOneMovementUnderTwoKeys(Random random, String reference) {
    String sku = pick(random, skus);
    long quantity = random.nextBoolean() ? 3 : -2;
    for (int i = 0; i < 2; i++) {
      String key = reference + "-" + i;
      Answer response =
          send(random, node -> node.as(Api.OPERATOR).moveStock(sku, quantity, reference).key(key));
      if (response.status() == 201) {
        movedUnits.merge(sku, quantity, Long::sum);
      }
    }
  }

  /** The net quantity of the product's accepted stock movements. */
  long movedUnits(String sku) {
    return movedUnits.getOrDefault(sku, 0L);
  }

  /** The references of the payments that must be stored even if no order could accept them. */
  List<String> acknowledgedReferences() {
    return deliveries.stream()
        .filter(delivery -> delivery.channel() != Channel.API)
        .map(delivery -> delivery.payment().providerRef())
        .toList();
  }
}
