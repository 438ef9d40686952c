package org.justonce.speed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Bookshop;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.speed.archive.LibraryLoop;
import org.justonce.speed.archive.LibraryLoop.Work;

/**
 * Prints the rates of {@code Outbox.send} beside plain JMS, and of {@code Once} beside plain JDBC,
 * in the example bookshop. Each slice begins with the same number of rows in each table.
 */
@Tag("speed")
class LibrarySpeed {

  private static final List<Integer> TABLE_SIZES = List.of(1_000, 100_000);

  private static final Map<Work, List<Work>> BASELINES =
      Map.of(
          Work.ONCE, List.of(Work.JDBC_INSERT, Work.JDBC_WITH_OWN_KEY_TABLE),
          Work.SEND, List.of(Work.JMS_AFTER_COMMIT),
          Work.SEND_ORDERED, List.of(Work.JMS_AFTER_COMMIT));

  private static final Map<Work, String> FILLINGS =
      Map.of(
          Work.JDBC_WITH_OWN_KEY_TABLE,
          "TRUNCATE own_key; INSERT INTO own_key SELECT gen_random_uuid(), gen_random_uuid() FROM generate_series(1, %d); ANALYZE own_key",
          Work.ONCE,
          """
          TRUNCATE idempotency_record;
          INSERT INTO idempotency_record (tenant, idempotency_key, fingerprint, state, status, headers, body, created_at, expires_at)
          SELECT 'once:speed', gen_random_uuid(), 'v1:', 'COMPLETED', 200, '[]', '{}', now(), now() + interval '1 day'
          FROM generate_series(1, %d); ANALYZE idempotency_record""",
          Work.SEND,
          sentMessages(),
          Work.SEND_ORDERED,
          sentMessages());

  private final SpeedSettings settings = SpeedSettings.given();

  /** On a connection that stays open, since a new one for each look would slow the relay. */
  private PreparedStatement waitingMessage;

  private static String sentMessages() {
    return """
        TRUNCATE outbox;
        INSERT INTO outbox (id, stream, sequence, type, payload, created_at, sent_at)
        SELECT '0' || lpad(i::text, 35, '0'), 'key:' || mod(i, %1$d), 1 + i / %1$d, 'message', repeat('x', 300), now(), now()
        FROM generate_series(0, %%d - 1) AS i; ANALYZE outbox"""
        .formatted(LibraryLoop.ORDER_KEYS);
  }

  @Test
  void sendAndOnceBesidePlainJmsAndPlainJdbc() throws SQLException {
    try (Postgres postgres = Postgres.startForUnitTest();
        // Nobody consumes, so the heap must hold all messages, or the broker would page.
        BrokerProcess broker = BrokerProcess.startDistribution(List.of("-Xmx4g"))) {
      PostgresDatabase database = postgres.create("library_speed");
      ServerSetup setup =
          Bookshop.setup(database, "artemis", LibraryLoop.class)
              .with("justonce.broker.port", String.valueOf(broker.port()))
              .with("justonce.outbox.transacted-factory", "jms/bookshop-transacted")
              .with("bookshop.queue", "justonce.orders")
              .withJvmOptions(List.of("-Xmx512m"));
      database
          .rows()
          .run(
              "SET ROLE %s; CREATE TABLE own_key (id VARCHAR(36) PRIMARY KEY, result VARCHAR(36))"
                  .formatted(PostgresDatabase.USER));
      try (Bookshop shop = Bookshop.launch(setup, database);
          Connection connection = database.dataSource().getConnection()) {
        waitingMessage =
            connection.prepareStatement(
                "SELECT id FROM outbox WHERE sent_at IS NULL ORDER BY sent_at, id LIMIT 1");
        measure(shop.awaitServing());
      }
    }
  }

  private void measure(Bookshop shop) {
    Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
    for (Work work : Work.values()) {
      slice(shop, work, TABLE_SIZES.getFirst(), settings.warmUp());
      TABLE_SIZES.forEach(
          rows -> subjects.put(work + " " + rows, () -> slice(shop, work, rows, settings.slice())));
    }
    Rounds rounds = Rounds.of(settings.rounds(), subjects);
    System.out.print(rounds.table());
    for (int rows : TABLE_SIZES) {
      BASELINES.forEach(
          (work, baselines) ->
              baselines.forEach(
                  baseline ->
                      System.out.print(
                          rounds.throughput(work + " " + rows, baseline + " " + rows).line())));
    }
  }

  /** The time of a slice ends when the broker has its last message. */
  private Slice slice(Bookshop shop, Work work, int rows, Duration time) {
    shop.rows().run("TRUNCATE entry; " + FILLINGS.getOrDefault(work, "").formatted(rows));
    shop.rows().run("CHECKPOINT");
    String path = "/bookshop/loop?work=%s&for=%s".formatted(work, time);
    long begin = System.nanoTime();
    List<CompletableFuture<Answer>> clients =
        Stream.generate(() -> shop.post(path, "text/plain", "").sendAsync())
            .limit(settings.clients())
            .toList();
    List<long[]> latencies =
        clients.stream()
            .map(client -> client.join().assertStatus(200).text())
            .map(text -> Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray())
            .toList();
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> !waitingMessage.executeQuery().next());
    Slice slice = Slice.of(Duration.ofNanos(System.nanoTime() - begin), latencies);
    assertThat(shop.rows().count("SELECT COUNT(*) FROM entry")).isEqualTo(slice.requests());
    return slice;
  }
}
