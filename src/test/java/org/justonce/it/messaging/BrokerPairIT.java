package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerPair;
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
 * Tests failover between a primary and a backup broker on each application server, with TLS and
 * custom destination names.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class BrokerPairIT {
  private static final String PAYMENT_QUEUE = "test.PAYMENTS";

  @ParameterizedTest
  @EnumSource
  void theServerStartsOnTheBackupAndSurvivesFailbackFailoverAndARecreatedQueue(
      ServerKind kind, TestBed bed) throws IOException {
    String name = "pair_" + kind.name().toLowerCase(Locale.ROOT);
    PostgresDatabase database = bed.postgres().create(name);
    try (BrokerPair pair = new BrokerPair(BrokerPairIT::withCustomNames)) {
      pair.killPrimary();
      ServerSetup setup =
          pair.applyTo(ServerSetup.postgres(name, TestArchive.product(), database))
              .with("justonce.messages.prefix", "test.")
              .with("justonce.messages.payment-results-queue", "PAYMENTS");
      try (AppServer server = bed.launch(setup, kind)) {
        server.awaitReady();
        database.rows().run(TestArchive.products());
        Site app = new Site(server, database.rows());
        BrokerConsole brokerAdmin = new BrokerConsole(pair.url());
        assertMessagingWorks(app, pair);
        pair.failBack();
        assertMessagingWorks(app, pair);
        pair.killPrimary();
        assertMessagingWorks(app, pair);
        // WildFly may log TLS errors: until its consumers are replaced, its resource adapter also
        // tries the addresses that the brokers announce.
        if (kind != ServerKind.WILDFLY) {
          assertThat(server.log().lines().filter(line -> line.contains("PKIX path"))).isEmpty();
        }
        brokerAdmin.delete(PAYMENT_QUEUE);
        await("no consumers")
            .until(
                server::readiness,
                health -> health.replace("\"", "").contains("payment-results-consumers:0"));
        brokerAdmin.create(PAYMENT_QUEUE);
        assertMessagingWorks(app, pair);

        // Dead-letter a message after two deliveries.
        brokerAdmin.giveUpSoon(PAYMENT_QUEUE);
        try (PaymentQueue queue = PaymentQueue.at(pair.url(), PAYMENT_QUEUE)) {
          queue.send("poison", "no JSON");
        }
        await("the dead letter")
            .until(
                () -> app.as(Api.OPERATOR).get("/api/v1/admin/dead-letters").send().text(),
                list -> list.contains("poison"));
        assertThat(app.as(null).get("/asyncapi").send().text())
            .contains(PAYMENT_QUEUE, "test.justonce.order-events");
      }
    }
  }

  private static String withCustomNames(String configuration) {
    return configuration
        .replace("justonce.payment-results", PAYMENT_QUEUE)
        .replaceAll("DLQ|justonce\\.(order|stock)", "test.$0");
  }

  private static void assertMessagingWorks(Site app, BrokerPair pair) {
    String order = app.acme().newOrder();
    try (PaymentQueue queue = PaymentQueue.at(pair.url(), PAYMENT_QUEUE)) {
      queue.send(order, Settlement.of(order).asEvent());
    }
    await("the order is paid").until(() -> app.acme().statusOf(order), "PAID"::equals);
    await("all events are sent")
        .until(() -> app.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
    await("the server is healthy and consumes all queues")
        .until(
            app.server()::readiness,
            health ->
                health.replace("\"", "").contains("degraded:false")
                    && !health.replace("\"", "").contains("consumers:0"));
  }
}
