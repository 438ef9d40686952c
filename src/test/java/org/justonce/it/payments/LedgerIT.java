package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Whatever is done, in whatever order and however often: no order has two payments; what is on the
 * shelf, reserved and sold is what there was; every settled payment is applied or unapplied once.
 */
@Tag("proof")
class LedgerIT {

  private static final List<String> SKUS = Stream.of(65, 66, 67).map(TestArchive::sku).toList();
  private static final long PIECES = 60;

  private final Rows rows;
  private final List<Site> nodes;

  LedgerIT(TestBed bed) {

    CompletableFuture<Site> other = CompletableFuture.supplyAsync(bed::secondNode);
    this.nodes = List.of(bed.onPostgres(), other.join());
    this.rows = bed.onPostgres().rows();
  }

  static LongStream seeds() {
    return RandomScenario.seeds(2);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theLedgerIsRight(long seed) throws Exception {
    for (String sku : SKUS) {
      rows.run(
          "UPDATE customer_order SET expires_at = created_at WHERE id IN (SELECT order_id FROM order_line WHERE sku = ?)",
          sku);
    }
    awaitNothingWaits();
    await("the products are counted")
        .until(
            () ->
                SKUS.stream()
                    .allMatch(
                        sku ->
                            rows.count(
                                    "SELECT COUNT(*) FROM product WHERE opening IS NOT NULL AND sku = ?",
                                    sku)
                                == 1));
    for (String sku : SKUS) {
      long missing = PIECES - rows.stock(sku);
      if (missing != 0) {
        Call movement = nodes.get(0).as(Api.OPERATOR).moveStock(sku, missing, "seed-" + seed);
        assertThat(movement.send().status()).isEqualTo(201);
      }
    }
    List<Long> pieces = SKUS.stream().map(rows::pieces).toList();

    StockScenario scenario = new StockScenario(nodes, SKUS);
    scenario.run(seed);
    awaitNothingWaits();
    for (int i = 0; i < SKUS.size(); i++) {
      assertPiecesAddUp(SKUS.get(i), pieces.get(i) + scenario.movedUnits(SKUS.get(i)));
    }
    assertOrdersTellTheTruth();
    assertThat(recorded(scenario))
        .doesNotHaveDuplicates()
        .containsAll(scenario.acknowledgedReferences());
  }

  private long sold(String sku) {
    return rows.count(
        """
        SELECT COALESCE(SUM(l.quantity), 0) FROM order_line l
        JOIN customer_order o ON o.id = l.order_id WHERE l.sku = ? AND o.status = 'PAID'""",
        sku);
  }

  private void assertPiecesAddUp(String sku, long expected) {
    assertThat(rows.pieces(sku)).as(sku).isEqualTo(expected);
    JsonObject shown = nodes.get(1).acme().get("/api/v1/products/" + sku).send().json();
    assertThat(shown.getInt("sold")).as(sku).isEqualTo((int) sold(sku));
    assertThat(shown.getInt("available") + shown.getInt("reserved") + shown.getInt("sold"))
        .as(sku)
        .isEqualTo((int) expected);
  }

  private void awaitNothingWaits() {
    await("no order is overdue")
        .until(
            () ->
                rows.count(
                        """
                        SELECT COUNT(*) FROM customer_order
                        WHERE status = 'INVENTORY_RESERVED' AND expires_at <= now()""")
                    == 0);
  }

  /** In the state, the payments, the events and the history of each order alike. */
  private void assertOrdersTellTheTruth() {
    assertNone("(SELECT COUNT(*) FROM payment p WHERE p.order_id = o.id) <> %s", "PAID");
    assertNone(
        """
        (SELECT COUNT(*) FROM payment p WHERE p.order_id = o.id
          AND p.amount_minor = o.total_minor AND p.currency = o.currency) <> %s""",
        "PAID");
    assertNone(
        """
        (SELECT COUNT(*) FROM order_history h
          WHERE h.order_id = o.id AND h.type = 'PAYMENT_ATTEMPT' AND h.outcome = 'APPLIED') <> %s""",
        "PAID");
    for (String status : List.of("PAID", "CANCELLED", "EXPIRED")) {
      assertNone(
          "(SELECT COUNT(*) FROM outbox e WHERE e.stream = o.id AND e.type = 'order."
              + status.toLowerCase(Locale.ROOT)
              + "') <> %s",
          status);
    }
    assertNone(
        """
        (SELECT COUNT(*) || ' ' || MAX(sequence) FROM outbox e WHERE e.stream = o.id)
          <> CASE %s WHEN 1 THEN '1 1' ELSE '2 2' END""",
        "INVENTORY_RESERVED");
  }

  /**
   * No order fulfils the condition.
   *
   * @param status of the orders for which the condition's place stands for 1; for others for 0
   */
  private void assertNone(String condition, String status) {
    String expected = "(CASE o.status WHEN '" + status + "' THEN 1 ELSE 0 END)";
    assertThat(
            rows.run(
                """
                SELECT o.id || ' ' || o.status FROM customer_order o
                WHERE EXISTS (SELECT 1 FROM order_line l WHERE l.order_id = o.id AND l.sku IN ('%s'))
                AND %s"""
                    .formatted(String.join("', '", SKUS), condition.formatted(expected))))
        .as(condition)
        .isEmpty();
  }

  private List<String> recorded(StockScenario scenario) {
    return rows.run(
        "SELECT provider_ref FROM payment WHERE provider_ref LIKE ?", scenario.referencePattern());
  }
}
