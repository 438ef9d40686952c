package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.IncidentLog;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** The database goes away and comes back under a running server. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("landing")
class StoreDownIT {

  private static final int MESSAGES = 30;

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final PostgresDatabase database;
  private final TcpProxy proxy;
  private final Site site;

  StoreDownIT(TestBed bed) throws SQLException {
    this.bed = bed;
    this.database = bed.postgres().create("store_down");
    this.proxy = bed.keep(TcpProxy.to(database.port()));
    ServerSetup setup =
        ServerSetup.postgres("store-down", bed.testArchive(), database.viaPort(proxy.port()))
            .givingUpSoon()
            .with("justonce.order.expiry-interval", "PT0.1S")
            .with("justonce.messages.purge-interval", "PT0.1S")
            .with("justonce.outbox.poll-interval", "PT0.1S")
            .withProviders(bed.providerUrl())
            .with("justonce.db.start.wait", "PT4M");
    database.migrate(false);
    proxy.cut();
    this.site = new Site(bed.launch(setup), database.rows());
    startWithABreak();
  }

  /** The database comes late, and the first connection to the schema is lost. */
  private void startWithABreak() throws SQLException {
    await("the server starts before its database")
        .atMost(AppServer.START)
        .until(() -> site.server().log().contains("Waiting for the database"));
    try (Connection holder = database.dataSource().getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("LOCK TABLE schema_history");
      proxy.mend();
      await("the start looks at the schema")
          .atMost(AppServer.START)
          .until(() -> site.waitingForLocks() == 1);
      site.rows()
          .run(
              """
              SELECT pg_terminate_backend(pid) FROM pg_stat_activity
              WHERE datname = current_database() AND wait_event_type = 'Lock'""");
      holder.rollback();
    }
    site.server().awaitReady();
  }

  @AfterAll
  void end() {
    site.server().close();
    proxy.close();
  }

  @Test
  void nothingIsDoneOrLostOrStuckWhileTheDatabaseIsDown() {
    String order = site.acme().newOrder();
    Answer answered = place("answered").send();
    String settledLater = site.acme().newOrder();
    String calledBack = site.acme().newOrder();
    ConsolePages console = ConsolePages.of(site, Api.OPERATOR);
    String body = Settlement.of(calledBack).asCallback();
    List<String> waiting = Stream.generate(site.acme()::newOrder).limit(MESSAGES).toList();
    try (Gate gate = bed.gate();
        PaymentQueue queue = site.queue()) {
      // first, since a claim would lock the product that this one needs
      CompletableFuture<Answer> done =
          place("done").pausing("after-effect", gate.file()).sendAsync();
      await().until(() -> site.inside("after-effect", id) == 1);
      List<CompletableFuture<Answer>> inside =
          List.of(
              place("claimed").pausing("after-claim", gate.file()).sendAsync(),
              done,
              site.acme()
                  .pay(Settlement.of(order))
                  .key(id + "-payment")
                  .pausing("after-effect", gate.file())
                  .sendAsync());
      await().until(() -> site.inside("", id) == inside.size());
      int begin = site.server().log().length();
      proxy.cut();
      Answer unknownNow =
          await("no longer repeated from memory")
              .until(() -> place("answered").send(), answer -> !answer.isReplay());
      assertUnavailable(unknownNow, "idempotency-unavailable");
      gate.open();
      assertThat(inside)
          .allSatisfy(
              call ->
                  assertUnavailable(
                      call.join(),
                      "idempotency-unavailable",
                      "outcome-unknown",
                      "store-unavailable"));

      assertUnavailable(place("new").send(), "idempotency-unavailable");
      assertUnavailable(
          site.acme().pay(Settlement.of(order)).key(id + "-late").send(),
          "idempotency-unavailable");
      assertUnavailable(site.acme().get(Api.ORDERS).send(), "store-unavailable");
      assertUnavailable(site.as("unknown-key").get(Api.ORDERS).send(), "store-unavailable");
      assertUnavailable(
          site.as("unknown-key").order(TestArchive.sku(1), 1).key(id).send(),
          "idempotency-unavailable");
      assertUnavailable(site.webhooks().deliver(id, body).send(), "store-unavailable");
      assertThat(site.webhooks().as("nobody").deliver(id, body).send().summary())
          .as("asks for nothing in the database")
          .isEqualTo("401 signature-invalid");
      assertTellsOperators(console);
      assertThat(site.server().status("/health/live")).isEqualTo(200);
      await().until(() -> site.server().status("/health/ready") == 503);

      IntStream.range(0, MESSAGES)
          .forEach(i -> queue.send(id + i, Settlement.of(waiting.get(i)).asEvent()));
      queue.send(id + "-settled", Settlement.of(settledLater).asEvent());
      await("deliveries meet the outage")
          .until(() -> lines(begin, "a message waits and is retried") > 0);

      proxy.mend();
      await("ready without a restart").until(() -> site.server().status("/health/ready") == 200);
      await("protected operations open by themselves")
          .until(() -> lines(begin, "Accepting protected operations again") > 0);
      for (String name : List.of("claimed", "done", "new")) {
        Answer retried = place(name).send();
        assertThat(retried.status()).as(name + " " + retried.text()).isEqualTo(201);
        assertThat(retried.isReplay()).isFalse();
        assertThat(place(name).send().body()).isEqualTo(retried.body());
      }
      assertThat(place("answered").send().isReplay()).isTrue();
      assertThat(place("answered").send().body()).isEqualTo(answered.body());
      Answer paid = site.acme().pay(Settlement.of(order)).key(id + "-late").send();
      assertThat(paid.status()).isEqualTo(201);

      Answer retriedCallback = site.webhooks().deliver(id, body).send();
      assertThat(retriedCallback.text()).contains("\"APPLIED\"");

      await("all messages take effect")
          .until(() -> waiting.stream().allMatch(o -> site.rows().payments(o) == 1));
      await().until(() -> site.rows().payments(settledLater) == 1);
      site.awaitAllTaken(queue, id);
      assertThat(queue.deadMessages()).isEmpty();
    }
    assertThat(
            site.rows().count("SELECT COUNT(*) FROM order_line WHERE sku = ?", TestArchive.sku(1)))
        .isEqualTo(4);
    assertThat(site.rows().payments(order)).isEqualTo(1);
    assertThat(site.rows().payments(calledBack)).isEqualTo(1);
    assertThat(
            site.rows().count("SELECT COUNT(*) FROM idempotency_record WHERE state <> 'COMPLETED'"))
        .isZero();
  }

