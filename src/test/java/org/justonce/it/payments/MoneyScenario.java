package org.justonce.it.payments;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.LedgerScenario;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/**
 * Actors who pay a few orders in parts, ask for refunds, tell of refunds and disputes, open
 * payments and give up, at random and at once, on all nodes and through all doors, and who repeat
 * themselves.
 */
final class MoneyScenario {

  static final String PROVIDER = "test-pay";

  private static final int ACTORS = 6;
  private static final int ORDERS = 10;
  private static final long TOTAL = 2 * Api.PRICE;

  /** 502 when a part is paid, or the attempt ends, while a payment is opened. */
  private static final List<Integer> EXPECTED = List.of(200, 201, 202, 404, 409, 422, 502);

  private final long seed;
  private final int actionsOfEach;
  private final List<Site> nodes;
  private final List<PaymentQueue> queues;
  private final String id = UUID.randomUUID().toString();
  private final List<String> orders = new ArrayList<>();
  private final List<Settlement> paid = new CopyOnWriteArrayList<>();
  private final ConcurrentLinkedQueue<String> wrong = new ConcurrentLinkedQueue<>();

  /** What arrived by its reference: told where it is kept, or taken by the API. */
  private final Map<String, Long> arrived = new ConcurrentHashMap<>();

  MoneyScenario(long seed, int actionsOfEach, List<Site> nodes, List<PaymentQueue> queues) {
    this.seed = seed;
    this.actionsOfEach = actionsOfEach;
    this.nodes = nodes;
    this.queues = queues;
  }

  /** Lets all act until each has done its share; returns what was wrong in the answers. */
  List<String> run() throws InterruptedException, ExecutionException {
    for (int i = 0; i < ORDERS; i++) {
      String body = Api.orderBody(TestArchive.sku(48), 2).strip();
      String inParts = body.substring(0, body.length() - 1) + ",\"partialPayments\":true}";
      orders.add(
          nodes.get(0).acme().post(Api.ORDERS, i % 3 == 0 ? body : inParts).send().orderId());
    }
    ExecutorService threads = Executors.newFixedThreadPool(ACTORS);
    try {
      List<Future<?>> actors = new ArrayList<>();
      for (int actor = 0; actor < ACTORS; actor++) {
        Random random = new Random(seed * 31 + actor);
        String name = id + "-" + actor;
        actors.add(threads.submit(() -> act(random, name)));
      }
      for (Future<?> actor : actors) {
        actor.get();
      }
    } finally {
      threads.shutdownNow();
    }
    return List.copyOf(wrong);
  }

  private void act(Random random, String actor) {
    for (int i = 0; i < actionsOfEach; i++) {
      String name = actor + "-" + i;
      int choice = random.nextInt(100);
      if (choice < 45) {
        pay(random, name);
      } else if (choice < 70) {
        refund(random, name);
      } else if (choice < 85) {
        tellOfMoneyBack(random, name);
      } else if (choice < 93) {
        attempt(random, name);
      } else if (choice < 96) {
        String order = any(random, orders);
        send(() -> any(random, nodes).acme().cancel(order).key(name));
      } else {
        resolve(random, name);
      }
    }
  }

  private static <T> T any(Random random, List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  /** New money, or what was told before through another door. */
  private void pay(Random random, String name) {
    long amount = random.nextInt(4) == 0 ? TOTAL : 1 + random.nextInt((int) TOTAL / 2);
    Settlement money =
        paid.isEmpty() || random.nextInt(4) > 0
            ? new Settlement(PROVIDER, "ref-" + name, any(random, orders), amount, "EUR")
            : any(random, paid);
    paid.add(money);
    switch (random.nextInt(3)) {
      case 0 -> {
        Answer answer = send(() -> any(random, nodes).acme().pay(money).key(name));
        if (answer.status() < 300) {
          arrived.put(money.providerRef(), money.amountMinor());
        }
      }
      case 1 -> {
        callBack(random, name, money.asCallback());
        arrived.put(money.providerRef(), money.amountMinor());
      }
      default -> {
        PaymentQueue queue = any(random, queues);
        synchronized (queue) {
          queue.send(name, money.asEvent());
        }
        arrived.put(money.providerRef(), money.amountMinor());
      }
    }
  }

  /** Orders with an even place are refunded from here, the others at the provider. */
  private void refund(Random random, String name) {
    String order = orders.get(2 * random.nextInt(ORDERS / 2));
    String body =
        "{\"amountMinor\":%d,\"reference\":\"%s\"}"
            .formatted(1 + random.nextInt((int) Api.PRICE), name.substring(name.length() - 5));
    for (int again = 0; again < 2; again++) {
      String key = name + "-" + again;
      send(
          () ->
              any(random, nodes).acme().post(Api.ORDERS + "/" + order + "/refunds", body).key(key));
    }
  }

  private void tellOfMoneyBack(Random random, String name) {
    List<Settlement> there =
        paid.stream().filter(money -> orders.indexOf(money.orderId()) % 2 == 1).toList();
    if (there.isEmpty()) {
      return;
    }
    Settlement money = any(random, there);
    String type =
        any(
            random,
            List.of(
                "payment.refunded",
                "payment.disputed",
                "payment.dispute-won",
                "payment.dispute-lost"));
    String member = type.equals("payment.refunded") ? "refundRef" : "disputeRef";
    String event =
        money
            .withAmount(1 + random.nextInt((int) money.amountMinor()))
            .asCallback()
            .replace("payment.settled", type)
            .replace(
                "\"orderId\"",
                "\"%s\":\"b-%s\",\"orderId\"".formatted(member, money.providerRef()));
    callBack(random, name, event);
  }

  /** A payment is opened, and fails at the provider. */
  private void attempt(Random random, String name) {
    String order = any(random, orders);
    Answer opened = send(() -> any(random, nodes).acme().requestPayment(order, PROVIDER).key(name));
    if (opened.status() == 202 && random.nextBoolean()) {
      callBack(
          random,
          name,
          "{\"type\":\"payment.failed\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
              .formatted(order, opened.json().getString("providerPaymentId")));
    }
  }

  private void resolve(Random random, String name) {
    List<String> unapplied =
        nodes
            .get(0)
            .rows()
            .run(
                "SELECT id FROM payment WHERE status = 'UNAPPLIED' AND provider_ref LIKE ?",
                "ref-" + id + "%");
    if (!unapplied.isEmpty()) {
      String payment = any(random, unapplied);
      String decision =
          random.nextInt(4) == 0
              ? Api.refund()
              : Api.applyTo(any(random, orders))
                  .replace("}", ",\"acceptDifference\":" + random.nextBoolean() + "}");
      send(() -> any(random, nodes).as(Api.OPERATOR).resolve(payment, decision).key(name));
    }
  }

  private void callBack(Random random, String delivery, String event) {
    send(() -> any(random, nodes).webhooks().as(PROVIDER).deliver(delivery, event));
  }

  private Answer send(Supplier<Call> call) {
    Answer answer = LedgerScenario.sendUntilDecided(call);
    if (!EXPECTED.contains(answer.status())) {
      wrong.add(answer.status() + " " + answer.text());
    }
    return answer;
  }

  /** How much money of these orders has come. */
  long arrivedMinor() {
    return arrived.values().stream().mapToLong(Long::longValue).sum();
  }

  List<String> orders() {
    return orders;
  }

  /** What the references of all its money begin with, behind {@code ref-}. */
  String id() {
    return id;
  }
}
