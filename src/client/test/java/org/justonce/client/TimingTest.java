package org.justonce.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.client.Outcome.Kind.DONE;
import static org.justonce.client.Outcome.Kind.NOT_DONE;
import static org.justonce.client.Outcome.Kind.UNKNOWN;
import static org.justonce.client.ScriptedServer.created;
import static org.justonce.client.ScriptedServer.hangUp;
import static org.justonce.client.ScriptedServer.neverRespond;
import static org.justonce.client.ScriptedServer.overloaded;
import static org.justonce.client.ScriptedServer.partialResponse;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client's backoff, timeouts, deadline and handling of interrupts. */
@Timeout(60)
@Tag("landing")
class TimingTest {

  private static final Duration ONE_HOUR = Duration.ofHours(1);

  private final ClientFixture fixture = new ClientFixture();

  @AfterEach
  void tearDown() {
    Thread.interrupted();
    fixture.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "0, 500", "0.5, 750"})
  void theBackoffDoublesUpToItsMaximumAndHasJitter(double random, long firstMillis) {
    fixture.jitterFraction = random;
    fixture.server.setScript(overloaded(), overloaded(), overloaded(), overloaded(), created());
    fixture.client().backoff(ofSeconds(1), ofSeconds(5)).build().send(fixture.post().build());
    Duration first = ofMillis(firstMillis);
    assertThat(fixture.backoffs)
        .containsExactly(
            first, first.multipliedBy(2), first.multipliedBy(4), first.multipliedBy(5));
  }

  @Test
  void theDoublingDoesNotOverflow() {
    RetrySchedule schedule =
        new RetrySchedule(
            ONE_HOUR,
            ofSeconds(1),
            ofMillis(1),
            ofSeconds(5),
            () -> fixture.now,
            backoff -> {},
            () -> 1);
    assertThat(schedule.backoff(5_000, Duration.ZERO, ONE_HOUR)).contains(ofSeconds(5));
  }

  @Test
  void theLastBackoffIsShortenedSoThatTheLastAttemptHasTime() {
    fixture.server.setScript(overloaded());
    fixture.client().backoff(ofSeconds(70), ofSeconds(70)).build().send(fixture.post().build());
    assertThat(fixture.backoffs).containsExactly(ofSeconds(70), ofSeconds(20));
  }

  @Test
  void jitterComesOnTopOfRetryAfter() {
    Outcome outcome = fixture.send(overloaded().with("Retry-After", "7"), created());
    assertThat(outcome.kind()).isEqualTo(DONE);
    assertThat(fixture.backoffs).containsExactly(ofSeconds(37));
  }

  @ParameterizedTest
  @ValueSource(strings = {"91", "99999999999999999999999", "Fri, 31 Dec 9999 23:59:59 GMT"})
  void aRetryAfterBeyondTheDeadlineEndsTheCallAtOnce(String value) {
    Outcome outcome = fixture.send(overloaded().with("Retry-After", value), created());
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.retryAfter().orElseThrow()).isGreaterThan(ofSeconds(90));
    assertThat(fixture.backoffs).isEmpty();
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
    assertThat(RetryAfter.of(headers, fixture.now).orElse(null)).isEqualTo(expected);
  }

  @Test
  void noAttemptStartsAfterABackoffThatOverranTheDeadline() {
    fixture.duringBackoff = backoff -> fixture.now = fixture.now.plus(ClientFixture.DEADLINE);
    Outcome outcome = fixture.send(overloaded(), created());
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.tries()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"try", "request", "deadline"})
  void eachTimeoutEndsABodyThatStalls(String limit) {
    fixture.server.setScript(partialResponse(neverRespond()));
    JustonceClient.Builder client =
        fixture.client().deadline(ONE_HOUR).tryTimeout(ONE_HOUR).backoff(ONE_HOUR, ONE_HOUR);
    HttpRequest.Builder request = fixture.post();
    switch (limit) {
      case "try" -> client.tryTimeout(ofMillis(200));
      case "request" -> request.timeout(ofMillis(200));
      default -> client.deadline(ofMillis(200));
    }
    fixture.duringBackoff = backoff -> fixture.now = fixture.now.plus(ONE_HOUR);
    Outcome outcome = client.build().send(request.build());
    assertThat(outcome.kind()).isEqualTo(UNKNOWN);
    assertThat(outcome.failure()).containsInstanceOf(HttpTimeoutException.class);
  }

  @Test
  void anAttemptThatTimedOutClosesItsConnection() throws Exception {
    try (ServerSocket listener =
        new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
      URI uri = URI.create("http://127.0.0.1:" + listener.getLocalPort());
      fixture.duringBackoff = backoff -> fixture.now = fixture.now.plus(ONE_HOUR);
      JustonceClient client = fixture.client().tryTimeout(ofSeconds(8)).build();
      CompletableFuture<Outcome> outcome =
          CompletableFuture.supplyAsync(() -> client.send(fixture.post().uri(uri).build()));
      listener.setSoTimeout(30_000);
      try (Socket connection = listener.accept()) {
        connection.setSoTimeout(30_000);
        assertThat(new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
            .endsWith(ClientFixture.BODY);
      }
      assertThat(outcome.get().kind()).isEqualTo(UNKNOWN);
    }
  }

  @Test
  void anInterruptedThreadSendsNothing() {
    fixture.server.setScript(created());
    JustonceClient client = fixture.client().build();
    Thread.currentThread().interrupt();
    Outcome outcome = client.send(fixture.post().build());
    assertThat(Thread.interrupted()).isTrue();
    assertThat(outcome.kind()).isEqualTo(NOT_DONE);
    assertThat(outcome.tries()).isZero();
  }

  @Test
  void anInterruptDuringAnAttemptLeavesTheOutcomeUnknown() {
    Thread caller = Thread.currentThread();
    Outcome outcome =
        fixture.send(
            (request, exchange) -> {
              caller.interrupt();
              neverRespond().respond(request, exchange);
            });
    assertThat(Thread.interrupted()).isTrue();
    assertThat(outcome.kind()).isEqualTo(UNKNOWN);
    assertThat(outcome.failure()).containsInstanceOf(InterruptedException.class);
    assertThat(fixture.receivedKeys()).containsExactly(outcome.key().orElseThrow());
    assertThat(fixture.backoffs).isEmpty();
  }

  @Test
  void anInterruptDuringABackoffReturnsTheOutcomeSoFar() {
    fixture.duringBackoff =
        backoff -> {
          throw new InterruptedException();
        };
    assertThat(fixture.send(overloaded(), created()).kind()).isEqualTo(NOT_DONE);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(fixture.send(hangUp(), created()).kind()).isEqualTo(UNKNOWN);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void theListenerIsCalledForEachRetryButNotForTheFinalOutcome() {
    List<Outcome.Kind> reportedKinds = new ArrayList<>();
    fixture.server.setScript(overloaded(), hangUp());
    fixture
        .client()
        .onRetry(outcome -> reportedKinds.add(outcome.kind()))
        .build()
        .send(fixture.post().build());
    assertThat(reportedKinds).containsExactly(NOT_DONE, UNKNOWN, UNKNOWN);
  }
}
