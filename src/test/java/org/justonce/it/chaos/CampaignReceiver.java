package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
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
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;

/** The shop of a campaign. It dies, is slow, answers 500 and redirects, again and again. */
final class CampaignReceiver implements AutoCloseable {

  /** What servers are set to wait for an answer, and at most between two tries. */
  static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final String ELSEWHERE = "/elsewhere";

  private final Receiver receiver = new Receiver();
  private final FutureTask<Void> moods;

  /** No interrupt: a server that an interrupted thread stops may keep its port for a moment. */
  private final CountDownLatch calm = new CountDownLatch(1);

  /** Of each order: its steps as they were first taken. */
  private final Map<String, List<String>> taken = new HashMap<>();

  /** Of each order and step: id and body of the first try. */
  private final Map<String, String> firstTries = new HashMap<>();

  private final List<String> breaches = new ArrayList<>();
  private volatile Receiver.Manner mood = this::take;

  /** Subscribes to all events of the campaign's tenant. */
  CampaignReceiver(Site site, long seed) {
    receiver.behave(
        (request, exchange) -> {
          note(request);
          mood.answer(request, exchange);
        });
    Answer made =
        site.acme().post(Subscriber.ENDPOINTS, "{\"url\":\"" + receiver.url() + "\"}").send();
    assertThat(made.status()).as(made.text()).isEqualTo(201);
    moods =
        new FutureTask<>(
            () -> {
              misbehave(new Random(seed + 2));
              return null;
            });
    new Thread(moods).start();
  }

  private void misbehave(Random random) throws InterruptedException {
    List<Receiver.Manner> faults =
        List.of(
            Receiver.answering(500, "broken"),
            (request, exchange) -> {
              exchange.getResponseHeaders().add("Location", receiver.url() + ELSEWHERE);
              exchange.sendResponseHeaders(307, -1);
            },
            (request, exchange) -> Thread.sleep(PATIENCE.toMillis() * 2),
            (request, exchange) -> {
              Thread.sleep(PATIENCE.toMillis() / 2);
              take(request, exchange);
            });
    for (int turn = 0; !calmsDownWithin(pause(random).plus(pause(random))); turn++) {
      int fault = turn % (faults.size() + 1);
      if (fault == faults.size()) {
        receiver.die();
        calmsDownWithin(pause(random));
        receiver.start();
      } else {
        mood = faults.get(fault);
        calmsDownWithin(pause(random));
        mood = this::take;
      }
    }
  }

  private boolean calmsDownWithin(Duration pause) throws InterruptedException {
    return calm.await(pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  private synchronized void note(Receiver.Request request) {
    String event = request.orderId() + " " + request.step();
    String whole = request.id() + " " + request.body();
    if (!firstTries.computeIfAbsent(event, any -> whole).equals(whole)
        || !request.id().equals(request.event().getString("id"))) {
      breaches.add(event + " came with another id or body");
    }
    if (request.event().getInt("sequence")
        > taken.getOrDefault(request.orderId(), List.of()).size() + 1) {
      breaches.add(event + " came before the one before it was taken");
    }
    if (request.path().endsWith(ELSEWHERE)) {
      breaches.add(event + " followed a redirect");
    }
  }

  private void take(Receiver.Request request, HttpExchange exchange) throws IOException {
    synchronized (this) {
      List<String> steps = taken.computeIfAbsent(request.orderId(), any -> new ArrayList<>());
      if (!steps.contains(request.step())) {
        steps.add(request.step());
      }
    }
    exchange.sendResponseHeaders(204, -1);
  }

  /**
   * From now on it takes everything.
   *
   * @throws ExecutionException when it has not come back to life
   */
  void calmDown() throws InterruptedException, ExecutionException {
    calm.countDown();
    moods.get();
  }

  /** Adds its invariants: it must have taken the events that the topic's subscriber got. */
  synchronized void audit(CampaignAudit audit, Map<String, List<String>> ofTheTopic) {
    audit.also(
        "tries by HTTP keep id, body and order", receiver.requests().size(), List.copyOf(breaches));
    audit.also(
        "each event is taken by HTTP",
        firstTries.size(),
        Stream.concat(ofTheTopic.keySet().stream(), taken.keySet().stream())
            .distinct()
            .filter(
                order ->
                    !Objects.equals(
                        taken.get(order),
                        ofTheTopic.getOrDefault(order, List.of()).stream().distinct().toList()))
            .map(
                order ->
                    order + ": " + taken.get(order) + ", on the topic " + ofTheTopic.get(order))
            .toList());
  }

  @Override
  public void close() {
    calm.countDown();
    try {
      await().until(moods::isDone);
    } finally {
      receiver.close();
    }
  }
}
