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
 * Sends the requests of one chaos test client, through the client library if they have a key. It
 * also classifies each response itself, and records a violation ("breach") if the library
 * disagrees. A final ("decided") response is one that must not be retried.
 */
final class CampaignSender {

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration LONG_DEADLINE = Duration.ofSeconds(30);
  private static final Duration SHORT_DEADLINE = Duration.ofSeconds(1);
  private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(10);
  private static final List<Integer> RETRYABLE_STATUSES = List.of(408, 425, 429);

  private final HttpClient http;
  private final List<CampaignNode> nodes;
  private final CampaignBooks auditRecords;
  private final Random random;

  CampaignSender(
      HttpClient http, List<CampaignNode> nodes, CampaignBooks auditRecords, Random random) {
    this.http = http;
    this.nodes = nodes;
    this.auditRecords = auditRecords;
    this.random = random;
  }

  /** Retries until the response is final. With a null node, each attempt picks a random one. */
  CampaignBooks.Decided sendUntilFinal(CampaignBooks.Request request, CampaignNode fixedNode)
      throws InterruptedException {
    auditRecords.requests.put(request.key(), request);
    JustonceClient client = client(path -> nextNode(fixedNode).uri(path), LONG_DEADLINE);
    long startNanos = System.nanoTime();
    while (true) {
      Outcome outcome = client.send(toHttpRequest(request), request.key());
      Optional<CampaignBooks.Decided> result = recordIfFinal(request, outcome);
      if (result.isPresent()) {
        return result.get();
      }
      auditRecords.repeats.incrementAndGet();
      backOff(startNanos, outcome + " " + outcome.text());
    }
  }

  /**
   * Sends a new request with a short deadline, and drops it if the library reports "not done". One
   * request in four bypasses the node's TCP proxy, because only then does a stopped server refuse
   * the connection.
   *
   * @return empty if the request was dropped; the audit checks that it had no effect
   */
  Optional<CampaignBooks.Decided> sendOrDrop(CampaignBooks.Request request)
      throws InterruptedException {
    CampaignNode direct = random.nextInt(4) == 0 ? nodes.get(random.nextInt(nodes.size())) : null;
    Function<String, URI> route =
        path -> direct == null ? nextNode(null).uri(path) : nextNode(direct).server().uri(path);
    Outcome outcome =
        client(route, SHORT_DEADLINE).sendFirst(toHttpRequest(request), request.key());
    Optional<CampaignBooks.Decided> result = recordIfFinal(request, outcome);
    if (result.isPresent()) {
      return result;
    }
    if (outcome.kind() == Outcome.Kind.NOT_DONE) {
      auditRecords.dropped.add(request.key());
      return Optional.empty();
    }
    auditRecords.repeats.incrementAndGet();
    return Optional.of(sendUntilFinal(request, null));
  }

  private JustonceClient client(Function<String, URI> route, Duration deadline) {
    return JustonceClient.builder()
        .http(new CampaignBalancer(http, route))
        .deadline(deadline)
        .tryTimeout(ATTEMPT_TIMEOUT)
        .backoff(Duration.ofMillis(40), Duration.ofMillis(220))
        .onRetry(
            attempt -> {
              auditRecords.repeats.incrementAndGet();
              if (attempt.response().filter(CampaignSender::isFinal).isPresent()) {
                auditRecords.breaches.add("the client retried " + attempt + " " + attempt.text());
              }
            })
        .build();
  }

  private CampaignNode nextNode(CampaignNode fixedNode) {
    auditRecords.calls.incrementAndGet();
    return fixedNode == null ? nodes.get(random.nextInt(nodes.size())) : fixedNode;
  }

  private HttpRequest toHttpRequest(CampaignBooks.Request request) {
    return request(nodes.get(0), request.path())
        .header("Authorization", "Bearer " + Api.ACME)
        .POST(
            request.body() == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(request.body()))
        .build();
  }

  /** Records the response for the audit and returns it, if it is final. */
  private Optional<CampaignBooks.Decided> recordIfFinal(
      CampaignBooks.Request request, Outcome outcome) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException(outcome.toString());
    }
    Optional<HttpResponse<byte[]>> response = outcome.response().filter(CampaignSender::isFinal);
    List<Outcome.Kind> expected =
        response
            .map(it -> List.of(it.statusCode() < 300 ? Outcome.Kind.DONE : Outcome.Kind.REFUSED))
            .orElse(List.of(Outcome.Kind.NOT_DONE, Outcome.Kind.UNKNOWN));
    if (!expected.contains(outcome.kind())) {
      auditRecords.breaches.add("the client said " + outcome + " " + outcome.text());
    }
    if (response.isEmpty()) {
      if (outcome.kind() == Outcome.Kind.UNKNOWN) {
        auditRecords.unknowns.incrementAndGet();
      }
      return Optional.empty();
    }
    if (outcome.replayed()) {
      auditRecords.replays.incrementAndGet();
    }
    CampaignBooks.Decided result =
        new CampaignBooks.Decided(response.get().statusCode(), response.get().body());
    auditRecords.requests.put(request.key(), request);
    auditRecords.answered(request, result);
    return Optional.of(result);
  }

  /** Sends a webhook as a provider does: without the library, and signed anew for each attempt. */
  HttpResponse<byte[]> sendWebhook(Function<CampaignNode, HttpRequest> webhook)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      String lastFailure;
      try {
        HttpResponse<byte[]> response =
            http.send(webhook.apply(nextNode(null)), HttpResponse.BodyHandlers.ofByteArray());
        if (isFinal(response)) {
          return response;
        }
        lastFailure = response.statusCode() + " " + new String(response.body(), UTF_8);
      } catch (IOException e) {
        lastFailure = e.toString();
      }
      auditRecords.repeats.incrementAndGet();
      backOff(startNanos, lastFailure);
    }
  }

  static HttpRequest.Builder request(CampaignNode node, String path) {
    return HttpRequest.newBuilder(node.uri(path))
        .timeout(ATTEMPT_TIMEOUT)
        .header("Content-Type", "application/json");
  }

  /** Sleeps between two attempts, or gives up if the request has been retried for too long. */
  void backOff(long startNanos, String lastFailure) throws InterruptedException {
    if (auditRecords.givenUp || System.nanoTime() - startNanos > GIVE_UP_AFTER.toNanos()) {
      auditRecords.givenUp = true;
      auditRecords.breaches.add("never answered: " + lastFailure);
      throw new InterruptedException(lastFailure);
    }
    Thread.sleep(20 + random.nextInt(200));
  }

  private static boolean isFinal(HttpResponse<byte[]> response) {
    return response.statusCode() < 500
        && !RETRYABLE_STATUSES.contains(response.statusCode())
        && !(response.statusCode() == 409
            && new String(response.body(), UTF_8).contains("idempotency-request-in-progress"));
  }
}
