package org.justonce.it.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.it.rig.Api;

/**
 * How one client of a campaign sends. Requests with a key go through the client library. The
 * campaign judges each answer too, and it is a breach if the library judges otherwise.
 */
final class CampaignSender {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration PATIENT = Duration.ofSeconds(30);
  private static final Duration IMPATIENT = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final List<Integer> NOT_DECIDED = List.of(408, 425, 429);

  private final HttpClient http;
  private final List<CampaignNode> nodes;
  private final CampaignBooks books;
  private final Random random;

  CampaignSender(HttpClient http, List<CampaignNode> nodes, CampaignBooks books, Random random) {
    this.http = http;
    this.nodes = nodes;
    this.books = books;
    this.random = random;
  }

  /**
   * Sends until the request is decided, over as many deadlines as that takes.
   *
   * @param only the node to ask; null for any
   */
  CampaignBooks.Decided ask(CampaignBooks.Request request, CampaignNode only)
      throws InterruptedException {
    books.requests.put(request.key(), request);
    JustonceClient client = client(path -> nextNode(only).uri(path), PATIENT);
    long begin = System.nanoTime();
    while (true) {
      Outcome outcome = client.send(keyed(request), request.key());
      Optional<CampaignBooks.Decided> answer = enter(request, outcome);
      if (answer.isPresent()) {
        return answer.get();
      }
      books.repeats.incrementAndGet();
      rest(begin, outcome + " " + outcome.text());
    }
  }

  /**
   * Sends a new request with a short deadline, and believes the library if it says "not done".
   * Every fourth stays with one server, without the proxy: only a server that is down refuses a
   * connection.
   *
   * @return empty if the request was dropped; the audit checks that it has left nothing
   */
  Optional<CampaignBooks.Decided> askOrDrop(CampaignBooks.Request request)
      throws InterruptedException {
    CampaignNode direct = random.nextInt(4) == 0 ? nodes.get(random.nextInt(nodes.size())) : null;
    Function<String, URI> route =
        path -> direct == null ? nextNode(null).uri(path) : nextNode(direct).server().uri(path);
    Outcome outcome = client(route, IMPATIENT).sendFirst(keyed(request), request.key());
    Optional<CampaignBooks.Decided> answer = enter(request, outcome);
    if (answer.isPresent()) {
      return answer;
    }
    if (outcome.kind() == Outcome.Kind.NOT_DONE) {
      books.dropped.add(request.key());
      return Optional.empty();
    }
    books.repeats.incrementAndGet();
    return Optional.of(ask(request, null));
  }

  private JustonceClient client(Function<String, URI> route, Duration deadline) {
    return JustonceClient.builder()
        .http(new CampaignBalancer(http, route))
        .deadline(deadline)
        .tryTimeout(TIMEOUT)
        .backoff(Duration.ofMillis(40), Duration.ofMillis(220))
        .onRetry(
            soFar -> {
              books.repeats.incrementAndGet();
              if (soFar.response().filter(CampaignSender::isDecided).isPresent()) {
                books.breaches.add("the client retried " + soFar + " " + soFar.text());
              }
            })
        .build();
  }

  private CampaignNode nextNode(CampaignNode only) {
    books.calls.incrementAndGet();
    return only == null ? nodes.get(random.nextInt(nodes.size())) : only;
  }

  private HttpRequest keyed(CampaignBooks.Request request) {
    return request(nodes.get(0), request.path())
        .header("Authorization", "Bearer " + Api.ACME)
        .POST(
            request.body() == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(request.body()))
        .build();
  }

  /** Enters the answer into the books, if it decides the request. */
  private Optional<CampaignBooks.Decided> enter(CampaignBooks.Request request, Outcome outcome)
      throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException(outcome.toString());
    }
    Optional<HttpResponse<byte[]>> response = outcome.response().filter(CampaignSender::isDecided);
    List<Outcome.Kind> expected =
        response
            .map(it -> List.of(it.statusCode() < 300 ? Outcome.Kind.DONE : Outcome.Kind.REFUSED))
            .orElse(List.of(Outcome.Kind.NOT_DONE, Outcome.Kind.UNKNOWN));
    if (!expected.contains(outcome.kind())) {
      books.breaches.add("the client said " + outcome + " " + outcome.text());
    }
    if (response.isEmpty()) {
      if (outcome.kind() == Outcome.Kind.UNKNOWN) {
        books.unknowns.incrementAndGet();
      }
      return Optional.empty();
    }
    if (outcome.replayed()) {
      books.replays.incrementAndGet();
    }
    CampaignBooks.Decided answer =
        new CampaignBooks.Decided(response.get().statusCode(), response.get().body());
    books.requests.put(request.key(), request);
    books.answered(request, answer);
    return Optional.of(answer);
  }

  /** Sends as a payment provider does: without the library, and signed anew for each try. */
  HttpResponse<byte[]> deliver(Function<CampaignNode, HttpRequest> callback)
      throws InterruptedException {
    long begin = System.nanoTime();
    while (true) {
      String last;
      try {
        HttpResponse<byte[]> response =
            http.send(callback.apply(nextNode(null)), HttpResponse.BodyHandlers.ofByteArray());
        if (isDecided(response)) {
          return response;
        }
        last = response.statusCode() + " " + new String(response.body(), UTF_8);
      } catch (IOException e) {
        last = e.toString();
      }
      books.repeats.incrementAndGet();
      rest(begin, last);
    }
  }

  static HttpRequest.Builder request(CampaignNode node, String path) {
    return HttpRequest.newBuilder(node.uri(path))
        .timeout(TIMEOUT)
        .header("Content-Type", "application/json");
  }

  /** As clients do between two tries. */
  void rest(long begin, String last) throws InterruptedException {
    if (books.givenUp || System.nanoTime() - begin > LONGEST.toNanos()) {
      books.givenUp = true;
      books.breaches.add("never answered: " + last);
      throw new InterruptedException(last);
    }
    Thread.sleep(20 + random.nextInt(200));
  }

  private static boolean isDecided(HttpResponse<byte[]> response) {
    return response.statusCode() < 500
        && !NOT_DECIDED.contains(response.statusCode())
        && !(response.statusCode() == 409
            && new String(response.body(), UTF_8).contains("idempotency-request-in-progress"))
        && !(response.statusCode() == 404 && isNoProblem(response));
  }

  /** The server is up, and its application is not. */
  private static boolean isNoProblem(HttpResponse<byte[]> response) {
    return !response
        .headers()
        .firstValue("Content-Type")
        .orElse("")
        .startsWith("application/problem+json");
  }
}
