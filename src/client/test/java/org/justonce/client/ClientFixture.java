package org.justonce.client;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.justonce.client.ScriptedServer.Step;

/** A scripted server, and clients whose clock advances only during a backoff. */
final class ClientFixture implements AutoCloseable {

  static final String BODY = "{\"name\":\"Grüner Tee\"}";

  /** Long, because the last attempt times out after a tenth of the deadline in real time. */
  static final Duration DEADLINE = Duration.ofSeconds(100);

  final ScriptedServer server = new ScriptedServer();
  final List<Duration> backoffs = new CopyOnWriteArrayList<>();
  volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
  volatile double jitterFraction = 1;
  volatile RetrySchedule.Sleeper duringBackoff = pause -> {};

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Returns a builder for a client that makes at most four attempts: at 0, 30, 60 and 90 s. */
  JustonceClient.Builder client() {
    return JustonceClient.builder()
        .http(http)
        .deadline(DEADLINE)
        .backoff(Duration.ofSeconds(30), Duration.ofSeconds(30))
        .testTiming(() -> now, this::sleep, () -> jitterFraction);
  }

  private synchronized void sleep(Duration pause) throws InterruptedException {
    backoffs.add(pause);
    now = now.plus(pause);
    duringBackoff.sleep(pause);
  }

  HttpRequest.Builder post() {
    return HttpRequest.newBuilder(server.uri().resolve("/orders?a=%20b"))
        .POST(HttpRequest.BodyPublishers.ofString(BODY));
  }

  Outcome send(Step... script) {
    server.setScript(script);
    return client().build().send(post().build());
  }

  List<String> receivedKeys() {
    return server.receivedRequests().stream().map(ScriptedServer.ReceivedRequest::key).toList();
  }

  @Override
  public void close() {
    server.close();
  }
}
