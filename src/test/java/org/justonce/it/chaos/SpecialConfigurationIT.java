package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.HttpRows;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StatementLog;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests that need a specially configured server. Its database logs statements and has a settable
 * clock, its webhook settings differ from the defaults, and its response cache is off.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
class SpecialConfigurationIT {

  private static final int SECONDS_OF_AN_HOUR = 3600;
  private static final Duration CLOCK_OFFSET = Duration.ofHours(1);

  /** One round trip reads the product, and one sends all writes. */
  private static final int ROUND_TRIPS_PER_ORDER = 2;

  private static final String PRODUCT_LOCK_WAITERS_SQL =
      """
      SELECT COUNT(*) FROM pg_stat_activity
      WHERE datname = current_database() AND wait_event_type = 'Lock'
      AND query LIKE '%UPDATE product SET available%'""";

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final PostgresDatabase database;
  private final StatementLog log;
  private final Site app;

  SpecialConfigurationIT(TestBed bed) {
    this.bed = bed;
    this.database = bed.postgres().create("other_conditions");
    this.log = StatementLog.of(database);
    ServerSetup setup =
        ServerSetup.postgres("other-conditions", bed.testArchive(), database)
            .withProviders(bed.providerUrl())
            .waitingForLocks(Duration.ofSeconds(20))
            .with("justonce.db.abandon.timeout", "2m")
            .with("justonce.idempotency.cache-bytes", "0")
            .with("justonce.payment.webhook-tolerance", "PT1H")
            .with("justonce.payment.webhook-max-concurrent", "1");
    this.app = new Site(bed.start(setup), database.rows());
  }

  @AfterAll
  void tearDown() {
    app.server().close();
  }

  /** Each logged statement except BEGIN is a round trip to the database. */
  @Test
  void anIdempotencyKeyAddsOneRoundTripAndAReplayTakesOnlyOne() {
    app.acme().order(TestArchive.sku(0), 1).key(id + "-first").send();
    int before = orderTransactions().size();
    app.acme().newOrder();
    Call order = app.acme().order(TestArchive.sku(0), 1).key(id);
    assertThat(order.send().isReplay()).isFalse();
    assertThat(order.send().isReplay()).isTrue();

    List<List<String>> orders = orderTransactions().subList(before, before + 2);
    List<String> unkeyed = print("an order without a key", orders.get(0));
    List<String> first = print("the first execution under a key", orders.get(1));
    List<String> replay =
        print(
            "a replay",
            log.transactionsWith("AS read_at FROM idempotency_record").stream()
                .reduce((one, later) -> later)
                .orElseThrow());
    assertThat(unkeyed).hasSize(1 + ROUND_TRIPS_PER_ORDER + 1);
    assertThat(first).hasSize(unkeyed.size() + 1);
    assertThat(first.get(1))
        .contains("; INSERT INTO idempotency_record", "lock_timeout")
        .doesNotContain("product");
    assertThat(first.get(3))
        .as("one round trip for all writes")
        .contains("UPDATE product", "INSERT INTO customer_order", "UPDATE idempotency_record");
    assertThat(replay).as("without a transaction").hasSize(1);
  }

  @Test
  void aNewReferenceAddsOneRoundTripToAnOrder() {
    String order =
        """
        {"currency":"EUR","reference":"%s","lines":[{"sku":"%s","quantity":1}]}"""
            .formatted(id, TestArchive.sku(0));
    assertThat(app.acme().post("/api/v1/orders", order).send().status()).isEqualTo(201);

    assertThat(log.transactionsWith("INSERT INTO order_reference"))
        .singleElement()
        .satisfies(sent -> assertThat(sent).hasSize(1 + ROUND_TRIPS_PER_ORDER + 1 + 1));
  }

  /** Claiming the idempotency key must not wait for the product lock, or the claim times out. */
  @Test
  void anOrderForALockedProductClaimsItsKeyOnce() throws SQLException {
    String sku = TestArchive.sku(0);
    app.acme().order(sku, 1).key(id + "-warm").send();
    int before = claimTransactions().size();
    CompletableFuture<Answer> response;
    try (Connection lockHolder = database.dataSource().getConnection();
        Statement lock = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      lock.execute("SELECT sku FROM product WHERE sku = '" + sku + "' FOR UPDATE");
      response = app.acme().order(sku, 1).key(id + "-waits").sendAsync();
      await().until(() -> app.rows().count(PRODUCT_LOCK_WAITERS_SQL) == 1);
      lockHolder.rollback();
    }
    assertThat(response.join().status()).isEqualTo(201);

    List<List<String>> claims = claimTransactions();
    assertThat(claims).hasSize(before + 1);
    assertThat(claims.get(before)).hasSize(1 + 1 + ROUND_TRIPS_PER_ORDER + 1);
  }

  private List<List<String>> claimTransactions() {
    return log.transactionsWith("INSERT INTO idempotency_record");
  }

