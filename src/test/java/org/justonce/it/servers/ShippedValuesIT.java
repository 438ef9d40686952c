package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.DeadHost;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests a node with the shipped WAR and the defaults that other tests replace. Its first database
 * host drops packets, and its database has {@code synchronous_commit} off.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class ShippedValuesIT {

  private static final String GATEWAY_KEY = "key-for-the-gateway";

  @AutoClose private final DeadHost firstHost;
  @AutoClose private final BackendStub service;
  @AutoClose private final AppServer server;
  private final Site site;

  ShippedValuesIT(TestBed bed) throws IOException {
    firstHost = DeadHost.droppingPackets();
    service = new BackendStub();
    PostgresDatabase database = bed.postgres().create("shipped_values");
    database.rows().run("ALTER DATABASE shipped_values SET synchronous_commit = off");
    server =
        bed.start(
            ServerSetup.postgres(
                    "shipped-values",
                    TestArchive.product(),
                    database.viaPort(List.of(firstHost.port(), database.port())))
                .withShippedValues()
                .with("justonce.gateway.routes.shop.url", service.url("/api/")));
    site = new Site(server, database.rows());
    site.rows().run(TestArchive.products());
    ApiKeys.add(site.rows(), GATEWAY_KEY, "acme", "gateway");
  }

  @Test
  void anOrderCommitsDurably() {
    site.rows().run("CREATE TABLE seen (setting text)");
    site.rows()
        .run(
            "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN INSERT INTO seen VALUES (current_setting('synchronous_commit')); RETURN NEW; END $$");
    site.rows().run("CREATE TRIGGER note AFTER INSERT ON order_line EXECUTE FUNCTION note()");

    site.acme().newOrder();

    assertThat(site.rows().run("SELECT DISTINCT setting FROM seen")).containsExactly("on");
  }

  @Test
  void aRetryThroughTheGatewayIsReplayed() {
    String id = UUID.randomUUID().toString();
    Call booking = site.as(GATEWAY_KEY).post("/gateway/shop/" + id, "{}").key(id);
    Answer first = booking.send();

    assertThat(first.status()).isBetween(200, 201);
    assertThat(booking.send().isReplay()).isTrue();
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void wrongKeysAreSlowedDownAndAKnownKeyStillWorks() {
    site.acme().newOrder();
    site.as(GATEWAY_KEY).get(Api.ORDERS).send(); // So that the other tests are not locked out.

    await()
        .until(() -> site.as("wrong-" + UUID.randomUUID()).get(Api.ORDERS).send().status() == 429);

    assertThat(site.acme().get(Api.ORDERS).send().status()).isEqualTo(200);
  }

  @Test
  void anUnpaidOrderExpires() {
    String order = site.acme().newOrder();

    site.rows().run("UPDATE customer_order SET expires_at = created_at WHERE id = ?", order);

    await().until(() -> site.acme().statusOf(order).equals("EXPIRED"));
  }

  /** A sequence counts the attempts, since it does not roll back. */
  @Test
  void aPaymentThatFailsThreeTimesIsBookedOnce() {
    String order = site.acme().newOrder();
    site.rows().run("CREATE SEQUENCE attempt");
    site.rows()
        .run(
            "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN IF nextval('attempt') <= 3 THEN RAISE 'not yet'; END IF; RETURN NEW; END $$");
    site.rows()
        .run("CREATE TRIGGER fail BEFORE INSERT ON payment FOR EACH ROW EXECUTE FUNCTION fail()");

    try (PaymentQueue queue = site.queue()) {
      queue.send(order, Settlement.of(order).asEvent());
      await().until(() -> site.acme().statusOf(order).equals("PAID"));
      assertThat(queue.deadMessages()).isEmpty();
    }
    assertThat(site.rows().payments(order)).isOne();
  }
}
