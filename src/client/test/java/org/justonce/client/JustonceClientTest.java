package org.justonce.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.justonce.client.ScriptedServer.created;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.overloaded;
import static org.justonce.client.ScriptedServer.respond;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests that the client sends, and the arguments that it rejects. */
@Timeout(60)
class JustonceClientTest {

  @AutoClose private final ClientFixture fixture = new ClientFixture();

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE"})
  void everyAttemptSendsTheSameRequestEvenIfTheBodyCanBeReadOnlyOnce(String method) {
    InputStream singleUseBody = new ByteArrayInputStream(ClientFixture.BODY.getBytes(UTF_8));
    fixture.server.setScript(hangUp(), overloaded(), created());
    HttpRequest request =
        fixture
            .post()
            .method(method, BodyPublishers.ofInputStream(() -> singleUseBody))
            .header("X-Two", "a")
            .header("X-Two", "b")
            .build();
    Outcome outcome = fixture.client().build().send(request);
    assertThat(fixture.server.receivedRequests())
        .hasSize(3)
        .allSatisfy(
            received -> {
              assertThat(received.method()).isEqualTo(method);
              assertThat(received.uri()).hasToString("/orders?a=%20b");
              assertThat(received.body()).isEqualTo(ClientFixture.BODY);
              assertThat(received.headers().get("X-Two")).containsExactly("a", "b");
              assertThat(received.headers().get("Idempotency-Key"))
                  .containsExactly(outcome.key().orElseThrow());
            });
  }

  @Test
  void nothingIsSentIfTheBodyCannotBeRead() {
    JustonceClient client = fixture.client().build();
    HttpRequest request = fixture.post().POST(BodyPublishers.ofInputStream(() -> null)).build();
    assertThat(client.send(request).kind()).isEqualTo(Outcome.Kind.NOT_DONE);
    assertThat(client.send(request, "sent-before").kind()).isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(fixture.server.receivedRequests()).isEmpty();
  }

  @Test
  void theDeadlineEndsTheWaitForTheRequestBody() {
    HttpRequest request =
        fixture.post().POST(BodyPublishers.fromPublisher(subscriber -> {})).build();
    Outcome outcome = fixture.client().deadline(Duration.ofMillis(10)).build().send(request);
    assertThat(outcome.kind()).isEqualTo(Outcome.Kind.NOT_DONE);
    assertThat(outcome.failure()).containsInstanceOf(TimeoutException.class);
  }

  @Test
  void theClientAsksForNoCompression() {
    fixture.server.setScript(created());
    fixture.client().build().send(fixture.post().header("accept-encoding", "gzip").build());
    assertThat(fixture.server.receivedRequests().get(0).headers().get("Accept-Encoding")).isNull();
  }

  @Test
  void theIdempotencyKeyHeaderIsConfigurable() {
    fixture.server.setScript(hangUp(), created());
    JustonceClient client = fixture.client().keyHeader("X-Request-ID").build();
    String generatedKey = client.send(fixture.post().build()).key().orElseThrow();
    client.send(fixture.post().header("X-Request-ID", "mine").build());
    assertThat(fixture.server.receivedRequests())
        .extracting(received -> received.headers().getFirst("X-Request-ID"))
        .containsExactly(generatedKey, generatedKey, "mine");
    assertThat(fixture.receivedKeys()).containsOnlyNulls();
  }

  @Test
  void concurrentCallsHaveIndependentKeysAndOutcomes() throws Exception {
    int callers = 8;
    Set<String> receivedKeys = ConcurrentHashMap.newKeySet();
    fixture.server.setScript(
        (request, exchange) -> {
          boolean first = receivedKeys.add(request.key());
          boolean losesResponse = Integer.parseInt(request.body()) % 2 == 0;
          (first
                  ? (losesResponse ? hangUp() : overloaded())
                  : respond(403, "text/plain", request.key()))
              .respond(request, exchange);
        });
    CyclicBarrier allInBackoff = new CyclicBarrier(callers);
    JustonceClient client =
        fixture
            .client()
            .testTiming(() -> fixture.now, pause -> awaitBarrier(allInBackoff), () -> 1)
            .build();
    List<Callable<Outcome>> calls = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      HttpRequest request = fixture.post().POST(BodyPublishers.ofString(String.valueOf(i))).build();
      calls.add(() -> client.send(request));
    }
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      List<Future<Outcome>> outcomes = threads.invokeAll(calls);
      for (int i = 0; i < callers; i++) {
        Outcome outcome = outcomes.get(i).get();
        assertThat(outcome.kind())
            .isEqualTo(i % 2 == 0 ? Outcome.Kind.UNKNOWN : Outcome.Kind.REFUSED);
        assertThat(outcome.key()).contains(outcome.text());
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(receivedKeys).hasSize(callers);
  }

  private static void awaitBarrier(CyclicBarrier barrier) throws InterruptedException {
    try {
      barrier.await();
    } catch (BrokenBarrierException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void anInvalidKeyIsNotSent() {
    JustonceClient client = fixture.client().build();
    HttpRequest request = fixture.post().build();
    for (String key : List.of("", "a b", "a,b", "a;b", "a\"b", "ä", "k".repeat(256))) {
      assertThatIllegalArgumentException().isThrownBy(() -> client.send(request, key));
      assertThatIllegalArgumentException().isThrownBy(() -> client.sendFirst(request, key));
    }
    HttpRequest.Builder requestWithKey = fixture.post().header("Idempotency-Key", "one");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.send(requestWithKey.build(), "two"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.send(requestWithKey.header("Idempotency-Key", "two").build()));
    assertThat(fixture.server.receivedRequests()).isEmpty();
    fixture.server.setScript(created());
    assertThat(client.send(request, "k".repeat(255)).kind()).isEqualTo(Outcome.Kind.DONE);
  }

  @Test
  void invalidSettingsAreRejected() {
    JustonceClient.Builder builder = JustonceClient.builder();
    HttpClient redirectingClient =
        HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    assertThatIllegalArgumentException().isThrownBy(() -> builder.http(redirectingClient));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.deadline(Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.tryTimeout(Duration.ofHours(25)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.keyHeader("no name"));
  }

  @Test
  void onlyTheFilterAndItsExceptionsNeedMoreThanTheJdkAndJackson() {
    assertThat(
            new ClassFileImporter()
                    .withImportOption(location -> !location.contains("/test-classes/"))
                    .importPackagesOf(JustonceClient.class)
                    .stream()
                    .filter(type -> !type.getName().matches(".*\\.(JustonceFilter.*|.*Exception)"))
                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(type -> !type.isPrimitive())
                    .map(type -> type.getName()))
        .isNotEmpty()
        .allMatch(
            name ->
                name.matches(
                    "(java|tools\\.jackson\\.core)\\..*|org\\.justonce\\.client\\.(?!JustonceFilter|.*Exception).*"));
  }
}
