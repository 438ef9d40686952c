package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.ConditionTimeoutException;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.archive.campaign.KillPoint;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.SkewedClock;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestBed;

/**
 * A server of a campaign, and the ways to and from it.
 *
 * @param name in tables
 * @param server the process
 * @param front the way of the clients to it
 * @param ways from it to the database and the broker, where those are processes of their own
 * @param clock its wall clock, where that can be set
 * @param killAt the beginning of the names of the files that arm its {@link KillPoint}s
 */
record CampaignNode(
    String name,
    AppServer server,
    TcpProxy front,
    List<TcpProxy> ways,
    Optional<SkewedClock> clock,
    String killAt) {

  /** A point that is not passed for so long is not waited for. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final Duration LONGEST_START = Duration.ofMinutes(1);

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** Begins to start a server; {@link AppServer#awaitReady()} waits for it. */
  static CampaignNode launch(TestBed bed, ServerSetup setup, List<TcpProxy> ways) {
    String killAt = ServerFolder.ofTests().resolve("kill-" + setup.name() + "-").toString();
    for (KillPoint point : KillPoint.values()) {
      disarm(point, killAt);
    }
    AppServer server = bed.launch(setup.with("justonce.test.kill-at", killAt));
    TcpProxy front = bed.keep(TcpProxy.to(setup.httpPort()));
    return new CampaignNode(setup.name(), server, front, List.copyOf(ways), setup.clock(), killAt);
  }

  /** As clients reach it. */
  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + front.port() + path);
  }

  /** The ways that can break. */
  List<TcpProxy> allWays() {
    List<TcpProxy> all = new ArrayList<>(ways);
    all.add(front);
    return all;
  }

  /**
   * Lets the server end at the point.
   *
   * @return whether it has; if it did not pass the point in time, it is killed from outside
   */
  boolean killAt(KillPoint point) {
    try {
      return isReached(point, server::hasEnded);
    } finally {
      server.kill();
    }
  }

  /**
   * Lets the server stand still, in a leased operation, for so long.
   *
   * @return whether there was one; if there was none in time, it stands still somewhere else
   */
  boolean pauseInLeasedOperation(Duration duration) {
    KillPoint point = KillPoint.LEASED_WORKING;
    try {
      return isReached(point, () -> Files.notExists(point.file(killAt)));
    } finally {
      server.pause();
      LockSupport.parkNanos(duration.toNanos());
      server.resume();
    }
  }

  private boolean isReached(KillPoint point, Callable<Boolean> condition) {
    try {
      Files.createFile(point.file(killAt));
      await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).until(condition);
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      disarm(point, killAt);
    }
  }

  /**
   * Takes all connections of the server's pool for so long, as soon as it serves.
   *
   * @return whether the server has done so
   */
  boolean fillPool(Duration duration) {
    HttpRequest request =
        HttpRequest.newBuilder(server.uri("/api/v1/test/pool?millis=" + duration.toMillis()))
            .header("Authorization", "Bearer " + Api.ACME)
            .timeout(duration.plus(PATIENCE))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      await().atMost(LONGEST_START).until(() -> isDone(request));
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    }
  }

  private static boolean isDone(HttpRequest request) throws InterruptedException {
    try {
      return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  /** Ends the server, and takes its disk away. */
  void close() {
    server.close();
    server.setup().disk().ifPresent(SmallDisk::close);
  }

  private static void disarm(KillPoint point, String killAt) {
    UncheckedIo.run(() -> Files.deleteIfExists(point.file(killAt)));
  }
}
