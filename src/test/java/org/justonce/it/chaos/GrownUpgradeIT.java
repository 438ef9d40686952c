package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OrderHistoryGenerator;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests a rolling upgrade: a new node migrates a large database while an old node serves clients
 * that never retry. {@code -Dupgrade.orders} sets the number of orders, and {@code -Dupgrade.from}
 * the last release's WAR for the old node, which otherwise runs this build.
 */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@Tag("proof")
@Tag("not-per-server")
class GrownUpgradeIT {

  private static final int ORDERS = Integer.getInteger("upgrade.orders", 20_000);
  private static final int CLIENTS = 3;
  private static final String SKU = "espresso-beans-1kg";
  private static final long PRICE = 1290;

  /** Extra migrations after those of this build, so that there is always something to migrate. */
  private static final Map<String, String> NEXT_MIGRATIONS =
      Map.of(
          "V1000__column.sql",
          "ALTER TABLE customer_order ADD COLUMN next_note VARCHAR(40);",
          "V1001__index.sql",
          "CREATE INDEX ${concurrently} next_index ON customer_order (next_note, id);");

  private static final String MONEY_OF_GENERATED_ORDERS =
      """
      SELECT md5(string_agg(concat_ws(' ', o.id, o.status, coalesce(o.paid_minor, o.total_minor), o.refunded_minor, o.disputed_minor,
        b.provider_ref, b.state, b.amount_minor), ',' ORDER BY b.id)) FROM customer_order o JOIN money_back b ON b.order_id = o.id""";

  private static final String JOURNAL_BALANCE = "SELECT sum(amount_minor) FROM journal_total";
  private static final String JOURNAL_ENTRIES = "SELECT count(*) FROM journal_entry";

  private final List<AppServer> nodes = new CopyOnWriteArrayList<>();
  private final Queue<String> rejections = new ConcurrentLinkedQueue<>();
  private final AtomicInteger paidOrders = new AtomicInteger();
  private final AtomicLong slowestNanos = new AtomicLong();
  private volatile boolean stopClients;

  @Test
  void anUpgradeRejectsNoOrderAndNoPayment(TestBed bed) throws Exception {
    PostgresDatabase database = bed.postgres().create("grown_upgrade");
    Rows rows = database.rows();
    Path oldWar = Path.of(System.getProperty("upgrade.from", TestArchive.product().toString()));
    Path newWar = TestArchive.writeWithMigrations("justonce-next.war", NEXT_MIGRATIONS);
    try (AppServer oldNode = bed.start(ServerSetup.postgres("grown-old", oldWar, database));
        Rivals threads = new Rivals();
        Connection snapshotHolder = database.dataSource().getConnection();
        Statement statement = snapshotHolder.createStatement()) {
      // The shop is 100 days old at any size, because only older disputes are lost.
      new OrderHistoryGenerator(database, ORDERS / 100).growLinkedTo(ORDERS);
      List<String> oldMoney = rows.run(MONEY_OF_GENERATED_ORDERS);
      long oldBalanceMinor = rows.count(JOURNAL_BALANCE);
      long oldEntries = rows.count(JOURNAL_ENTRIES);
      nodes.add(oldNode);
      List<Future<Boolean>> clients =
          Stream.generate(() -> threads.start(this::placeAndPayOrders)).limit(CLIENTS).toList();
      awaitMoreOrders();
      slowestNanos.set(0);
      // This open snapshot keeps the first index build from finishing, however small the table is.
      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");

      try (AppServer newNode = bed.launch(ServerSetup.postgres("grown-new", newWar, database))) {
        await("an index build")
            .atMost(AppServer.START)
            .failFast(newNode::requireAlive)
            .until(() -> isIndexBuildWaiting(rows));
        awaitMoreOrders();
        statement.execute("COMMIT");
        newNode.awaitReady();
        System.out.printf(
            "Upgraded %d orders beside %d new ones; slowest response %d ms; migrations, in ms: %s%n",
            ORDERS,
            paidOrders.get(),
            TimeUnit.NANOSECONDS.toMillis(slowestNanos.get()),
            rows.run(
                "SELECT version || '=' || execution_time FROM schema_history WHERE version::int > 84 ORDER BY installed_rank"));
        nodes.add(newNode);
        awaitMoreOrders();
        stopClients = true;
        clients.forEach(Rivals::result);
        assertThat(rows.run(MONEY_OF_GENERATED_ORDERS)).isEqualTo(oldMoney);
        await("the posting of what both nodes have journaled")
            .atMost(AppServer.START)
            .until(() -> rows.count(JOURNAL_BALANCE) == oldBalanceMinor + paidOrders.get() * PRICE);
        assertThat(rows.count(JOURNAL_ENTRIES)).isEqualTo(oldEntries + paidOrders.get());
      }
    } finally {
      stopClients = true;
    }

    assertThat(rejections).isEmpty();
    assertThat(rows.count("SELECT count(*) FROM customer_order WHERE status = 'PAID'"))
        .isEqualTo(ORDERS + paidOrders.get());
    assertThat(rows.count("SELECT count(*) FROM pg_index WHERE NOT indisvalid")).isZero();
  }

  private static boolean isIndexBuildWaiting(Rows rows) {
    return !rows.run(
            "SELECT pid FROM pg_stat_progress_create_index WHERE datname = current_database() AND phase = 'waiting for old snapshots'")
        .isEmpty();
  }

  private void awaitMoreOrders() {
    int target = paidOrders.get() + 50;
    await("more paid orders")
        .atMost(AppServer.START)
        .failFast(() -> assertThat(rejections).isEmpty())
        .until(() -> paidOrders.get() >= target);
  }

  /** With two nodes, an order is placed on one and paid on the other. */
  private boolean placeAndPayOrders() {
    for (int round = 0; !stopClients; round++) {
      Answer response = send(api(round).order(SKU, 1));
      if (response.status() == 201) {
        Settlement payment = Settlement.of(response.orderId()).withAmount(PRICE);
        if (send(api(round + 1).pay(payment)).status() < 300) {
          paidOrders.incrementAndGet();
        }
      }
    }
    return true;
  }

  private Api api(int round) {
    return new Api(nodes.get(round % nodes.size()), Api.ACME);
  }

  private Answer send(Call call) {
    long start = System.nanoTime();
    Answer response = call.key(UUID.randomUUID().toString()).send();
    slowestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    if (response.status() >= 300) {
      rejections.add(response.summary());
    }
    return response;
  }
}
