package org.justonce.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Waits until Justonce is ready. It prints why it waits, and again whenever that changes. */
final class ServerWait {

  static final String PORT_ADVICE = "see \"If a port is taken\" in src/docs/reference/settings.md.";

  /** A starting server can show each of these for a while, so none ends the wait by itself. */
  private enum Cause {
    NOT_LISTENING(
        "nothing listens there",
        "Start it with ./mvnw liberty:run, or set JUSTONCE_HTTP_PORT if it has another port."),
    OTHER_PROGRAM(
        "something listens there that does not respond like Justonce",
        "Stop that program and restart ./mvnw liberty:run, or " + PORT_ADVICE),
    SILENT(
        "something listens there, but does not respond",
        "Stop that program and restart ./mvnw liberty:run, or " + PORT_ADVICE),
    NOT_READY(
        "it is not ready",
        "Fix the error that ./mvnw liberty:run has printed. /health/ready names a failing check.");

    private final String description;
    private final String remedy;

    Cause(String description, String remedy) {
      this.description = description;
      this.remedy = remedy;
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI server;
  private final Duration listenTimeout;
  private final Duration probeTimeout;
  private final PrintStream out;
  private final LongSupplier nanoClock;
  private Cause lastCause;
  private long lastCauseSinceNanos;

  /**
   * Creates a wait that has not asked the server yet.
   *
   * @param listenTimeout how long to wait while nothing listens at the server's address
   * @param probeTimeout how long to wait for one response of the server
   */
  ServerWait(
      URI server,
      Duration listenTimeout,
      Duration probeTimeout,
      PrintStream out,
      LongSupplier nanoClock) {
    this.server = server;
    this.listenTimeout = listenTimeout;
    this.probeTimeout = probeTimeout;
    this.out = out;
    this.nanoClock = nanoClock;
  }

  /**
   * Asks the server once.
   *
   * @throws DemoException with the cause and its remedy, if one cause has lasted too long
   */
  boolean isReady() {
    Cause cause = probe().orElse(null);
    if (cause == null) {
      return true;
    }
    long nowNanos = nanoClock.getAsLong();
    if (cause != lastCause) {
      lastCauseSinceNanos = nowNanos;
    }
    if (nowNanos - lastCauseSinceNanos >= timeout(cause).toNanos()) {
      throw new DemoException(
          "It gave up on Justonce at %s: %s. %s"
              .formatted(server, cause.description, cause.remedy));
    }
    if (cause != lastCause) {
      out.printf(
          "Waiting for Justonce at %s (./mvnw liberty:run starts it): %s.%n",
          server, cause.description);
      lastCause = cause;
    }
    return false;
  }

  private Duration timeout(Cause cause) {
    return switch (cause) {
      case NOT_LISTENING -> listenTimeout;
      case OTHER_PROGRAM -> Duration.ofMinutes(1);
      case SILENT, NOT_READY -> Duration.ofMinutes(5);
    };
  }

  /** Other servers have this health path too, but Justonce's has a check named "schema". */
  private Optional<Cause> probe() {
    HttpRequest request =
        HttpRequest.newBuilder(server.resolve("/health/ready")).timeout(probeTimeout).build();
    try {
      HttpResponse<String> health = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (health.statusCode() == 200 && health.body().contains("\"schema\"")) {
        return Optional.empty();
      }
      boolean isDown = health.statusCode() == 503 && health.body().contains("\"checks\"");
      return Optional.of(isDown ? Cause.NOT_READY : Cause.OTHER_PROGRAM);
    } catch (ConnectException e) {
      return Optional.of(Cause.NOT_LISTENING);
    } catch (IOException e) {
      return Optional.of(e instanceof HttpTimeoutException ? Cause.SILENT : Cause.OTHER_PROGRAM);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("It was interrupted.", e);
    }
  }
}
