package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.example.bookshop.ShipmentListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.justonce.fixture.Ports;
import org.justonce.fixture.Rivals;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Bookshop;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;

/**
 * Sends from one host's outbox to another's inbox, while each host, the broker and the database are
 * killed. The shop takes orders, and the warehouse ships them.
 */
@OwnServers
@OnLibertyOnly("the example application's configuration")
@Tag("proof")
@Execution(ExecutionMode.SAME_THREAD)
class TwoHostsCrashIT {

  private static final List<String> CUSTOMERS = List.of("ann", "bea", "cid", "dan");
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int SHIPMENTS_BETWEEN_FAULTS = 40;

  private record Broker(Runnable kill, Runnable start) {}

  private final AtomicBoolean isOver = new AtomicBoolean();
  private Bookshop shop;
  private Bookshop warehouse;

  @Test
  void onArtemis(TestBed bed) {
    try (BrokerProcess broker = BrokerProcess.start()) {
      run(bed, "artemis", broker.port(), new Broker(broker::kill, broker::restart));
    }
  }

  @Test
  void onOpenLibertysOwnMessaging(TestBed bed) {
    int port = Ports.free();
    // The rig wants an application, which this server's configuration does not name.
    Path unused = Bookshop.SOURCE.resolve("ledger.sql");
    ServerSetup setup =
        ServerSetup.derby("bookshop-engine", unused)
            .running(
                TestedApplication.configuredBy(
                    Bookshop.SOURCE.resolve("engine"), unused, "unused", "/"))
            .with("justonce.broker.port", String.valueOf(port));
    try (AppServer engine = bed.launch(setup, ServerKind.LIBERTY)) {
      await().atMost(AppServer.START).until(() -> engine.log().contains("CWWKF0011I"));
      run(
          bed,
          "remote-engine",
          port,
          new Broker(
              engine::kill,
              () -> {
                await().until(() -> Ports.isFree(port));
                engine.launch();
              }));
    }
  }

  private void run(TestBed bed, String messaging, int brokerPort, Broker broker) {
    String name = messaging.replace('-', '_');
    try (PostgresProcess postgres = PostgresProcess.start(bed.postgres(), name, Optional.empty());
        Bookshop sender = launch(postgres.createDatabase("shop_" + name), messaging, brokerPort);
        Bookshop receiver =
            launch(
                postgres.createDatabase("warehouse_" + name),
                messaging,
                brokerPort,
                ShipmentListener.class);
        Rivals threads = new Rivals()) {
      shop = sender.awaitServing();
      warehouse = receiver.awaitServing();
      List<Future<Integer>> orders =
          CUSTOMERS.stream().map(customer -> threads.start(() -> keepOrdering(customer))).toList();

      Runnable killDatabase =
          () -> {
            postgres.kill();
            postgres.restart();
          };
      for (Runnable fault :
          List.<Runnable>of(
              () -> killUntilOperatorsSeeWhy(broker),
              this::killShopBeforeItMarks,
              killDatabase,
              () -> killWarehouseAndThen(broker))) {
        awaitMoreShipments();
        fault.run();
      }
      awaitMoreShipments();
      isOver.set(true);

      List<Integer> counts = orders.stream().map(Rivals::result).toList();
      await().atMost(PATIENCE).until(() -> count(shop, "outbox WHERE sent_at IS NULL") == 0);
      for (int i = 0; i < CUSTOMERS.size(); i++) {
        awaitShipment(CUSTOMERS.get(i), counts.get(i));
        assertEachBookOnceAndInOrder(shop, CUSTOMERS.get(i), "ordered", counts.get(i));
        assertEachBookOnceAndInOrder(warehouse, CUSTOMERS.get(i), "shipped", counts.get(i));
      }
    }
  }

  private static Bookshop launch(
      PostgresDatabase database, String messaging, int brokerPort, Class<?>... listener) {
    ServerSetup setup =
        Bookshop.setup(database, messaging, listener)
            .with("justonce.broker.port", String.valueOf(brokerPort));
    return Bookshop.launch(setup, database);
  }

  /** Orders the books 1, 2, 3 and so on, each until it is confirmed. Returns their number. */
  private int keepOrdering(String customer) {
    int books = 0;
    while (!isOver.get()) {
      String book = String.valueOf(++books);
      await()
          .atMost(AppServer.START)
          .pollDelay(Duration.ofMillis(150))
          .ignoreException(UncheckedIOException.class)
          .until(() -> shop.order(customer, book).send().status() == 200);
    }
    return books;
  }

  /** The newest message has had no attempt, since the relay claims nothing without a broker. */
  private void killUntilOperatorsSeeWhy(Broker broker) {
    broker.kill().run();
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                Bookshop.sendAs("olga", shop.read("/outbox-events?state=WAITING&limit=1")).items(),
            newest ->
                newest.stream()
                    .anyMatch(one -> one.getInt("attempts") == 0 && !one.isNull("lastError")));
    broker.start().run();
  }

  /** Holds the relay between the broker's receipt and its mark, so that it must send again. */
  private void killShopBeforeItMarks() {
    shop.rows()
        .run(
            """
            CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no mark''; END';
            CREATE TRIGGER no_mark BEFORE UPDATE OF sent_at ON outbox FOR EACH ROW EXECUTE FUNCTION fail()""");
    await()
        .atMost(PATIENCE)
        .until(() -> count(warehouse, "inbox") > count(shop, "outbox WHERE sent_at IS NOT NULL"));
    shop.server().kill();
    shop.rows().run("DROP TRIGGER no_mark ON outbox");
    shop.server().launch();
    shop.awaitServing();
  }

  /**
   * The broker is killed while it has the only copy of messages that the shop has marked as sent.
   */
  private void killWarehouseAndThen(Broker broker) {
    warehouse.server().kill();
    long goal = count(shop, "outbox") + SHIPMENTS_BETWEEN_FAULTS;
    await().atMost(PATIENCE).until(() -> count(shop, "outbox WHERE sent_at IS NOT NULL") >= goal);
    broker.kill().run();
    broker.start().run();
    warehouse.server().launch();
    warehouse.awaitServing();
  }

  /** Waits until the warehouse has shipped books that are not even ordered yet. */
  private void awaitMoreShipments() {
    long goal = count(shop, "outbox") + SHIPMENTS_BETWEEN_FAULTS;
    await().atMost(PATIENCE).until(() -> count(warehouse, "inbox") >= goal);
  }

  private void awaitShipment(String customer, int book) {
    await()
        .atMost(PATIENCE)
        .until(() -> warehouse.lines(customer, "shipped").contains("shipped " + book));
  }

  private static long count(Bookshop host, String rows) {
    return host.rows().count("SELECT COUNT(*) FROM " + rows);
  }

  private static void assertEachBookOnceAndInOrder(
      Bookshop host, String customer, String word, int books) {
    assertThat(host.lines(customer, word))
        .as(customer)
        .isEqualTo(IntStream.rangeClosed(1, books).mapToObj(book -> word + " " + book).toList());
  }
}
