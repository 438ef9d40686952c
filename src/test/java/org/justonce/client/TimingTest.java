package org.justonce.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.client.Outcome.Kind.DONE;
import static org.justonce.client.Outcome.Kind.NOT_DONE;
import static org.justonce.client.Outcome.Kind.UNKNOWN;
import static org.justonce.client.ScriptedServer.created;
import static org.justonce.client.ScriptedServer.halfAnAnswer;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.overloaded;
import static org.justonce.client.ScriptedServer.silence;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pauses, timeouts, the deadline and interrupts. */
@Timeout(60)
class TimingTest {

  private static final Duration NEVER = Duration.ofHours(1);

  private final Bench bench = new Bench();

  @AfterEach
  void end() {
    Thread.interrupted();
    bench.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "0, 500", "0.5, 750"})
  void pausesDoubleUpToTheLongestAndHaveJitter(double random, long firstMillis) {
    bench.random = random;
    bench.server.play(overloaded(), overloaded(), overloaded(), overloaded(), created());
    bench.client().backoff(ofSeconds(1), ofSeconds(5)).build().send(bench.post().build());
    Duration first = ofMillis(firstMillis);
    assertThat(bench.pauses)
        .containsExactly(
            first, first.multipliedBy(2), first.multipliedBy(4), first.multipliedBy(5));
  }

  @Test
  void theDoublingDoesNotOverflow() {
    Schedule schedule =
        new Schedule(
            NEVER, ofSeconds(1), ofMillis(1), ofSeconds(5), () -> bench.now, pause -> {}, () -> 1);
    assertThat(schedule.pause(5_000, Duration.ZERO, NEVER)).contains(ofSeconds(5));
  }

  @Test
  void theLastPauseIsCutSoThatTheLastTryHasTime() {
    bench.server.play(overloaded());
    bench.client().backoff(ofSeconds(70), ofSeconds(70)).build().send(bench.post().build());
    assertThat(bench.pauses).containsExactly(ofSeconds(70), ofSeconds(20));
  }

  @Test
  void jitterComesOnTopOfRetryAfter() {
    Outcome outcome = bench.send(overloaded().with("Retry-After", "7"), created());
    assertThat(outcome.kind()).isEqualTo(DONE);
    assertThat(bench.pauses).containsExactly(ofSeconds(37));
  }

  @ParameterizedTest
  @ValueSource(strings = {"91", "99999999999999999999999", "Fri, 31 Dec 9999 23:59:59 GMT"})
  void aRetryAfterBeyondTheDeadlineEndsTheCallAtOnce(String value) {
    Outcome outcome = bench.send(overloaded().with("Retry-After", value), created());
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.retryAfter().orElseThrow()).isGreaterThan(ofSeconds(90));
    assertThat(bench.pauses).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "120 | none | PT2M",
        "Tue, 01 Jan 2030 00:00:09 GMT | none | PT9S",
        "Sun, 06 Nov 1994 08:49:40 GMT | Sun, 06 Nov 1994 08:49:37 GMT | PT3S",
        "Sun, 06 Nov 1994 08:49:40 GMT | none | PT0S",
        "-1 | none |",
        "soon | none |"
      })
  void retryAfterIsSecondsOrADateByTheServersClock(String value, String date, Duration expected) {
    HttpHeaders headers =
        HttpHeaders.of(
            Map.of("Retry-After", List.of(value), "Date", List.of(date)), (a, b) -> true);
    assertThat(RetryAfter.of(headers, bench.now).orElse(null)).isEqualTo(expected);
  }

  @Test
  void noTryStartsAfterAPauseThatOverranTheDeadline() {
    bench.duringPause = pause -> bench.now = bench.now.plus(Bench.DEADLINE);
    Outcome outcome = bench.send(overloaded(), created());
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.tries()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"try", "request", "deadline"})
  void eachTimeoutEndsABodyThatStalls(String limit) {
    bench.server.play(halfAnAnswer(silence()));
    JustonceClient.Builder client =
        bench.client().deadline(NEVER).tryTimeout(NEVER).backoff(NEVER, NEVER);
    HttpRequest.Builder request = bench.post();
    switch (limit) {
      case "try" -> client.tryTimeout(ofMillis(200));
      case "request" -> request.timeout(ofMillis(200));
      default -> client.deadline(ofMillis(200));
    }
    bench.duringPause = pause -> bench.now = bench.now.plus(NEVER);
    Outcome outcome = client.build().send(request.build());
    assertThat(outcome.kind()).isEqualTo(UNKNOWN);
    assertThat(outcome.failure()).containsInstanceOf(HttpTimeoutException.class);
  }

  @Test
  void aTryThatTimedOutClosesItsConnection() throws Exception {
    try (ServerSocket listener =
        new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
      URI uri = URI.create("http://127.0.0.1:" + listener.getLocalPort());
      bench.duringPause = pause -> bench.now = bench.now.plus(NEVER);
      JustonceClient client = bench.client().tryTimeout(ofSeconds(8)).build();
      CompletableFuture<Outcome> outcome =
          CompletableFuture.supplyAsync(() -> client.send(bench.post().uri(uri).build()));
      listener.setSoTimeout(30_000);
      try (Socket connection = listener.accept()) {
        connection.setSoTimeout(30_000);
        assertThat(new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
            .endsWith(Bench.BODY);
      }
      assertThat(outcome.get().kind()).isEqualTo(UNKNOWN);
    }
  }

  @Test
  void anInterruptedThreadSendsNothing() {
    bench.server.play(created());
    JustonceClient client = bench.client().build();
    Thread.currentThread().interrupt();
    Outcome outcome = client.send(bench.post().build());
    assertThat(Thread.interrupted()).isTrue();
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.tries()).isZero();
  }

  @Test
  void anInterruptDuringATryLeavesItUnknown() {
    Thread caller = Thread.currentThread();
    Outcome outcome =
        bench.send(
            (request, exchange) -> {
              caller.interrupt();
              silence().answer(request, exchange);
            });
    assertThat(Thread.interrupted()).isTrue();
    assertThat(outcome.kind()).isEqualTo(UNKNOWN);
    assertThat(outcome.failure()).containsInstanceOf(InterruptedException.class);
    assertThat(bench.keys()).containsExactly(outcome.key().orElseThrow());
    assertThat(bench.pauses).isEmpty();
  }

  @Test
  void anInterruptDuringAPauseKeepsWhatIsKnown() {
    bench.duringPause =
        pause -> {
          throw new InterruptedException();
        };
    assertThat(bench.send(overloaded(), created()).kind()).isEqualTo(NOT_DONE);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(bench.send(hangUp(), created()).kind()).isEqualTo(UNKNOWN);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void theListenerIsToldOfEachRetryAndNotOfTheEnd() {
    List<Outcome.Kind> told = new ArrayList<>();
    bench.server.play(overloaded(), hangUp());
    bench.client().onRetry(soFar -> told.add(soFar.kind())).build().send(bench.post().build());
    assertThat(told).containsExactly(NOT_DONE, UNKNOWN, UNKNOWN);
  }
}
