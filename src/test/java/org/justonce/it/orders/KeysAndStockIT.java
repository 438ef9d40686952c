package org.justonce.it.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.FullDisk;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Claiming a key neither waits for a product nor changes its stock. */
@ExtendWith(TestBedExtension.class)
class KeysAndStockIT {

  private static final long PIECES = 10;

  private final String id = UUID.randomUUID().toString();
  private final String first = "a-" + id;
  private final String second = "b-" + id;
  private final TestBed bed;
  private final Site site;

  KeysAndStockIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.onPostgres();
    // with their opening stock: a node would count them otherwise, and lock their rows to do so
    for (String sku : List.of(first, second)) {
      site.rows()
          .run(
              """
              INSERT INTO product (sku, currency, price_minor, available, opening)
              VALUES (?, 'EUR', 100, %1$d, %1$d)"""
                  .formatted(PIECES),
              sku);
    }
  }

  @Test
  void noProductIsLockedBeforeTheOperationRuns() {
    try (Gate gate = bed.gate()) {
      CompletableFuture<Answer> placed =
          orderOfBoth(2, 3).key(id).pausing("after-claim", gate.file()).sendAsync();
      await().until(() -> site.inside("after-claim", id) == 1);
      assertThat(unlocked()).containsExactlyInAnyOrder(first, second);

      gate.open();
      assertThat(placed.join().status()).isEqualTo(201);
    }
    assertThat(left()).containsExactly(PIECES - 2, PIECES - 3);
  }

  @Test
  void theClaimDoesNotWaitForALockedProductSoTheKeyIsKnownToBeTaken() throws SQLException {
    CompletableFuture<Answer> placed;
    try (Connection holder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("UPDATE product SET available = available - 1 WHERE sku = '" + first + "'");
      placed = site.acme().order(first, 2).key(id).sendAsync();
      await().until(() -> operationsThatWait() == 1);

      assertThat(site.acme().order(first, 3).key(id).send().summary())
          .isEqualTo("409 idempotency-key-reused");
      holder.commit();
    }
    assertThat(placed.join().status()).isEqualTo(201);
    assertThat(left()).containsExactly(PIECES - 1 - 2, PIECES);
  }

  @Test
  void anAnswerThatIsStoredWithoutTheOperationKeepsNoPieces() {
    Call refused = site.acme().order(first, 2).key(id).header("X-Test-Refuse", "true");

    assertThat(refused.send().status()).isEqualTo(409);
    assertThat(refused.send().isReplay()).as("it was committed").isTrue();
    assertThat(left()).containsExactly(PIECES, PIECES);
  }

  @Test
  void anOrderThatIsRefusedForEitherProductKeepsNoPieces() {
    assertThat(orderOfBoth(1, PIECES + 1).key(id + "-second").send().summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(orderOfBoth(PIECES + 1, 1).key(id + "-first").send().summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(left()).containsExactly(PIECES, PIECES);
  }

  @Test
  void anOrderThatIsKnownByItsReferenceKeepsNoMorePieces() {
    String body =
        """
        {"currency":"EUR","reference":"%s","lines":[{"sku":"%s","quantity":2}]}"""
            .formatted(id, first);

    assertThat(site.acme().post(Api.ORDERS, body).key(id).send().status()).isEqualTo(201);
    assertThat(site.acme().post(Api.ORDERS, body).key(id + "-2").send().status()).isEqualTo(200);
    assertThat(left()).containsExactly(PIECES - 2, PIECES);
  }

  @Test
  void aClaimThatIsLostDoesNotTouchTheProduct() {
    assertThat(site.acme().order(first, 2).key(id).send().status()).isEqualTo(201);
    String lastLocker = "SELECT xmax::text FROM product WHERE sku = ?";
    List<String> before = site.rows().run(lastLocker, first);

    assertThat(bed.secondNode().acme().order(first, 2).key(id).send().isReplay()).isTrue();
    assertThat(site.rows().run(lastLocker, first)).isEqualTo(before);
  }

  @Test
  void anOrderThatTakesAnExpiredKeyOverTakesItsPiecesOnce() {
    assertThat(site.acme().order(first, 2).key(id).send().status()).isEqualTo(201);
    site.rows()
        .run("UPDATE idempotency_record SET expires_at = created_at WHERE idempotency_key = ?", id);

    Answer anew = bed.secondNode().acme().order(first, 3).key(id).send();
    assertThat(anew.status()).isEqualTo(201);
    assertThat(left()).containsExactly(PIECES - 2 - 3, PIECES);
  }

  /** As while an index is built. */
  @Test
  void whereTheTableOfProductsIsLockedKeysAreAnsweredAndOrdersWait() throws SQLException {
    assertThat(site.acme().order(first, 2).key(id).send().status()).isEqualTo(201);
    Api other = bed.secondNode().acme();
    CompletableFuture<Answer> waiting;
    try (Connection holder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("LOCK TABLE product IN SHARE MODE");
      assertThat(other.order(first, 2).key(id).send().isReplay()).isTrue();

      waiting = other.order(first, 3).key(id + "-2").sendWhileBusyAsync();
      await().until(() -> operationsThatWait() == 1);
      holder.rollback();
    }
    assertThat(waiting.join().status()).isEqualTo(201);
    assertThat(left()).containsExactly(PIECES - 2 - 3, PIECES);
  }

  /** As for a newer version of the row, which the database follows whatever it was told. */
  @Test
  void aWaitForARowOfProductsIsNotTakenForATwin() throws SQLException {
    site.rows()
        .run(
            """
            CREATE FUNCTION wait_for_another() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN PERFORM FROM product WHERE sku = '%s' FOR UPDATE; RETURN NEW; END $$"""
                .formatted(second));
    site.rows()
        .run(
            """
            CREATE TRIGGER wait_for_another BEFORE UPDATE ON product FOR EACH ROW
            WHEN (NEW.sku = '%s') EXECUTE FUNCTION wait_for_another()"""
                .formatted(first));
    try (Connection holder = bed.sharedDatabase().dataSource().getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("SELECT sku FROM product WHERE sku = '" + second + "' FOR UPDATE");
      CompletableFuture<Answer> placed = site.acme().order(first, 2).key(id).sendAsync();
      await().until(() -> placed.isDone() || operationsThatWait() == 1);
      holder.rollback();

      assertThat(placed.join().status()).isEqualTo(201);
    } finally {
      site.rows().run("DROP FUNCTION wait_for_another CASCADE");
    }
    assertThat(left()).containsExactly(PIECES - 2, PIECES);
  }

  private long operationsThatWait() {
    return site.rows()
        .count(
            """
            SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'
            AND datname = current_database()
            AND query ~ '(FROM|UPDATE) product' AND query !~ 'SET opening'""");
  }

  @ParameterizedTest
  @CsvSource({
    "22012, 500 internal-error",
    "53100, 503 store-unavailable",
    "53200, 503 store-unavailable",
    "55000, 503 store-unavailable",
    "58030, 503 store-unavailable",
    "57014, 503 store-unavailable"
  })
  void aFailureOfTheProductIsNoneOfTheKeys(String sqlState, String summary) {
    Call order = site.acme().order(first, 2).key(id);
    try (FullDisk disk =
        FullDisk.forRows(site.rows(), "product", "NEW.sku = '" + first + "'", sqlState)) {
      assertThat(order.send().summary()).isEqualTo(summary);
      assertThat(disk.tries()).as("by the operation alone").isOne();
    }

    assertThat(order.send().status()).isEqualTo(201);
    assertThat(left()).containsExactly(PIECES - 2, PIECES);
  }

  /** Its lines are not in the order of their skus. */
  private Call orderOfBoth(long ofFirst, long ofSecond) {
    String body =
        """
        {"currency":"EUR","lines":[{"sku":"%s","quantity":%d},{"sku":"%s","quantity":%d}]}"""
            .formatted(second, ofSecond, first, ofFirst);
    return site.acme().post(Api.ORDERS, body);
  }

  private List<String> unlocked() {
    return site.rows()
        .run("SELECT sku FROM product WHERE sku IN (?, ?) FOR UPDATE SKIP LOCKED", first, second);
  }

  private List<Long> left() {
    return site
        .rows()
        .run("SELECT available FROM product WHERE sku IN (?, ?) ORDER BY sku", first, second)
        .stream()
        .map(Long::valueOf)
        .toList();
  }
}
