package org.justonce.it.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.justonce.fixture.Rows;
import org.justonce.inquiry.Search;
import org.justonce.it.growth.PageReadCounter.Cost;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.OrderHistoryGenerator;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Checks that no request or job costs more in an old shop with many orders than in a young shop.
 * The cost is the number of database pages that PostgreSQL reads. All figures are written to {@code
 * target/growth.txt}.
 *
 * <p>At both sizes, the test calls each operation of the API, opens each console page with each
 * filter, and runs each periodic job. It fails if a statement reads more than twice as many pages,
 * plus 100. One that reads the money of a day may take 10 pages for each order of that day instead.
 */
@Tag("proof")
@Tag("not-per-server")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GrowthIT {

  private static final int YOUNG_ORDERS = Integer.getInteger("growth.young", 100_000);
  private static final int OLD_ORDERS = Integer.getInteger("growth.old", 1_000_000);

  /** Longer than any retention, so that the young shop's purged tables are full already. */
  private static final int YOUNG_AGE_DAYS = 100;

  /** Pages per call may double plus this many, to allow for deeper indexes and tiny tables. */
  private static final int PAGE_TOLERANCE = 100;

  private static final int CALL_TOLERANCE = 200;

  /**
   * A known limitation: most payments have no tenant column to filter by, so these requests scan
   * all payments with the status when the tenant has none.
   */
  private static final Pattern UNINDEXED_REQUEST =
      Pattern.compile("GET /api/v1/admin/payments\\?status=(REFUNDED|UNAPPLIED) +by acme-viewer");

  /**
   * A known limitation: a frequent total and a customer who has all orders each have an index, but
   * no index has both.
   */
  private static final Pattern TWO_BROAD_FILTERS =
      Pattern.compile("GET /admin/orders.xhtml\\?total=10.10&sort=OLDEST&metadata=regular@.*");

  /** This request covers the whole history by design. */
  private static final Pattern ALL_TIME_REQUEST =
      Pattern.compile("GET /api/v1/admin/money/check( .*)?");

  /**
   * The statement that lists a day's payments. The planner may choose a hash join in a small shop
   * and index lookups in a large one, so the limit depends on the size of a day instead.
   */
  private static final Pattern DAY_STATEMENT =
      Pattern.compile("SELECT m\\..* p\\.recorded_at >= .*");

  private static final int MAX_PAGES_PER_DAY = 10 * YOUNG_ORDERS / YOUNG_AGE_DAYS;

  /**
   * Lists the refunds of a tenant that owns one order in 11. The limit is fixed: each of the 26
   * listed rows looks up 11 orders, at up to 6 database pages each.
   */
  private static final Pattern SMALL_TENANT_REQUEST =
      Pattern.compile("GET /admin/refunds.xhtml\\?tenant=initech .*");

  private static final int MAX_SMALL_TENANT_PAGES = 26 * 11 * 6;

  /**
   * Statements that look up at most 200 keys, at up to 4 pages each. The young shop may give them
   * no baseline: each number of order names makes another statement, and a resend runs in the
   * background.
   */
  private static final Pattern BATCH_STATEMENT =
      Pattern.compile(
          ".* claimed_order_id IN \\(.*|SELECT e.id, e.stream, \\(.* FETCH FIRST \\$3 ROWS ONLY");

  private static final int MAX_BATCH_PAGES = 200 * 4;

  private static final String JOBS_LABEL = "all periodic jobs";

  /** Matches a substring search, which scans only a table's newest rows. Group 1 is the table. */
  private static final Pattern PARTIAL_SEARCH = Pattern.compile(".*? FROM (\\w+) .*\\) newest .*");

  private final Postgres postgres;
  private final Rows rows;
  private final OrderHistoryGenerator orderGenerator;
  private final Site app;
  private final PageReadCounter pageCounter;
  private final CostCrawler crawler;

  GrowthIT(TestBed bed) {
    postgres = bed.keep(Postgres.startCountingPages());
    PostgresDatabase database = postgres.create("growth");
    rows = database.rows();
    bed.provider();
    ServerSetup setup =
        ServerSetup.postgres("growth", TestArchive.writeWithJobs(), database)
            .withProviders(bed.providerUrl())
            .with("justonce.endpoints.allowed-networks", "127.0.0.1")
            .with("justonce.order.searchable-metadata", "customer,email,name,company");
    app = new Site(bed.start(setup), rows);
    orderGenerator = new OrderHistoryGenerator(database, YOUNG_ORDERS / YOUNG_AGE_DAYS);
    app.server().stop();
    growTo(YOUNG_ORDERS);
    warmUpNewConnections();
    app.server().restart();
    pageCounter = new PageReadCounter(rows);
    crawler = new CostCrawler(app, pageCounter);
  }

  /**
   * A connection's first insert of a payment or journal entry reads over 100 pages of PostgreSQL's
   * catalog, and the pool may open a connection at any time. So each login tries both inserts,
   * which are not counted, and which the payment's foreign key rolls back.
   */
  private void warmUpNewConnections() {
    rows.run(
        """
        CREATE FUNCTION warm_up() RETURNS event_trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
        BEGIN
          IF session_user = '%s' THEN
            INSERT INTO journal_entry (id, booked_at, kind, subject, source_id, amount_minor, currency)
            SELECT id, now(), 'PAYMENT', 'PAYMENT', id, 1, 'EUR' FROM gen_random_uuid() id;
            INSERT INTO payment (id, provider, provider_ref, status, order_id, claimed_order_id, amount_minor, currency, door, recorded_at)
            SELECT id, 'none', id, 'APPLIED', id, id, 1, 'EUR', 'API', now() FROM gen_random_uuid() id ON CONFLICT DO NOTHING;
          END IF;
        EXCEPTION WHEN foreign_key_violation THEN NULL;
        END $$;
        CREATE EVENT TRIGGER warm_up ON login EXECUTE FUNCTION warm_up()"""
            .formatted(PostgresDatabase.USER));
  }

  /**
   * Also fills the metadata index with each customer's value and word. The server would take
   * minutes for the young shop's entries, and would not look for the older orders. All orders with
   * a customer are also indexed under one e-mail address.
   */
  private void growTo(int orders) {
    orderGenerator.growLinkedTo(orders);
    rows.run(
        """
        INSERT INTO order_metadata_index
        SELECT id, COALESCE(key, ',' || hash), hash, created_at
        FROM customer_order, LATERAL (SELECT metadata::json ->> 'customer') AS buyer (customer),
          LATERAL (VALUES ('customer', customer), (NULL, 'WORD customer,' || upper(customer)),
            ('email', 'regular@example.org')) AS entries (key, value),
          left(encode(sha256(convert_to(value, 'UTF8')), 'hex'), 32) AS hash
        WHERE metadata LIKE '%customer%' ON CONFLICT DO NOTHING""");
    rows.run("VACUUM ANALYZE order_metadata_index");
  }

  @AfterAll
  void freeTheDisk() {
    app.server().close();
    postgres.close();
  }

  /** Runs first, because the other tests add rows that a shop of this size would not have. */
  @Test
  @Order(1)
  void noRequestOrJobReadsMuchMoreInAnOldShopThanInAYoungOne() throws IOException {
    // The pool may open a connection during any request. The server's start gives the baseline of
    // the standby check that each new connection runs.
    Map<String, Cost> connectionCosts = pageCounter.sinceLastReset();
    connectionCosts.values().removeIf(cost -> !cost.sql().matches("DO .*pg_stat_replication.*"));
    assertThat(connectionCosts).hasSize(1);
    Map<String, Map<String, Cost>> youngCosts = measureAll();
    youngCosts.put("new connections", connectionCosts);
    List<String> smallTables =
        rows.run(
            "SELECT relname FROM pg_class WHERE relkind = 'r' AND reltuples < "
                + Search.MAX_SCANNED_ROWS);
    growTo(OLD_ORDERS);
    Map<String, Map<String, Cost>> oldCosts = measureAll();

    List<String> steadyCosts = new ArrayList<>();
    List<String> grownCosts = new ArrayList<>();
    Map<String, Cost> highestCosts = highestCosts(youngCosts);
    for (String request : youngCosts.keySet()) {
      for (var statement : oldCosts.getOrDefault(request, Map.of()).entrySet()) {
        String id = statement.getKey();
        Cost after = statement.getValue();
        // A background statement coincides with a different request in each run.
        Cost before =
            youngCosts.get(JOBS_LABEL).containsKey(id) ? null : youngCosts.get(request).get(id);
        before = before == null ? highestCosts.getOrDefault(id, new Cost("", 0, 0)) : before;
        Matcher search = PARTIAL_SEARCH.matcher(after.sql());
        boolean isExempt =
            UNINDEXED_REQUEST.matcher(request).matches()
                || TWO_BROAD_FILTERS.matcher(request).matches()
                || ALL_TIME_REQUEST.matcher(request).matches()
                || (DAY_STATEMENT.matcher(after.sql()).matches()
                    && after.pagesPerCall() <= MAX_PAGES_PER_DAY)
                || (SMALL_TENANT_REQUEST.matcher(request).matches()
                    && after.pagesPerCall() <= MAX_SMALL_TENANT_PAGES)
                || (BATCH_STATEMENT.matcher(after.sql()).matches()
                    && after.pagesPerCall() <= MAX_BATCH_PAGES)
                || (search.matches() && smallTables.contains(search.group(1)));
        boolean hasGrown =
            after.pagesPerCall() > 2 * before.pagesPerCall() + PAGE_TOLERANCE
                || (!youngCosts.get(JOBS_LABEL).containsKey(id)
                    && after.calls() > 2 * before.calls() + CALL_TOLERANCE);
        (hasGrown && !isExempt ? grownCosts : steadyCosts)
            .add(
                "%d x %d -> %d x %d pages: %s: %s"
                    .formatted(
                        before.calls(),
                        before.pagesPerCall(),
                        after.calls(),
                        after.pagesPerCall(),
                        request,
                        after.sql()));
      }
    }
    Files.write(
        Path.of("target/growth.txt"),
        Stream.of(crawler.failures(), grownCosts, List.of("--- steady ---"), steadyCosts)
            .flatMap(Collection::stream)
            .toList());
    assertThat(Stream.concat(crawler.failures().stream(), grownCosts.stream()))
        .as("what %s does not cover, and what has grown", RequestScript.FILE)
        .isEmpty();
  }

  private static Map<String, Cost> highestCosts(Map<String, Map<String, Cost>> requests) {
    return requests.values().stream()
        .flatMap(statements -> statements.entrySet().stream())
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                Map.Entry::getValue,
                BinaryOperator.maxBy(Comparator.comparingLong(Cost::pagesPerCall))));
  }

  private Map<String, Map<String, Cost>> measureAll() {
    Map<String, Map<String, Cost>> costs = crawler.run();
    costs.put("messages", pageCounter.measure(this::orderAndPayByMessage));
    costs.put(JOBS_LABEL, pageCounter.measure(this::runJobs));
    return costs;
  }

  private void runJobs() {
    String jobCount = app.as(Api.OPERATOR).post("/api/v1/test/periodic-jobs").send().text();
    assertThat(jobCount).as("number of jobs").matches("[1-9]\\d+");
  }

  private void orderAndPayByMessage() {
    String id = UUID.randomUUID().toString();
    try (MessagePartner partner = MessagePartner.of(app)) {
      String body =
          """
          {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
              .formatted(id, TestArchive.sku(0));
      String order = partner.request("justonce.orders", id, body).body().getString("id");
      partner.send("justonce.payment-results", id, Settlement.of(order).asEvent());
      await().until(() -> rows.payments(order) == 1);
    }
  }

  @Test
  void anOldOrderIsFoundByItsMetadata() {
    assertThat(
            ConsolePages.of(app, Api.OPERATOR).read("orders.xhtml?metadata=C" + (OLD_ORDERS - 1)))
        .contains("S-" + (OLD_ORDERS - 1));
  }

  @Test
  void erasureReadsNoResponsesAndRepliesOfOtherOrders() {
    String order = rows.run("SELECT order_id FROM order_reference WHERE reference = 'S-3'").get(0);
    rows.run(
        """
        CREATE TEMPORARY TABLE other AS SELECT 'other-' || n AS id,
          '{"id":"' || md5(n::text)::uuid || '","metadata":{"customer":"c"}}' AS body FROM generate_series(1, 30000) n;
        INSERT INTO idempotency_record (tenant, idempotency_key, fingerprint, state, status, body, created_at, expires_at)
        SELECT 'acme', id, 'v1:', 'COMPLETED', 201, convert_to(body, 'UTF8'), now(), now() + interval '1 day' FROM other;
        INSERT INTO inbox (consumer, message_id, body_hash, received_at) SELECT 'orders', id, '', now() FROM other;
        INSERT INTO reply (id, consumer, message_id, status, body, trace_context, topic, asked, asked_at)
        SELECT id, 'orders', id, 201, body, '', 0, 0, now() FROM other;
        ANALYZE idempotency_record, reply""");
    String responseCountSql =
        "SELECT count(*) FROM idempotency_record WHERE position('\"c3\"' IN body) > 0";
    assertThat(rows.count(responseCountSql)).isOne();
    Runnable erase =
        app.as(Api.OPERATOR)
                .post(Api.ADMIN_ORDERS + "/" + order + "/erasure", "{\"reason\":\"asked for\"}")
            ::send;

    assertThat(maxPagesPerCall(erase, "SELECT body")).isLessThan(PAGE_TOLERANCE);
    assertThat(rows.count(responseCountSql)).isZero();
  }

  @Test
  void theSearchFindsANewRefundInATableAboveItsRowLimit() {
    rows.run(
        """
        INSERT INTO refund (id, reference, provider, provider_ref, amount_minor, currency, status, back_ref, key_number, asked_at)
        SELECT CASE WHEN n = 0 THEN '00000000-0000-3000-8000-000000000000' ELSE md5(n::text)::uuid::text END,
          'many-' || n, 'acme-pay', 'many-' || n, 1, 'EUR', 'FAILED', 're_many_' || n || '_', 0, now() - n * interval '1 second'
        FROM generate_series(0, %d) n"""
            .formatted(Search.MAX_SCANNED_ROWS));

    assertThat(
            ConsolePages.of(app, Api.OPERATOR).open("search.xhtml?q=many_0_").headers("Location"))
        .singleElement()
        .asString()
        .contains("refund.xhtml?id=00000000-0000-3000");
  }

  @Test
  void autovacuumRemovesDeadEntriesFromTheIndexOfUnpaidOrders() {
    // One transaction keeps the orders from expiring. PostgreSQL's default thresholds would not
    // vacuum these 20,400 dead rows.
    rows.run(
        """
        CREATE TEMPORARY TABLE again AS SELECT id FROM customer_order WHERE status = 'PAID' ORDER BY created_at LIMIT 10200;
        UPDATE customer_order SET status = 'INVENTORY_RESERVED' WHERE id IN (TABLE again);
        UPDATE customer_order SET status = 'PAID' WHERE id IN (TABLE again)""");
    rows.run("ALTER SYSTEM SET autovacuum_naptime = 1");
    rows.run("ALTER SYSTEM SET autovacuum_vacuum_cost_delay = 0");
    rows.run("SELECT pg_reload_conf()");

    // The expiry job skips some runs after a slow query, so its statement may be missing.
    await()
        .ignoreException(NoSuchElementException.class)
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> maxPagesPerCall(this::runJobs, "held_until"), found -> found > 0 && found < 20);
  }

  /** The most pages per call among the action's statements that contain the text. */
  private long maxPagesPerCall(Runnable action, String text) {
    return pageCounter.measure(action).values().stream()
        .filter(cost -> cost.sql().contains(text))
        .mapToLong(Cost::pagesPerCall)
        .max()
        .orElseThrow();
  }
}
