package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests load shedding while the test blocks requests with database locks. It uses the shipped WAR,
 * because the test archive's filters prevent asynchronous requests on WildFly.
 */
@OwnServers
@Tag("proof")
class OverloadIT {

  private final ExecutorService callers = Executors.newCachedThreadPool();
  private final List<Future<Answer>> pendingResponses = new ArrayList<>();

  @AfterEach
  void stop() {
    callers.shutdownNow();
  }

  private static Call orderCall(Api api, int product) {
    return api.order(TestArchive.sku(product), 1).key(UUID.randomUUID().toString());
  }

  private void sendAsync(Call call) {
    pendingResponses.add(callers.submit(() -> call.send()));
  }

  private void awaitRejections(int count) {
    await(count + " requests are rejected")
        .until(() -> pendingResponses.stream().filter(Future::isDone).count() == count);
  }

  @Test
  void overloadOfOneProductOrTenantDoesNotBlockOtherRequests(TestBed bed) throws Exception {
    PostgresDatabase database = bed.postgres().create("overload");
    ServerSetup setup =
        ServerSetup.postgres("overload", TestArchive.product(), database)
            .with("justonce.idempotency.max-concurrent", "3")
            .with("justonce.idempotency.max-queued", "2")
            .with("justonce.idempotency.admission-wait", "PT1M")
            .with("justonce.idempotency.rate-limit", "globex=1")
            .waitingForLocks(Duration.ofMinutes(1));
    try (AppServer server = bed.start(setup);
        Connection lockHolder = database.dataSource().getConnection();
        Statement statement = lockHolder.createStatement()) {
      database.rows().run(TestArchive.products());
      // Otherwise the server computes the opening stock, and waits for the test's locks.
      database.rows().run("UPDATE product SET opening = available");
      Site app = new Site(server, database.rows());
      // Warm up, because a first order may outlast the blocked requests' socket timeout.
      assertThat(orderCall(app.acme(), 2).send().status()).isEqualTo(201);

      lockHolder.setAutoCommit(false);
      statement.execute(
          "SELECT 1 FROM product WHERE sku IN ('%s', '%s') FOR UPDATE"
              .formatted(TestArchive.sku(0), TestArchive.sku(1)));

      IntStream.range(0, 5).forEach(i -> sendAsync(orderCall(app.acme(), 0)));
      awaitRejections(1);
      Call shedCall = flood(() -> orderCall(app.acme(), 0));
      assertThat(shedCall.send().text()).contains("overloaded", "of your requests", "reuse");
      assertThat(orderCall(app.acme(), 2).send().status()).as("another product").isEqualTo(201);

      sendAsync(orderCall(app.acme(), 1));
      await().until(() -> app.waitingForLocks() == 3);
      Future<Answer> otherTenant = callers.submit(() -> orderCall(app.globex(), 2).send());
      awaitRejections(2);
      lockHolder.rollback();
      assertThat(otherTenant.get().status()).isEqualTo(201);
      assertThat(pendingResponses)
          .map(response -> response.get().status())
          .containsExactlyInAnyOrder(201, 201, 201, 201, 503, 503);
      assertThat(shedCall.send().status()).as("its key is free").isEqualTo(201);
      assertRateLimitLeavesKeyFree(app);

      pendingResponses.clear();
      statement.execute("LOCK TABLE order_history");
      assertExcessReadsAreShed(app, shedCall.send().orderId());
      lockHolder.rollback();
      assertThat(pendingResponses).map(response -> response.get().status()).containsOnly(200, 503);
      assertThat(server.log()).doesNotContain("WELD-0007");

      pendingResponses.clear();
      ConsolePages console = ConsolePages.of(app, Api.OPERATOR);
      String page = "order.xhtml?id=" + shedCall.send().orderId();
      assertThat(console.open(page).status()).isEqualTo(200);
      statement.execute("LOCK TABLE order_history");
      IntStream.range(0, 14)
          .forEach(i -> pendingResponses.add(callers.submit(() -> console.open(page))));
      awaitRejections(1);
      assertThat(console.open(page).text()).contains("The server is overloaded");
      lockHolder.rollback();
      assertThat(pendingResponses).map(response -> response.get().status()).containsOnly(200, 503);
    }
  }

