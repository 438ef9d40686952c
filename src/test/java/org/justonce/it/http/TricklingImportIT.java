package org.justonce.it.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Wire;

/** Pipes an import row by row, at far less than 500 bytes per second. */
@OwnServers
@Tag("proof")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TricklingImportIT {

  private static final int MAX_SLOW_CALLERS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private Site site;

  @BeforeAll
  void start(TestBed bed) {
    PostgresDatabase database = bed.postgres().create("trickling_import");
    ServerSetup setup =
        ServerSetup.postgres("trickling-import", TestArchive.product(), database)
            .with("justonce.http.max-slow-callers", String.valueOf(MAX_SLOW_CALLERS))
            .with("justonce.http.transfer-timeout", TIMEOUT.toString());
    site = new Site(bed.start(setup), database.rows());
  }

  @AfterAll
  void stop() {
    site.server().close();
  }

  @Test
  void theOnlySlowCallerMayTakeLongerThanTheTimeout() {
    try (Wire upload = beginImport()) {
      trickleForTwoTimeouts(upload);

      assertThat(upload.send("0\n\n").answer()).startsWith("HTTP/1.1 202");
    }
  }

  @Test
  void itGivesWayWhenTheSlotsBecomeScarce() {
    List<Wire> others = new ArrayList<>();
    try (Wire upload = beginImport()) {
      trickleForTwoTimeouts(upload);
      assertThat(droppedCallers()).isZero();

      for (int i = 0; i < MAX_SLOW_CALLERS; i++) {
        others.add(beginImport());
      }
      await()
          .pollInterval(Duration.ofMillis(500))
          .until(
              () -> {
                others.forEach(TricklingImportIT::sendRow);
                return droppedCallers() > 0 || !sendRowIfOpen(upload);
              });

      assertThat(upload.answer()).matches("(?s)HTTP/1.1 408.*|");
      assertThat(others)
          .allSatisfy(other -> assertThat(other.send("0\n\n").answer()).startsWith("HTTP/1.1 202"));
    } finally {
      others.forEach(Wire::close);
    }
  }

  private double droppedCallers() {
    return Metrics.of(site).value("justonce_slow_callers_dropped_total");
  }

  private Wire beginImport() {
    Wire upload =
        Wire.to(site.server())
            .send(
                """
                POST /api/v1/products/import HTTP/1.1
                Host: shop
                Authorization: Bearer %s
                Content-Type: text/csv
                Connection: close
                Transfer-Encoding: chunked

                """
                    .formatted(Api.OPERATOR));
    sendChunk(upload, "sku,name,currency,price\n");
    return upload;
  }

  private static void trickleForTwoTimeouts(Wire upload) {
    long endNanos = System.nanoTime() + 2 * TIMEOUT.toNanos();
    await()
        .atMost(TIMEOUT.multipliedBy(10))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              sendRow(upload);
              return System.nanoTime() - endNanos > 0;
            });
  }

  private static boolean sendRowIfOpen(Wire upload) {
    try {
      sendRow(upload);
      return true;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  private static void sendRow(Wire upload) {
    sendChunk(upload, UUID.randomUUID() + ",Tea,EUR,1.00\n");
  }

  private static void sendChunk(Wire upload, String text) {
    upload.send("%x\r\n%s\r\n".formatted(text.length(), text).getBytes(UTF_8));
  }
}