  @Test
  void whatRunsByItselfTellsOfAnOutageAtItsBeginAndAtItsEndOnly() throws SQLException {
    await("an earlier outage is over")
        .until(
            () -> lines(0, "database is unavailable") == lines(0, "database is available again"));
    int begin = site.server().log().length();
    IncidentLog log = new IncidentLog(List.of(site));
    cutDuringACommitAndAQuery();
    await("the work has met the outage")
        .until(() -> lines(begin, "The database is unavailable: ") == 1);
    await("so has the fail-fast switch")
        .until(() -> lines(begin, "Refusing protected operations: [UNREADABLE]") == 1);
    for (int probe = 0; probe < 30; probe++) {
      await().pollDelay(Duration.ZERO).until(() -> site.server().status("/health/ready") == 503);
    }
    Map<String, Long> before = complaints();
    await("nothing is said again")
        .during(Duration.ofSeconds(5))
        .until(
            () -> {
              Map<String, Long> now = complaints();
              return before.keySet().stream().allMatch(e -> now.get(e).equals(before.get(e)));
            });
    proxy.mend();
    log.assertShortOutageOf("The database", "connections cut");
    assertThat(lines(begin, "The database is unavailable: ")).isOne();
    await().until(() -> lines(begin, "Accepting protected operations again") == 1);
    assertThat(site.server().log()).doesNotContain("CNTR0020E");
  }

  /** Each server reports a connection that is lost while in use in a way of its own. */
  private void cutDuringACommitAndAQuery() throws SQLException {
    site.rows()
        .run(
            """
            CREATE FUNCTION slow_commit() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN PERFORM pg_sleep(5); RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER slow_commit AFTER DELETE ON inbox
            DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION slow_commit();
            INSERT INTO inbox (consumer, message_id, body_hash, received_at)
            VALUES ('old', 'old', '', now() - interval '1 year')""");
    String slowCommits =
        """
        SELECT COUNT(*) FROM pg_stat_activity
        WHERE datname = current_database() AND wait_event = 'PgSleep'""";
    await("the purge commits").until(() -> site.rows().count(slowCommits) == 1);
    try (Connection holder = database.dataSource().getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("LOCK TABLE outbox");
      await("the relay queries the outbox").until(() -> site.waitingForLocks() > 0);
      proxy.cut();
      holder.rollback();
    }
  }

  /** In the middle of a transaction; the container keeps that in mind until the call has ended. */
  @Test
  void aConnectionThatIsLostDuringAStartIsNoReasonNotToStart() {
    assertThat(site.server().log()).contains("Preparing the database schema failed; retrying");
  }

  /** How often each was said, without times, threads and traces. */
  private Map<String, Long> complaints() {
    return site.server().complaints().stream()
        .map(line -> line.replaceFirst("^\\[[^]]+\\] [0-9a-f]{8} ", ""))
        .map(line -> line.replaceFirst(" trace=[0-9a-f]{32}|\\[trace=[0-9a-f]{32}\\] ", ""))
        .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
  }

  /** In how many lines of the log after that place this was said. */
  private long lines(int begin, String text) {
    return site.server().log().substring(begin).lines().filter(line -> line.contains(text)).count();
  }

  /** Who is logged in is known again for seconds without the database. */
  private static void assertTellsOperators(ConsolePages console) {
    Answer page =
        await("the session cannot be checked")
            .until(() -> console.open("index.xhtml"), answer -> answer.status() != 200);
    assertThat(page.status()).isEqualTo(503);
    assertThat(page.header("Content-Type").orElseThrow()).startsWith("text/html");
    assertThat(page.text()).contains("The database does not respond").doesNotContain("Exception");
    assertThat(page.header("Content-Security-Policy").orElseThrow())
        .contains("frame-ancestors 'none'");
    assertThat(page.header("X-Frame-Options")).contains("DENY");
    assertThat(page.header("Cache-Control")).contains("no-store");
    assertThat(page.header("Retry-After")).isPresent();
  }

  private Call place(String name) {
    return site.acme().order(TestArchive.sku(1), 1).key(id + "-" + name);
  }

  private static void assertUnavailable(Answer answer, String... codes) {
    assertThat(answer.status()).as(answer.text()).isEqualTo(503);
    assertThat(answer.code()).isIn((Object[]) codes);
    assertThat(answer.json().getBoolean("retryable")).isTrue();
    assertThat(answer.header("Retry-After")).isPresent();
    assertThat(answer.header("WWW-Authenticate")).isEmpty();
    assertThat(answer.json().getString("keyAction", "reuse")).isEqualTo("reuse");
    assertThat(answer.text()).doesNotContain("Exception", "SELECT", "postgres");
  }
}