  /** Sends requests until the server delays its rejections, and returns one rejected request. */
  private static Call flood(Supplier<Call> calls) {
    assertThat(
            Stream.generate(calls)
                .limit(100)
                .anyMatch(call -> call.send().text().contains("of your requests")))
        .isTrue();
    Call call = calls.get();
    long sent = System.nanoTime();
    Answer rejection = call.send();
    if (ServerKind.ofThisRun() != ServerKind.PAYARA) {
      assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThan(Duration.ofMillis(900));
    }
    assertThat(rejection.summary()).isEqualTo("503 overloaded");
    assertThat(rejection.header("Retry-After")).contains("1");
    return call;
  }

  /** Of 60 reads, 11 run and wait for the lock, 2 are queued, and 47 are shed. */
  private void assertExcessReadsAreShed(Site app, String order) {
    Supplier<Call> read = () -> app.acme().get("/api/v1/orders/" + order + "/history");
    IntStream.range(0, 60).forEach(i -> sendAsync(read.get()));
    awaitRejections(47);
    flood(read);

    assertThat(app.globex().get("/api/v1/orders").send().status()).isEqualTo(200);
    assertThat(orderCall(app.acme(), 2).send().status()).isEqualTo(201);
  }

  @Test
  void anExhaustedConnectionPoolIsNotTreatedAsADatabaseOutage(TestBed bed) throws Exception {
    PostgresDatabase database = bed.postgres().create("empty_pool");
    ServerSetup setup =
        ServerSetup.postgres("empty-pool", TestArchive.product(), database)
            .with("justonce.idempotency.max-concurrent", "90")
            .with("justonce.idempotency.fail-fast-failures", "1")
            .waitingForLocks(Duration.ofMinutes(1));
    try (AppServer server = bed.start(setup);
        Connection lockHolder = database.dataSource().getConnection();
        Statement statement = lockHolder.createStatement()) {
      database.rows().run(TestArchive.products());
      Site app = new Site(server, database.rows());
      assertThat(orderCall(app.acme(), 0).send().status()).isEqualTo(201);
      lockHolder.setAutoCommit(false);
      statement.execute("SELECT 1 FROM product FOR UPDATE");

      // This tenant's API key enters the cache only now, so it stays there for all three seconds.
      IntStream.range(0, 52).forEach(i -> sendAsync(orderCall(app.globex(), 0)));
      await().until(() -> pendingResponses.stream().anyMatch(Future::isDone));
      // Each probe waits two seconds for a connection, as does the database outage check.
      for (int i = 0; i < 3; i++) {
        assertThat(app.as(null).get("/health/ready").send().status()).isEqualTo(200);
      }
      lockHolder.rollback();

      List<Answer> responses = pendingResponses.stream().map(Rivals::result).toList();
      assertThat(responses).map(Answer::summary).contains("201", "503 overloaded");
      assertThat(responses).map(Answer::status).containsOnly(201, 503);
      // The API key is cached for three seconds. A later request already needs a connection for it.
      assertThat(responses)
          .filteredOn(response -> response.status() == 503)
          .map(response -> response.code() + ": " + response.json().getString("detail"))
          .isSubsetOf(
              "overloaded: No database connection is free.",
              "idempotency-unavailable: The API key cannot be checked.");
      assertThat(server.log()).doesNotContain("Refusing protected operations");
    }
  }

  private static void assertRateLimitLeavesKeyFree(Site app) {
    Map.Entry<Call, Answer> rejection =
        Stream.generate(() -> orderCall(app.globex(), 2))
            .limit(50)
            .map(call -> Map.entry(call, call.send()))
            .filter(sent -> sent.getValue().status() != 201)
            .findFirst()
            .orElseThrow();

    assertThat(rejection.getValue().summary()).isEqualTo("429 rate-limited");
    assertThat(rejection.getValue().header("Retry-After")).contains("1");
    assertThat(
            await()
                .until(() -> rejection.getKey().send(), response -> response.status() == 201)
                .isReplay())
        .isFalse();
  }
}
