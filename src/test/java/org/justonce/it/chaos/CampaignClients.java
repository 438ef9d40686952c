package org.justonce.it.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.JMSRuntimeException;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.WebhookSender;

/**
 * Clients that place orders, pay them through all doors, repeat themselves and each other in any
 * order, and send whatever was not answered again, under the same key, to any node.
 */
final class CampaignClients implements AutoCloseable {

  static final List<String> SKUS = List.of("sku-080", "sku-081", "sku-082", "sku-083");

  /** There is less of these than is wanted. */
  static final List<String> SCARCE = List.of("sku-084", "sku-085");

  /** Each of these is delivered until the broker gives it up. */
  private static final int MOST_FORGED_LETTERS = 20;

  private static final String JOBS = "/api/v1/test/jobs";
  private static final String CALLED_BACK = "test-pay";
  private static final int REFUND_REQUESTS = 4;

  private final String run;
  private final long seed;
  private final int clients;
  private final List<CampaignNode> nodes;
  private final String broker;
  private final CampaignBooks books;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final ExecutorService threads;
  private final ExecutorService twins = Executors.newCachedThreadPool();
  private final List<Telling> tellings = new ArrayList<>();

  /** Something that can be told at any time, and again. */
  private interface Telling {
    void tell(Client by) throws InterruptedException;
  }

  /**
   * @param broker of the nodes' queue
   */
  CampaignClients(
      String run,
      long seed,
      int clients,
      List<CampaignNode> nodes,
      String broker,
      CampaignBooks books) {
    this.run = run;
    this.seed = seed;
    this.clients = clients;
    this.nodes = nodes;
    this.broker = broker;
    this.books = books;
    this.threads = Executors.newFixedThreadPool(clients);
  }

