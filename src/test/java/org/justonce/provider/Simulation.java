package org.justonce.provider;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.justonce.order.TestedOrders;
import org.justonce.order.value.Decision;
import org.justonce.platform.ProblemException;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeLedger;

/** The interleaved histories of some orders, chosen by a seed. Stripe's ledger is the oracle. */
final class Simulation {

  /** In one simulation. */
  static final int HISTORIES = 10;

  private static final int STEPS = 12 * HISTORIES;
  private static final List<Integer> WAITS_SECONDS =
      List.of(7, 7, 37, 37, 67, 67, 127, 127, 607, 1931, 90_007);

  /** Ends a node at a call to the provider. */
  private static final class Crash extends AssertionError {
    private static final long serialVersionUID = 1L;
  }

  private final StripeShop shop;
  private final StripeLedger stripe;
  private final Random random;
  private final double webhookLoss;
  private final List<String> orders = new ArrayList<>();
  private final List<String> links = new ArrayList<>();
  private final List<JsonObject> webhooks = new ArrayList<>();
  private final List<Runnable> refundRequests = new ArrayList<>();
  private List<String> dumpedLinks;

  Simulation(StripeShop shop, long seed) {
    shop.reset();
    this.shop = shop;
    this.stripe = shop.stripe;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.webhookLoss = random.nextInt(3) / 2.0;
  }

  void run() {
    shop.api.behave(this::fault);
    for (int step = 0; step < STEPS; step++) {
      try {
        if (step % 8 == 0 && orders.size() < HISTORIES) {
          orders.add(shop.place());
          checkOut(orders.get(orders.size() - 1));
        } else {
          act();
        }
      } catch (Crash e) {
        // its claims and its lease stay until they run out
      }
      carryWebhooks();
    }
    shop.api.behave(call -> Fault.NONE);
    shop.pass(6, Duration.ofSeconds(187));
    webhooks.forEach(shop::deliver);
    new StripeAudit(shop).check(links);
  }

  private Fault fault(String call) {
    if (random.nextInt(60) == 0) {
      throw new Crash();
    }
    if (random.nextInt(call.equals("POST /v1/refunds") ? 2 : 8) > 0) {
      return Fault.NONE;
    }
    return any(Stream.of(Fault.values()).filter(one -> one != Fault.FORBIDDEN).toList())
        .orElseThrow();
  }

  private void act() {
    switch (random.nextInt(24)) {
      case 0 -> any(orders).ifPresent(this::checkOut);
      case 1 -> any(links).ifPresent(this::pay);
      case 2 ->
          any(orders).ifPresent(order -> shop.books.orders.cancel(TestedOrders.TENANT, order));
      case 3 ->
          any("payment_intent", "processing")
              .ifPresent(intent -> stripe.endDebit(intent, random.nextInt(3) > 0));
      case 4, 5, 6, 7, 8 -> any(orders).ifPresent(this::requestRefund);
      case 9, 10 -> any(refundRequests).ifPresent(Runnable::run);
      case 11 ->
          any("payment_intent", "succeeded")
              .filter(intent -> stripe.refundable(intent) >= 200)
              .ifPresent(
                  intent ->
                      stripe.refund(
                          intent, 200, random.nextBoolean() ? "pending" : "succeeded", Map.of()));
      case 12 ->
          any("refund", "pending")
              .ifPresent(refund -> stripe.endRefund(refund, random.nextBoolean()));
      case 13 -> bankActs();
      case 14 -> dumpOrRestore();
      case 15 -> operatorRefundsAnUnappliedPayment();
      default -> shop.pass(1, Duration.ofSeconds(any(WAITS_SECONDS).orElseThrow()));
    }
  }

  private void checkOut(String order) {
    try {
      Optional<String> link = shop.open(order);
      link.ifPresent(links::add);
      link.filter(any -> random.nextInt(5) > 0).ifPresent(this::pay);
    } catch (ProblemException e) {
      assertThat(e.problem().type().retryable()).as(e.problem().detail()).isTrue();
    }
  }

  private void pay(String session) {
    if (!stripe.isOpen(session)) {
      return;
    }
    if (random.nextInt(5) == 0) {
      stripe.debit(session);
    } else {
      stripe.pay(session);
    }
  }

  /** Each request has an amount of its own, by which the ledger shows a double. */
  private void requestRefund(String order) {
    int amount = 201 + refundRequests.size();
    Runnable request = () -> shop.refund(order, amount, "R-" + amount, null);
    refundRequests.add(request);
    request.run();
  }

  private void bankActs() {
    switch (random.nextInt(5)) {
      case 0 -> any("refund", "succeeded").ifPresent(refund -> stripe.endRefund(refund, false));
      case 1 ->
          any("dispute", "lost").ifPresent(dispute -> stripe.decide(dispute, StripeShop.TOTAL));
      case 2 ->
          any("dispute", "needs_response")
              .ifPresent(
                  dispute -> stripe.decide(dispute, StripeShop.TOTAL * random.nextInt(3) / 2));
      default ->
          any("payment_intent", "succeeded")
              .filter(intent -> stripe.disputed(intent) == 0)
              .ifPresent(stripe::dispute);
    }
  }

  private void operatorRefundsAnUnappliedPayment() {
    any(shop.books.strings(
            "SELECT id FROM payment WHERE status = 'UNAPPLIED' ORDER BY provider_ref"))
        .ifPresent(
            payment -> shop.books.unapplied.refund(payment, new Decision("operator", "no order")));
  }

  /** After a restore the shop repeats its refund requests, and nobody knows the newer links. */
  private void dumpOrRestore() {
    if (dumpedLinks == null) {
      shop.dump();
      dumpedLinks = List.copyOf(links);
    } else if (random.nextInt(3) == 0) {
      shop.restore();
      links.clear();
      links.addAll(dumpedLinks);
      dumpedLinks = null;
      refundRequests.forEach(Runnable::run);
    }
  }

  /** Drops, delays, repeats and reorders them. */
  private void carryWebhooks() {
    stripe.takeWebhooks().stream()
        .filter(event -> random.nextDouble() >= webhookLoss)
        .forEach(webhooks::add);
    while (!webhooks.isEmpty() && random.nextBoolean()) {
      int chosen = random.nextInt(webhooks.size());
      shop.deliver(random.nextInt(5) == 0 ? webhooks.get(chosen) : webhooks.remove(chosen));
    }
  }

  private Optional<String> any(String kind, String status) {
    return any(stripe.all(kind, "status", status)).map(one -> one.getString("id"));
  }

  private <T> Optional<T> any(List<T> items) {
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(items.get(random.nextInt(items.size())));
  }
}
