package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests a split brain: the primary of a replicated broker pair without a quorum freezes, and
 * resumes after the backup has taken over.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class BrokerSplitIT {
  private static final Duration MAX_RECOVERY_TIME = Duration.ofSeconds(30);

  private BrokerPair pair;
  private Site app;

  @ParameterizedTest
  @EnumSource
  void theBackupTakesOverAndTheSurvivingBrokerGetsAllEvents(ServerKind kind, TestBed bed)
      throws IOException {
    String name = "split_" + kind.name().toLowerCase(Locale.ROOT);
    PostgresDatabase database = bed.postgres().create(name);
    try (BrokerPair brokers = BrokerPair.withoutQuorum();
        AppServer server =
            bed.launch(
                brokers.applyTo(ServerSetup.postgres(name, TestArchive.product(), database)),
                kind)) {
      pair = brokers;
      EventSubscription primarySubscription = EventSubscription.open(pair.primary.url(), "shop");
      server.awaitReady();
      database.rows().run(TestArchive.products());
      app = new Site(server, database.rows());

      assertPausedQueueIsDetected();
      assertBackupTakesOver(kind);
      assertSplitIsDetectedAndBothBrokersAreConsumed();

      // Test the worst case: stop the broker that has all events since the freeze.
      pair.backup.kill();
      Set<String> eventIds = new HashSet<>();
      await("the primary has delivered all events")
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofSeconds(2))
          .until(
              () -> {
                primarySubscription.take().forEach(event -> eventIds.add(event.getString("id")));
                return eventIds.size() == app.rows().count("SELECT COUNT(*) FROM outbox");
              });
      awaitHealth("degraded:false");
      assertThat(Metrics.of(app).value("justonce_broker_split")).isZero();
      assertThat(app.rows().count("SELECT COUNT(*) FROM event_resend")).isOne();
      assertThat(app.rows().count("SELECT COUNT(*) FROM payment")).isEqualTo(4);
    }
  }

  private void assertPausedQueueIsDetected() {
    awaitHealth("degraded:false");
    BrokerConsole brokerAdmin = new BrokerConsole(pair.primary.url());
    brokerAdmin.call("queue." + PaymentQueue.RESULTS, "pause");
    String order = placeOrderAndPayVia(pair.primary);
    awaitHealth("degraded:true");
    brokerAdmin.call("queue." + PaymentQueue.RESULTS, "resume");
    await("the order is paid").until(() -> isPaid(order));
    awaitHealth("degraded:false");
  }

  private void assertBackupTakesOver(ServerKind kind) {
    orderAt(pair.primary, "P-1");
    await("the reply is sent").until(this::allRepliesSent);
    pair.primary.pause();
    // make the reply look old, so that it would get a long backoff
    app.rows().run("UPDATE reply SET due_at = now(), asked_at = asked_at - interval '10 minutes'");
    app.acme().newOrder();
    pair.freezePrimary();
    long takeoverNs = System.nanoTime();
    String order = placeOrderAndPayVia(pair.backup);

    assertRecoversInTime(kind + ": payment", takeoverNs, () -> isPaid(order));
    assertRecoversInTime(kind + ": events", takeoverNs, this::allEventsSent);
    assertRecoversInTime(kind + ": reply", takeoverNs, this::allRepliesSent);
    assertRecoversInTime(
        kind + ": order by message", takeoverNs, () -> orderAt(pair.backup, "P-2") == 201);
    awaitHealth("degraded:false");
  }

  private void assertSplitIsDetectedAndBothBrokersAreConsumed() {
    // probing the frozen primary is slow; if it resumed during the probe, the server would
    // miss the takeover
    List<String> backupAddress = List.of("127.0.0.1:" + pair.backup.port());
    await("the server has recorded the backup as the active broker")
        .until(() -> app.rows().run("SELECT address FROM broker_term").equals(backupAddress));
    pair.primary.resume();
    awaitHealth("split:true");
    awaitHealth("degraded:true");
    assertThat(Metrics.of(app).value("justonce_broker_split")).isOne();
    assertThat(app.server().log().lines().filter(line -> line.contains("Both brokers are active")))
        .singleElement(STRING)
        .contains("Stop 127.0.0.1:" + pair.primary.port());
    String primaryOrder = placeOrderAndPayVia(pair.primary);
    String backupOrder = placeOrderAndPayVia(pair.backup);
    await("both payments").until(() -> isPaid(primaryOrder) && isPaid(backupOrder));
    await("all events are sent").until(this::allEventsSent);
  }

  private static void assertRecoversInTime(
      String description, long takeoverNs, Callable<Boolean> isDone) {
    await(description).until(isDone);
    Duration elapsed = Duration.ofNanos(System.nanoTime() - takeoverNs);
    System.out.printf(
        "%s within %.1f s of the takeover%n", description, elapsed.toMillis() / 1000.0);
    assertThat(elapsed).as(description).isLessThan(MAX_RECOVERY_TIME);
  }

  /** Sends an order to this broker, and returns the status of the reply. */
  private static int orderAt(BrokerProcess broker, String id) {
    String order =
        """
        {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}""";
    try (MessagePartner partner =
        MessagePartner.at(broker.url(), BrokerUsers.PARTNER, "answers." + id)) {
      return partner
          .request("justonce.orders", id, order.formatted(id, TestArchive.sku(1)))
          .status();
    }
  }

  private String placeOrderAndPayVia(BrokerProcess broker) {
    String order = app.acme().newOrder();
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      queue.send(order, Settlement.of(order).asEvent());
    }
    return order;
  }

  private boolean isPaid(String order) {
    return app.rows().count("SELECT COUNT(*) FROM payment WHERE order_id = ?", order) > 0;
  }

  private boolean allEventsSent() {
    return app.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0;
  }

  private boolean allRepliesSent() {
    return app.rows().count("SELECT COUNT(*) FROM reply WHERE due_at IS NOT NULL") == 0;
  }

  private void awaitHealth(String field) {
    await(field)
        .pollInterval(Duration.ofMillis(500))
        .until(app.server()::readiness, health -> health.replace("\"", "").contains(field));
  }
}
