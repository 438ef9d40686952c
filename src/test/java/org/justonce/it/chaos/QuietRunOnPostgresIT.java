package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JdbcRows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** {@link QuietRunContract}, and messages that are disturbed one by one. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@Tag("messages")
class QuietRunOnPostgresIT extends QuietRunContract {

  private static final int ATTEMPTS = 2;
  private static final int CONNECTIONS = 12;
  private static final int GOOD = 30;
  private static final Duration DROUGHT = Duration.ofSeconds(3);

  private final TestBed bed;

  QuietRunOnPostgresIT(TestBed bed) {
    super(
        site(bed, bed.postgres().create("quiet")),
        "Using PostgreSQL 19.0 which is newer than the version Flyway has been verified with");
    this.bed = bed;
  }

  private static Site site(TestBed bed, PostgresDatabase database) {
    ServerSetup setup =
        ServerSetup.postgres("quiet-postgres", bed.testArchive(), database)
            .with("justonce.broker.max-delivery-attempts", String.valueOf(ATTEMPTS))
            .with("justonce.broker.redelivery-delay", "PT30S")
            // an empty pool turns those who wait away one by one, so a drought can last a minute
            .with("justonce.transaction.timeout", "2m")
            .with("justonce.db.abandon.timeout", "3m")
            .with("justonce.db.pool.size", String.valueOf(CONNECTIONS))
            .with("justonce.idempotency.max-concurrent", String.valueOf(CONNECTIONS));
    return new Site(bed.start(setup), database.rows());
  }

  private DataSource database() {
    return ((JdbcRows) site.rows()).dataSource();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMessageWaitsForItsFirstDeliveryAndIsADuplicateIfThatCommits(boolean commits)
      throws SQLException {
    String id = unique();
    final List<String> before = site.server().complaints();
    List<String> orders = place(id, 1);
    InsistentSender.Letter letter = letters(id, orders).get(0);
    try (Connection connection = database().getConnection();
        PreparedStatement insert =
            connection.prepareStatement(
                """
                INSERT INTO inbox (consumer, message_id, body_hash, received_at)
                VALUES ('payment-results', ?, encode(sha256(convert_to(?, 'UTF8')), 'hex'), now())""")) {
      connection.setAutoCommit(false);
      insert.setString(1, letter.id());
      insert.setString(2, letter.body());
      insert.execute();
      new InsistentSender(brokerUrl()).send(List.of(letter)).join();
      await("a delivery waits").until(() -> site.waitingForLocks() == 1);
      if (commits) {
        connection.commit();
      } else {
        connection.rollback();
      }
    }
    assertAllTakenOnce(id, orders);
    assertThat(site.rows().payments(orders.get(0))).isEqualTo(commits ? 0 : 1);
    assertThat(site.server().complaints()).containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void aPoisonedMessageIsGivenUpAloneAndDelaysNoOther() {
    String id = unique();
    String unreadable = "unreadable-" + id;
    String breaking = "breaking-" + id;
    List<String> orders = place(id, GOOD + 1);
    List<String> good = orders.subList(0, GOOD);
    breakConnectionsOf(breaking);
    try (PaymentQueue queue = site.queue()) {
      queue.send(unreadable, "poison");
      queue.send(breaking, Settlement.of(orders.get(GOOD)).withReference(breaking).asEvent());
      new InsistentSender(brokerUrl()).send(letters(id, good)).join();
      awaitSoon("the good ones", () -> like("inbox", "message_id", id) == GOOD);
      assertThat(deliveries(unreadable)).as("still waits for its second").containsExactly("1");
      awaitSoon("the dead letters", () -> queue.deadMessages().size() == 2);
      assertThat(queue.deadMessages()).containsExactlyInAnyOrder(unreadable, breaking);
    }
    assertThat(deliveries(unreadable)).containsExactly(String.valueOf(ATTEMPTS));
    assertThat(deliveries(breaking)).containsExactly(String.valueOf(ATTEMPTS));
    assertThat(site.rows().payments(orders.get(GOOD))).isZero();
  }

  private void breakConnectionsOf(String providerRef) {
    site.rows()
        .run(
            """
            CREATE FUNCTION break_connection() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NEW; END'""");
    site.rows()
        .run(
            """
            CREATE TRIGGER break_connection BEFORE INSERT ON payment FOR EACH ROW
            WHEN (NEW.provider_ref = '%s') EXECUTE FUNCTION break_connection()"""
                .formatted(providerRef));
  }

  private List<String> deliveries(String id) {
    return site.rows().run("SELECT delivery_count FROM message_failure WHERE message_id = ?", id);
  }

  @Test
  void noMessageIsGivenUpWhileOthersHaveAllConnections() {
    String id = unique();
    List<String> orders = place(id, GOOD);
    try (Gate gate = bed.gate();
        BrokerWatch watch = BrokerWatch.at(brokerUrl())) {
      long dead = watch.messages("DLQ");
      List<CompletableFuture<Answer>> holders =
          IntStream.range(0, CONNECTIONS)
              .mapToObj(
                  i ->
                      site.acme()
                          .order(TestArchive.sku(i), 1)
                          .key("holder-" + i + "-" + id)
                          .pausing("after-effect", gate.file())
                          .sendWhileBusyAsync())
              .toList();
      await("all are taken").until(() -> site.inside("after-effect", id) == CONNECTIONS);
      new InsistentSender(brokerUrl()).send(letters(id, orders)).join();
      await("a consumer waits")
          .until(() -> site.server().threadsIn("org.justonce.messaging.retry.StoreOutage") > 0);
      await("none is given up").during(DROUGHT).until(() -> watch.messages("DLQ") == dead);
      gate.open();
      assertThat(holders).allMatch(holder -> holder.join().status() == 201);
      assertAllTakenOnce(id, orders);
    }
  }
}
