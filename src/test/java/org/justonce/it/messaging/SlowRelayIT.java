package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.CallerCrowd;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.sql.Identifiers;
import org.justonce.throttle.Pace;

/**
 * Tests the relay, the job that sends outbox events to the broker. Here it has batch size 1 and
 * polls hourly, so it runs only when woken. {@link Pace} delays orders while the relay lags.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class SlowRelayIT {

  private static final int BACKLOG_SIZE = 50_000;

  /**
   * How many old events the test retries. A single event could be sent by chance, because the relay
   * also scans for old events by itself, at most every ten seconds.
   */
  private static final int REPETITIONS = 3;

  private final Site app;

  SlowRelayIT(TestBed bed) {
    PostgresDatabase database = bed.postgres().create("slow_relay");
    this.app =
        new Site(
            bed.start(
                ServerSetup.postgres("slow-relay", bed.testArchive(), database)
                    .with("justonce.outbox.batch", "1")
                    .with("justonce.outbox.poll-interval", "PT1H")),
            database.rows());
  }

  @AfterEach
  void deleteUnsentEvents() {
    app.rows().run("DELETE FROM outbox WHERE sent_at IS NULL");
  }

  @AfterAll
  void stopServer() {
    app.server().close();
  }

  @Test
  void ordersAreThrottledWhileTheRelayIsBehind() {
    app.rows()
        .run(
            """
            INSERT INTO outbox (id, stream, sequence, type, payload, created_at)
            SELECT id, id, 1, 'test', '{}', now()
            FROM (SELECT ? || lpad(to_hex(i), 12, '0') AS id FROM generate_series(1, %d) i) ids"""
                .formatted(BACKLOG_SIZE),
            Identifiers.next().substring(0, 24));
    try (CallerCrowd concurrentClients = new CallerCrowd(UUID.randomUUID().toString(), app)) {
      CompletableFuture<List<String>> orders = concurrentClients.placeAndPay(BACKLOG_SIZE);
      await("the relay lags")
          .until(() -> Metrics.of(app).value("justonce_outbox_behind_seconds") > 0);
      await("an order is delayed").until(() -> app.server().threadsIn(Pace.class.getName()) > 0);
      orders.cancel(true);
    }
  }

  @Test
  void aRetriedOldEventIsSentAlthoughScansStartAtRecentEvents() {
    for (int i = 1; i <= REPETITIONS; i++) {
      String event = "00000000-0000-7000-8000-00000000000" + i;
      app.rows()
          .run(
              """
              INSERT INTO outbox (id, stream, sequence, type, payload, created_at, parked_at)
              VALUES (?, ?, 1, 'test', '{}', now() - interval '1 day', now())""",
              event,
              event);
      Answer response =
          app.as(Api.OPERATOR)
              .post(Api.ADMIN + "/outbox-events/" + event + "/retry", "{\"reason\":\"a test\"}")
              .send();
      assertThat(response.json().getString("outcome")).isEqualTo("RETRIED");
      await("event " + i)
          .until(
              () ->
                  app.rows()
                          .count(
                              "SELECT COUNT(*) FROM outbox WHERE id = ? AND sent_at IS NOT NULL",
                              event)
                      == 1);
    }
  }
}