  /** Lets all go on as long as the condition says; then each ends what was begun. */
  List<Future<Void>> begin(BooleanSupplier goOn) {
    List<Future<Void>> running = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      Client client = new Client(run + "-" + i, new Random(seed * 31 + i));
      running.add(
          threads.submit(
              () -> {
                client.work(goOn);
                return null;
              }));
    }
    return running;
  }

  /** Asks for each answer once more, on each node. */
  void askAgain() throws Exception {
    List<Callable<Void>> all = new ArrayList<>();
    for (CampaignBooks.Request request : books.requests.values()) {
      for (CampaignNode node : nodes) {
        all.add(
            () -> {
              new CampaignSender(http, nodes, books, new Random(seed))
                  .sendUntilFinal(request, node);
              return null;
            });
      }
    }
    for (Future<Void> done : threads.invokeAll(all)) {
      done.get();
    }
  }

  private void add(Random random, Telling telling) {
    synchronized (tellings) {
      tellings.add(random.nextInt(tellings.size() + 1), telling);
    }
  }

  private Telling takeAny(Random random) {
    synchronized (tellings) {
      return tellings.isEmpty() ? null : tellings.remove(random.nextInt(tellings.size()));
    }
  }

  private boolean hasMany() {
    synchronized (tellings) {
      return tellings.size() > 20 * clients;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    twins.shutdownNow();
  }

  private final class Client {

    private final String name;
    private final Random random;
    private final CampaignSender sender;
    private PaymentQueue queue;
    private int number;

    Client(String name, Random random) {
      this.name = name;
      this.random = random;
      this.sender = new CampaignSender(http, nodes, books, random);
    }

    void work(BooleanSupplier goOn) throws InterruptedException {
      try {
        while (goOn.getAsBoolean()) {
          if (hasMany() || random.nextInt(4) > 0) {
            tellAny();
          } else if (random.nextInt(4) == 0) {
            job();
          } else {
            place();
          }
          LockSupport.parkNanos(random.nextInt(20_000_000));
        }
        boolean told = true;
        while (told) {
          told = tellAny();
        }
      } finally {
        disconnect();
      }
    }

    private boolean tellAny() throws InterruptedException {
      Telling telling = takeAny(random);
      if (telling != null) {
        telling.tell(this);
      }
      return telling != null;
    }

    private String next(String what) {
      return name + "-" + number++ + "-" + what;
    }

    private void place() throws InterruptedException {
      boolean scarce = random.nextInt(6) == 0;
      List<String> skus = scarce ? SCARCE : SKUS;
      String sku = skus.get(random.nextInt(skus.size()));
      int quantity = 1 + random.nextInt(3);
      String key = next("order");
      // An order with a reference has a derived id, which nodes of older releases must handle too.
      String reference = random.nextInt(3) == 0 ? "\"reference\":\"" + key + "\"," : "";
      String body = "{" + reference + Api.orderBody(sku, quantity).substring(1);
      CampaignBooks.Request request = new CampaignBooks.Request(key, Api.ORDERS, body);
      Optional<CampaignBooks.Decided> decided =
          random.nextBoolean() ? sender.sendOrDrop(request) : Optional.of(ask(request));
      if (decided.isEmpty()) {
        return;
      }
      CampaignBooks.Decided answer = decided.get();
      if (random.nextInt(5) == 0) {
        add(random, by -> by.ask(request));
      }
      if (answer.status() == 201) {
        String order = json(answer).getString("id");
        if (books.orders.put(order, new CampaignBooks.Placed(order, sku, quantity)) != null) {
          books.breaches.add("order " + order + " was the answer to two keys");
        }
        begin(order, Api.PRICE * quantity);
      } else if (answer.status() != 409) {
        unexpected(request, answer);
      }
    }

    /** What happens to an order. */
    private void begin(String order, long amount) {
      Settlement money = settlement(order, amount);
      switch (random.nextInt(15)) {
        case 0 -> {
          cancel(order);
          pay(money);
        }
        case 1 -> {
          pay(money);
          pay(settlement(order, amount));
        }
        case 2 -> {
          pay(money);
          pay(money.withOrder(anyOrder(order)));
        }
        case 3 -> {
          pay(money);
          pay(money.withAmount(amount + 1));
        }
        case 4, 11, 12, 13 -> requestPayment(order, amount);
        case 5 -> cancel(order);
        case 6 -> payTwoOrdersAtOnce(money);
        case 7 -> {
          // it stays reserved
        }
        case 14 -> claimTooLittle(money);
        default -> pay(money);
      }
    }

    /** The shop claims the money first, and then the provider reports a larger amount. */
    private void claimTooLittle(Settlement claimed) {
      CampaignBooks.Request request = paymentRequest(claimed);
      add(
          random,
          by -> {
            by.payByRequest(request, claimed);
            by.pay(claimed.withAmount(claimed.amountMinor() + 1));
          });
    }

    private Settlement settlement(String order, long amount) {
      return new Settlement(Settlement.PROVIDER, "ref-" + next("money"), order, amount, "EUR");
    }

    private String anyOrder(String other) {
      List<String> ids = books.orderIds();
      String any = ids.isEmpty() ? other : ids.get(random.nextInt(ids.size()));
      return books.takeForStrayMoney(any) ? any : other;
    }

    /** Through one to three doors, each once or more. */
    private void pay(Settlement money) {
      int doors = 1 + random.nextInt(7);
      if ((doors & 1) != 0) {
        CampaignBooks.Request request = paymentRequest(money);
        severalTimes(by -> by.payByRequest(request, money));
      }
      if ((doors & 2) != 0) {
        String id = next("callback");
        severalTimes(by -> by.callBack(id, money, money.asCallback(), false));
      }
      if ((doors & 4) != 0) {
        String id = next("letter");
        severalTimes(by -> by.send(id, money, money.asEvent()));
      }
    }

    /** The same money, told of two orders at the same moment. */
    private void payTwoOrdersAtOnce(Settlement money) {
      Settlement other = money.withOrder(anyOrder(money.orderId()));
      CampaignBooks.Request one = paymentRequest(money);
      CampaignBooks.Request two = paymentRequest(other);
      add(
          random,
          by ->
              by.allAtOnce(
                  List.of(
                      twin -> twin.payByRequest(one, money),
                      twin -> twin.payByRequest(two, other))));
    }

    private CampaignBooks.Request paymentRequest(Settlement money) {
      return new CampaignBooks.Request(
          next("payment"), Api.ORDERS + "/" + money.orderId() + "/payments", money.asRequest());
    }

    /** Asks all nodes for the same work at the same moment. */
    private void job() throws InterruptedException {
      CampaignBooks.Request request = new CampaignBooks.Request(next("job"), JOBS, null);
      List<Telling> all = new ArrayList<>();
      for (CampaignNode node : nodes) {
        all.add(twin -> twin.workAt(node, request));
      }
      allAtOnce(all);
      severalTimes(by -> by.workAt(null, request));
    }

    private void workAt(CampaignNode node, CampaignBooks.Request request)
        throws InterruptedException {
      CampaignBooks.Decided answer = sender.sendUntilFinal(request, node);
      if (answer.status() == 201) {
        books.jobs.put(request.key(), new String(answer.body(), UTF_8));
      } else {
        unexpected(request, answer);
      }
    }

    /** Each by a client of its own, beside the others. */
    private void allAtOnce(List<Telling> all) throws InterruptedException {
      List<Callable<Void>> calls = new ArrayList<>();
      for (Telling telling : all) {
        Client twin = new Client(name, new Random(random.nextLong()));
        calls.add(
            () -> {
              telling.tell(twin);
              return null;
            });
      }
      for (Future<Void> call : twins.invokeAll(calls)) {
        try {
          call.get();
        } catch (ExecutionException e) {
          throw new IllegalStateException(e);
        }
      }
    }

    private void severalTimes(Telling telling) {
      int times = 1 + random.nextInt(3);
      for (int i = 0; i < times; i++) {
        add(random, telling);
      }
    }

    private void cancel(String order) {
      CampaignBooks.Request request =
          new CampaignBooks.Request(
              next("cancel"), Api.ORDERS + "/" + order + "/cancellation", null);
      severalTimes(
          by -> {
            CampaignBooks.Decided answer = by.ask(request);
            if (answer.status() == 200) {
              books.cancelled.add(order);
            } else if (answer.status() != 409) {
              unexpected(request, answer);
            }
          });
    }

    private void requestPayment(String order, long amount) {
      CampaignBooks.Request request =
          new CampaignBooks.Request(
              next("request"),
              Api.ORDERS + "/" + order + "/payment-requests",
              Api.paymentRequestBody(CALLED_BACK));
      books.requestedPayments.add(order);
      severalTimes(
          by -> {
            CampaignBooks.Decided answer = by.ask(request);
            if (answer.status() != 202 && answer.status() != 409) {
              unexpected(request, answer);
            }
          });
      add(random, by -> by.payRequested(request, order, amount));
    }

    private void payRequested(CampaignBooks.Request request, String order, long amount)
        throws InterruptedException {
      CampaignBooks.Decided answer = ask(request);
      if (answer.status() == 202) {
        String reference = json(answer).getString("providerPaymentId");
        pay(new Settlement(CALLED_BACK, reference, order, amount, "EUR"));
        boolean refunds = books.givesMoneyBack && books.takeForRefund(order);
        for (int i = 0; i < REFUND_REQUESTS && refunds; i++) {
          add(random, by -> by.refund(order, amount / 2));
        }
      }
    }

    /** Under a new key each time: the reference alone tells that it is the same refund. */
    private void refund(String order, long amount) throws InterruptedException {
      String body = "{\"amountMinor\":%d,\"reference\":\"half\"}".formatted(amount);
      CampaignBooks.Request request =
          new CampaignBooks.Request(next("refund"), Api.ORDERS + "/" + order + "/refunds", body);
      CampaignBooks.Decided answer = ask(request);
      switch (answer.status()) {
        case 200, 201 -> books.refunds.put(order, amount);
        case 409 -> {
          // it is not paid yet, or will never be
        }
        default -> unexpected(request, answer);
      }
    }

    private void payByRequest(CampaignBooks.Request request, Settlement money)
        throws InterruptedException {
      CampaignBooks.Decided answer = ask(request);
      CampaignBooks.Fact fact = books.fact(money);
      switch (answer.status()) {
        case 201 -> {
          books.reports.addClaim(money);
          fact.applied = true;
          books.paid.add(money.orderId());
          if (books.firstPayers.add(request.key())) {
            fact.firsts.incrementAndGet();
          }
        }
        case 200 -> fact.applied = true;
        case 409, 422 -> {
          // refused, and not kept
        }
        default -> unexpected(request, answer);
      }
    }

    private void callBack(String id, Settlement money, String body, boolean isForged)
        throws InterruptedException {
      Decided answer =
          untilDecided(
              node -> {
                String timestamp = String.valueOf(Instant.now().getEpochSecond());
                return CampaignSender.request(node, WebhookSender.path(money.provider()))
                    .header(WebhookSender.ID, id)
                    .header(WebhookSender.TIMESTAMP, timestamp)
                    .header(
                        WebhookSender.SIGNATURE,
                        WebhookSender.sign(
                            ServerSetup.WEBHOOK_SECRET, id, timestamp, body.getBytes(UTF_8)))
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
              });
      if (isForged) {
        if (answer.status() != 409) {
          books.breaches.add("a forged callback " + id + " was taken: " + answer);
        }
        return;
      }
      if (answer.status() != 200) {
        books.breaches.add("callback " + id + " was answered " + answer);
        return;
      }
      books.deliveries.add(id);
      books.reports.addProviderReport(money);
      CampaignBooks.Fact fact = books.fact(money);
      fact.kept = true;
      if (answer.text().contains("\"APPLIED\"")) {
        fact.applied = true;
        fact.firsts.incrementAndGet();
        books.paid.add(money.orderId());
      }
      if (random.nextInt(10) == 0) {
        String other = money.withAmount(money.amountMinor() + 7).asCallback();
        add(random, by -> by.callBack(id, money, other, true));
      }
    }

    private void send(String id, Settlement money, String body) throws InterruptedException {
      sendUntilConfirmed(id, body);
      books.deliveries.add(id);
      books.reports.addProviderReport(money);
      books.fact(money).kept = true;
      if (random.nextInt(20) == 0 && books.forgedAfter.size() < MOST_FORGED_LETTERS) {
        books.forgedAfter.put(id, money.withAmount(money.amountMinor() + 7).asEvent());
      }
    }

    private void sendUntilConfirmed(String id, String body) throws InterruptedException {
      long begin = System.nanoTime();
      while (true) {
        try {
          if (queue == null) {
            queue = PaymentQueue.at(broker);
          }
          queue.send(id, body);
          return;
        } catch (JMSRuntimeException e) {
          disconnect();
          sender.backOff(begin, "letter " + id);
        }
      }
    }

    private void disconnect() {
      if (queue != null) {
        try {
          queue.close();
        } catch (JMSRuntimeException e) {
          // it is gone
        }
        queue = null;
      }
    }

    private record Decided(int status, String text) {}

    private CampaignBooks.Decided ask(CampaignBooks.Request request) throws InterruptedException {
      return sender.sendUntilFinal(request, null);
    }

    private Decided untilDecided(Function<CampaignNode, HttpRequest> callback)
        throws InterruptedException {
      HttpResponse<byte[]> response = sender.sendWebhook(callback);
      return new Decided(response.statusCode(), new String(response.body(), UTF_8));
    }

    private void unexpected(CampaignBooks.Request request, CampaignBooks.Decided answer) {
      books.breaches.add(
          "%s was answered %d %s"
              .formatted(request, answer.status(), new String(answer.body(), UTF_8)));
    }

    private static JsonObject json(CampaignBooks.Decided answer) {
      try (var reader = Json.createReader(new ByteArrayInputStream(answer.body()))) {
        return reader.readObject();
      }
    }
  }

  /** Sends letters under the ids of letters that have taken effect, with other bodies. */
  void forge() throws InterruptedException {
    Client forger = new Client("forger", new Random(seed));
    for (var letter : books.forgedAfter.entrySet()) {
      forger.sendUntilConfirmed(letter.getKey(), letter.getValue());
    }
    forger.disconnect();
  }
}