  @Test
  void aPaymentResultByMessageIsSixRoundTrips() {
    String order = app.acme().newOrder();
    try (PaymentQueue queue = app.queue()) {
      queue.send(id, Settlement.of(order).asEvent());
      await().until(() -> app.rows().payments(order) == 1);
    }

    List<List<String>> messages = log.transactionsWith("DELETE FROM message_failure");
    List<String> payment = print("a payment result", messages.get(messages.size() - 1));
    assertThat(payment).as("BEGIN plus six round trips").hasSize(1 + 6);
    assertThat(payment.get(2)).contains("FROM customer_order", "FOR UPDATE");
    assertThat(payment.get(5)).contains("DELETE FROM message_failure", "INSERT INTO outbox");
  }

  @Test
  void eachSessionHasTheTimeoutsThatAreSet() {
    Rows sessions = new HttpRows(app.as(Api.OPERATOR));
    assertThat(sessions.run("SHOW lock_timeout")).containsExactly("20s");
    assertThat(sessions.run("SHOW idle_in_transaction_session_timeout")).containsExactly("2min");
  }

  private List<List<String>> orderTransactions() {
    return log.transactionsWith("INSERT INTO customer_order");
  }

  private static List<String> print(String title, List<String> statements) {
    System.out.printf("%d statements of %s:%n", statements.size(), title);
    statements.forEach(each -> System.out.println("  " + each));
    return statements;
  }

  @Test
  void aWebhookMayBeAsOldAsTheConfiguredTolerance() {
    String body = Settlement.of(app.acme().newOrder()).asCallback();
    assertThat(deliverLate(SECONDS_OF_AN_HOUR + 60, body).summary())
        .isEqualTo("401 signature-invalid");
    assertThat(deliverLate(SECONDS_OF_AN_HOUR - 300, body).text()).contains("\"APPLIED\"");
  }

  private Answer deliverLate(long seconds, String body) {
    String time = String.valueOf(Instant.now().getEpochSecond() - seconds);
    return app.webhooks().deliver(id + "-late", time, body).send();
  }

  @Test
  void aWebhookAboveTheConcurrencyLimitGetsBusyWhileOtherRequestsAreServed() {
    Settlement blockedPayment = Settlement.of(app.acme().newOrder());
    String otherBody = Settlement.of(app.acme().newOrder()).asCallback();
    String payment = "payment-" + id;
    CompletableFuture<Answer> blockedWebhook;
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> lockingRequest =
          app.acme()
              .pay(blockedPayment.withReference("refused-" + id).withAmount(1))
              .key(payment)
              .pausing("after-effect", gate.file())
              .sendAsync();
      await().until(() -> app.inside("after-effect", payment) == 1);
      blockedWebhook = app.webhooks().deliver(id + "-1", blockedPayment.asCallback()).sendAsync();
      await("the first webhook waits for the order's lock").until(() -> app.waitingForLocks() == 1);

      Answer busy = app.webhooks().deliver(id + "-2", otherBody).send();
      assertThat(busy.summary()).isEqualTo("503 busy");
      assertThat(busy.header("Retry-After")).isPresent();
      assertThat(app.acme().get(Api.ORDERS).send().status()).isEqualTo(200);
      assertThat(app.webhooks().as("nobody").deliver(id, otherBody).send().summary())
          .as("a webhook with an invalid signature is rejected before the concurrency limit")
          .isEqualTo("401 signature-invalid");
      gate.open();
      assertThat(lockingRequest.join().summary()).isEqualTo("422 amount-mismatch");
    }
    assertThat(blockedWebhook.join().text()).contains("\"APPLIED\"");
    assertThat(app.webhooks().deliver(id + "-2", otherBody).send().text()).contains("\"APPLIED\"");
  }

  /** The database runs an hour ahead, so an order dated by the node would expire at once. */
  @Test
  void orderTimesComeFromTheDatabaseClock() {
    advanceDatabaseClock();
    try {
      await("the node logs the clock difference")
          .until(() -> logContains("This node's clock differs from the database's"));
      Instant before = Instant.now().plus(CLOCK_OFFSET);
      Answer order = app.acme().order(TestArchive.sku(1), 1).send();
      assertThat(Instant.parse(order.json().getString("createdAt")))
          .isBetween(before.minusSeconds(2), Instant.now().plus(CLOCK_OFFSET).plusSeconds(2));
    } finally {
      resetDatabaseClock();
    }
    await("the clocks agree again").until(() -> logContains("correcting stored times by PT0S"));
  }

  private boolean logContains(String text) {
    return app.server().log().contains(text);
  }

  /** Shadows clock_timestamp() with a function that is ahead, and makes the server reconnect. */
  private void advanceDatabaseClock() {
    app.rows().run("CREATE SCHEMA ahead AUTHORIZATION " + PostgresDatabase.USER);
    app.rows()
        .run(
            """
            CREATE FUNCTION ahead.clock_timestamp() RETURNS timestamptz LANGUAGE sql
            RETURN pg_catalog.clock_timestamp() + interval '%d seconds'"""
                .formatted(CLOCK_OFFSET.toSeconds()));
    app.rows()
        .run("ALTER DATABASE " + database.name() + " SET search_path = public, ahead, pg_catalog");
    terminateConnections();
  }

  private void resetDatabaseClock() {
    app.rows().run("ALTER DATABASE " + database.name() + " RESET search_path");
    terminateConnections();
  }

  private void terminateConnections() {
    app.rows()
        .run(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = ? AND usename = ?",
            database.name(),
            PostgresDatabase.USER);
  }
}
