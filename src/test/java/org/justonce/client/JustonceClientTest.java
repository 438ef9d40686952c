package org.justonce.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.justonce.client.ScriptedServer.answer;
import static org.justonce.client.ScriptedServer.created;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.overloaded;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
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

/** What the client sends, and what it refuses to send. */
@Timeout(60)
class JustonceClientTest {

  @AutoClose private final Bench bench = new Bench();

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE"})
  void everyTrySendsTheSameEvenIfTheBodyCanBeReadOnlyOnce(String method) {
    InputStream once = new ByteArrayInputStream(Bench.BODY.getBytes(UTF_8));
    bench.server.play(hangUp(), overloaded(), created());
    HttpRequest request =
        bench
            .post()
            .method(method, BodyPublishers.ofInputStream(() -> once))
            .header("X-Two", "a")
            .header("X-Two", "b")
            .build();
    Outcome outcome = bench.client().build().send(request);
    assertThat(bench.server.seen())
        .hasSize(3)
        .allSatisfy(
            seen -> {
              assertThat(seen.method()).isEqualTo(method);
              assertThat(seen.uri()).hasToString("/orders?a=%20b");
              assertThat(seen.body()).isEqualTo(Bench.BODY);
              assertThat(seen.headers().get("X-Two")).containsExactly("a", "b");
              assertThat(seen.headers().get("Idempotency-Key"))
                  .containsExactly(outcome.key().orElseThrow());
            });
  }

  @Test
  void nothingIsSentIfTheBodyCannotBeRead() {
    JustonceClient client = bench.client().build();
    HttpRequest request = bench.post().POST(BodyPublishers.ofInputStream(() -> null)).build();
    assertThat(client.send(request).kind()).isEqualTo(Outcome.Kind.NOT_DONE);
    assertThat(client.send(request, "sent-before").kind()).isEqualTo(Outcome.Kind.UNKNOWN);
    assertThat(bench.server.seen()).isEmpty();
  }

  @Test
  void theDeadlineEndsABodyThatNeverComes() {
    HttpRequest request = bench.post().POST(BodyPublishers.fromPublisher(subscriber -> {})).build();
    Outcome outcome = bench.client().deadline(Duration.ofMillis(10)).build().send(request);
    assertThat(outcome.kind()).isEqualTo(Outcome.Kind.NOT_DONE);
    assertThat(outcome.failure()).containsInstanceOf(TimeoutException.class);
  }

  @Test
  void itAsksForNoCompression() {
    bench.server.play(created());
    bench.client().build().send(bench.post().header("accept-encoding", "gzip").build());
    assertThat(bench.server.seen().get(0).headers().get("Accept-Encoding")).isNull();
  }

  @Test
  void theKeyCanHaveAnotherHeader() {
    bench.server.play(hangUp(), created());
    JustonceClient client = bench.client().keyHeader("X-Request-ID").build();
    String made = client.send(bench.post().build()).key().orElseThrow();
    client.send(bench.post().header("X-Request-ID", "mine").build());
    assertThat(bench.server.seen())
        .extracting(seen -> seen.headers().getFirst("X-Request-ID"))
        .containsExactly(made, made, "mine");
    assertThat(bench.keys()).containsOnlyNulls();
  }

  @Test
  void callsAtTheSameTimeShareNeitherKeyNorDoubt() throws Exception {
    int callers = 8;
    Set<String> known = ConcurrentHashMap.newKeySet();
    bench.server.play(
        (request, exchange) -> {
          boolean first = known.add(request.key());
          boolean loses = Integer.parseInt(request.body()) % 2 == 0;
          (first ? (loses ? hangUp() : overloaded()) : answer(403, "text/plain", request.key()))
              .answer(request, exchange);
        });
    CyclicBarrier allPause = new CyclicBarrier(callers);
    JustonceClient client =
        bench.client().time(() -> bench.now, pause -> meet(allPause), () -> 1).build();
    List<Callable<Outcome>> calls = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      HttpRequest request = bench.post().POST(BodyPublishers.ofString(String.valueOf(i))).build();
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
    assertThat(known).hasSize(callers);
  }

  private static void meet(CyclicBarrier barrier) throws InterruptedException {
    try {
      barrier.await();
    } catch (BrokenBarrierException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aKeyThatTheServerWouldNotTakeIsNotSent() {
    JustonceClient client = bench.client().build();
    HttpRequest request = bench.post().build();
    for (String key : List.of("", "a b", "a,b", "a;b", "a\"b", "ä", "k".repeat(256))) {
      assertThatIllegalArgumentException().isThrownBy(() -> client.send(request, key));
      assertThatIllegalArgumentException().isThrownBy(() -> client.sendFirst(request, key));
    }
    HttpRequest.Builder keyed = bench.post().header("Idempotency-Key", "one");
    assertThatIllegalArgumentException().isThrownBy(() -> client.send(keyed.build(), "two"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.send(keyed.header("Idempotency-Key", "two").build()));
    assertThat(bench.server.seen()).isEmpty();
    bench.server.play(created());
    assertThat(client.send(request, "k".repeat(255)).kind()).isEqualTo(Outcome.Kind.DONE);
  }

  @Test
  void wrongSettingsAreRefused() {
    JustonceClient.Builder builder = JustonceClient.builder();
    HttpClient following =
        HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    assertThatIllegalArgumentException().isThrownBy(() -> builder.http(following));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.deadline(Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.tryTimeout(Duration.ofHours(25)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.keyHeader("no name"));
  }

  @Test
  void onlyTheFilterAndItsExceptionsNeedMoreThanTheJdk() {
    assertThat(
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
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
                    "java\\..*|org\\.justonce\\.client\\.(?!JustonceFilter|.*Exception).*"));
  }
}
