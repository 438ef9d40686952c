package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/**
 * A driver of concurrent clients that act at random on two nodes. A subclass supplies the actions.
 * The seed decides each client's choices, but not how the clients interleave.
 *
 * <p>{@code -Dledger.seeds=} and {@code -Dledger.actions=} (per client) make a run longer.
 */
abstract class RandomScenario {

  private static final int CLIENTS = 6;
  private static final Set<String> RETRYABLE =
      Set.of("503 busy", "409 idempotency-request-in-progress");

  /** How a payment is reported. If no order accepts it, the API rejects it; the others store it. */
  enum Channel {
    API,
    WEBHOOK,
    QUEUE
  }

  final List<Site> nodes;
  private final Set<Integer> expectedStatuses;
  private final String id = UUID.randomUUID().toString();
  private List<PaymentQueue> queues;

  RandomScenario(List<Site> nodes, Set<Integer> expectedStatuses) {
    this.nodes = nodes;
    this.expectedStatuses = expectedStatuses;
  }

  /** Some fixed seeds, and one that differs in each run. */
  static LongStream seeds(long defaultFixedCount) {
    long fixedCount = Long.getLong("ledger.seeds", defaultFixedCount);
    return LongStream.concat(LongStream.range(0, fixedCount), LongStream.of(System.nanoTime()));
  }

  /** Performs one action. Its id is unique, and serves as idempotency key and message id. */
  abstract void act(Random random, String actionId);

  /** Runs all clients to their end, and waits until the nodes have consumed all messages. */
  final void run(long seed) throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    try (PaymentQueue first = nodes.get(0).queue();
        PaymentQueue second = nodes.get(1).queue()) {
      queues = List.of(first, second);
      List<Future<?>> clients = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        Random random = new Random(seed * 31 + client);
        String clientId = id + "-" + client;
        clients.add(threads.submit(() -> runClient(random, clientId)));
      }
      for (Future<?> client : clients) {
        client.get();
      }
      nodes.get(0).awaitAllTaken(first, "1-" + id);
      nodes.get(1).awaitAllTaken(second, "2-" + id);
    } finally {
      threads.shutdownNow();
    }
  }

  private void runClient(Random random, String clientId) {
    for (int i = 0; i < Integer.getInteger("ledger.actions", 40); i++) {
      act(random, clientId + "-" + i);
    }
  }

  /** The SQL LIKE pattern for this scenario's provider references, {@code ref-<action id>}. */
  final String referencePattern() {
    return "ref-" + id + "%";
  }

  static <T> T pick(Random random, List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  static Channel anyChannel(Random random) {
    return pick(random, List.of(Channel.values()));
  }

  /** Sends a request to random nodes until the response is final, and checks its status. */
  final Answer send(Random random, Function<Site, Call> request) {
    Answer response;
    do {
      response = request.apply(pick(random, nodes)).send();
    } while (RETRYABLE.contains(response.summary()));
    assertThat(response.status()).as(response.text()).isIn(expectedStatuses);
    return response;
  }

  /** Reports a payment to a random node. The queue channel returns no response. */
  final Optional<Answer> reportPayment(
      Random random, Channel channel, String deliveryId, Settlement payment) {
    return switch (channel) {
      case API -> Optional.of(send(random, node -> node.acme().pay(payment).key(deliveryId)));
      case WEBHOOK ->
          Optional.of(sendWebhook(random, payment.provider(), deliveryId, payment.asCallback()));
      case QUEUE -> {
        PaymentQueue queue = pick(random, queues);
        synchronized (queue) {
          queue.send(deliveryId, payment.asEvent());
        }
        yield Optional.empty();
      }
    };
  }

  final Answer sendWebhook(Random random, String provider, String deliveryId, String event) {
    return send(random, node -> node.webhooks().as(provider).deliver(deliveryId, event));
  }

  final void cancel(Random random, String key, String orderId) {
    send(random, node -> node.acme().cancel(orderId).key(key));
  }

  /** Picks a stored payment that no order accepted, and refunds it or sends {@code applyBody}. */
  final void resolveUnapplied(Random random, String key, String applyBody) {
    String sql = "SELECT id FROM payment WHERE status = 'UNAPPLIED' AND provider_ref LIKE ?";
    List<String> unapplied = nodes.get(0).rows().run(sql, referencePattern());
    if (!unapplied.isEmpty()) {
      String payment = pick(random, unapplied);
      String decision = random.nextInt(4) == 0 ? Api.refund() : applyBody;
      send(random, node -> node.as(Api.OPERATOR).resolve(payment, decision).key(key));
    }
  }
}
