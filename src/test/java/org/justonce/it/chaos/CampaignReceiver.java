package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;
import static org.justonce.it.chaos.CampaignSchedule.pause;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;

/**
 * The shop that receives outbound webhooks in a chaos test. In turn it responds with 500,
 * redirects, is slow, and is down.
 */
final class CampaignReceiver implements AutoCloseable {

  /** The servers' webhook timeout, and also their longest backoff. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final String REDIRECT_PATH = "/elsewhere";

  private final Receiver receiver = new Receiver();
  private final FutureTask<Void> faultLoop;

  /** Ends the fault loop. With an interrupt instead, a stopped HTTP server may keep its port. */
  private final CountDownLatch stopSignal = new CountDownLatch(1);

  /** The accepted events by order id, in the order of their first acceptance. */
  private final Map<String, List<String>> acceptedEvents = new HashMap<>();

  /** The webhook id and body of each event's first attempt. */
  private final Map<String, String> firstAttempts = new HashMap<>();

  private final List<String> violations = new ArrayList<>();
  private volatile Receiver.Responder currentResponder = this::accept;

  /** Subscribes to all events of the test's tenant, and starts injecting faults. */
  CampaignReceiver(Site app, long seed) {
    receiver.setResponder(
        (request, exchange) -> {
          checkAttempt(request);
          currentResponder.respond(request, exchange);
        });
    app.acme()
        .post(Subscriber.ENDPOINTS, "{\"url\":\"" + receiver.url() + "\"}")
        .send()
        .assertStatus(201);
    faultLoop =
        new FutureTask<>(
            () -> {
              injectFaults(new Random(seed + 2));
              return null;
            });
    new Thread(faultLoop).start();
  }

  private void injectFaults(Random random) throws InterruptedException {
    List<Receiver.Responder> faults =
        List.of(
            Receiver.responding(500, "broken"),
            (request, exchange) -> {
              exchange.getResponseHeaders().add("Location", receiver.url() + REDIRECT_PATH);
              exchange.sendResponseHeaders(307, -1);
            },
            (request, exchange) -> Thread.sleep(TIMEOUT.toMillis() * 2),
            (request, exchange) -> {
              Thread.sleep(TIMEOUT.toMillis() / 2);
              accept(request, exchange);
            });
    for (int round = 0; !awaitStop(pause(random).plus(pause(random))); round++) {
      int fault = round % (faults.size() + 1);
      if (fault == faults.size()) {
        receiver.stop();
        awaitStop(pause(random));
        receiver.start();
      } else {
        currentResponder = faults.get(fault);
        awaitStop(pause(random));
        currentResponder = this::accept;
      }
    }
  }

  private boolean awaitStop(Duration pause) throws InterruptedException {
    return stopSignal.await(pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  private synchronized void checkAttempt(Receiver.Request request) {
    String event = request.orderId() + " " + request.eventSummary();
    String idAndBody = request.id() + " " + request.body();
    if (!firstAttempts.computeIfAbsent(event, any -> idAndBody).equals(idAndBody)
        || !request.id().equals(request.event().getString("id"))) {
      violations.add(event + " came with another id or body");
    }
    if (request.event().getInt("sequence")
        > acceptedEvents.getOrDefault(request.orderId(), List.of()).size() + 1) {
      violations.add(event + " came before the one before it was taken");
    }
    if (request.path().endsWith(REDIRECT_PATH)) {
      violations.add(event + " followed a redirect");
    }
  }

  private void accept(Receiver.Request request, HttpExchange exchange) throws IOException {
    synchronized (this) {
      List<String> orderEvents =
          acceptedEvents.computeIfAbsent(request.orderId(), any -> new ArrayList<>());
      if (!orderEvents.contains(request.eventSummary())) {
        orderEvents.add(request.eventSummary());
      }
    }
    exchange.sendResponseHeaders(204, -1);
  }

  /**
   * Makes the receiver accept every webhook from now on.
   *
   * @throws ExecutionException if the receiver could not be restarted
   */
  void stopFaults() throws InterruptedException, ExecutionException {
    stopSignal.countDown();
    faultLoop.get();
  }

  /** Adds the webhook checks to the audit: each event on the JMS topic must have been accepted. */
  synchronized void audit(CampaignAudit audit, Map<String, List<String>> topicEvents) {
    audit.also(
        "tries by HTTP keep id, body and order",
        receiver.requests().size(),
        List.copyOf(violations));
    audit.also(
        "each event is taken by HTTP",
        firstAttempts.size(),
        Stream.concat(topicEvents.keySet().stream(), acceptedEvents.keySet().stream())
            .distinct()
            .filter(
                order ->
                    !Objects.equals(
                        acceptedEvents.get(order),
                        topicEvents.getOrDefault(order, List.of()).stream().distinct().toList()))
            .map(
                order ->
                    order
                        + ": "
                        + acceptedEvents.get(order)
                        + ", on the topic "
                        + topicEvents.get(order))
            .toList());
  }

  @Override
  public void close() {
    stopSignal.countDown();
    try {
      await().until(faultLoop::isDone);
    } finally {
      receiver.close();
    }
  }
}
