package org.justonce.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.order.PlaceResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.query.OverdueOrder;
import org.justonce.sql.StoredInstant;

/** Tests that nodes record a database restore as a "recovery", and stop expiring older orders. */
abstract class RecoveryContract {
  private static final Duration EXPIRY_PAUSE = Duration.ofHours(1);

  TestDatabase database;
  private TestedOrders shop;
  private Recoveries recoveries;

  @BeforeEach
  void setUp(TestDatabase testDatabase) {
    database = testDatabase;
    database.execute("DELETE FROM recovery");
    database.execute("UPDATE heartbeat SET beat = 0, copy_id = NULL");
    shop = new TestedOrders(database);
    recoveries =
        shop.transactions.proxyOf(Recoveries.class, new Recoveries(shop.transactions.database));
  }

  /** Its {@code check(renewHeartbeat)} returns the number of recoveries that await an operator. */
  RecoveryDetector newDetector() {
    return new RecoveryDetector(database.dataSource(), EXPIRY_PAUSE);
  }

  private Recovery simulateRestore() throws SQLException {
    newDetector().check(true);
    database.execute("UPDATE heartbeat SET copy_id = 'restored'");
    assertThat(newDetector().check(false)).isOne();
    return recoveries.list().get(0);
  }

  /** Creates an overdue order whose creation time is this many minutes from now. */
  private String overdueOrder(int minutesAhead) {
    PlaceResult placed = place(UUID.randomUUID().toString(), shop.createProduct(1));
    return makeOverdue(((PlaceResult.Placed) placed).order().id(), minutesAhead);
  }

  private PlaceResult place(String reference, String sku) {
    return shop.orders.place(
        TestedOrders.TENANT, TestedOrders.placeOrderCommand(sku, 1, reference, false));
  }

  private String makeOverdue(String id, int minutesAhead) {
    database.execute(
        "UPDATE customer_order SET created_at = '%s', expires_at = '2000-01-01 00:00:00' WHERE id = '%s'"
            .formatted(Timestamp.from(StoredInstant.now().plusSeconds(60L * minutesAhead)), id));
    return id;
  }

  private List<String> expirableOrderIds() {
    return shop.queries.findPastExpiry(null, 100).stream().map(OverdueOrder::orderId).toList();
  }

  @Test
  void nodesThatRenewTheHeartbeatInTurnDetectNoRecovery() throws Exception {
    RecoveryDetector first = newDetector();
    for (RecoveryDetector node : List.of(first, newDetector(), first, newDetector(), first)) {
      assertThat(node.check(true)).isZero();
    }
    assertThat(database.number("SELECT beat FROM heartbeat")).isEqualTo(5);
    assertThat(first.isLimited()).isFalse();
  }

  @Test
  void lostHeartbeatsAreRecordedAsOneRecoveryByAllNodes() throws Exception {
    List<RecoveryDetector> nodes = List.of(newDetector(), newDetector());
    for (int i = 0; i < 6; i++) {
      nodes.get(i % 2).check(true);
    }
    database.execute("UPDATE heartbeat SET beat = 1, seen_at = '2020-01-01 00:00:00'");
    for (int i = 0; i < 4; i++) {
      assertThat(nodes.get(i % 2).check(true)).isOne();
    }
    assertThat(recoveries.list().get(0).completeUntil()).isEqualTo("2020-01-01T00:00:00Z");
  }

  @Test
  void nodesThatStartTogetherOnARestoredDatabaseRecordOneRecovery() throws Exception {
    newDetector().check(true);
    database.execute("UPDATE heartbeat SET copy_id = 'restored'");
    try (Rivals threads = new Rivals()) {
      assertThat(threads.race(6, () -> newDetector().check(true))).containsOnly(1);
    }
  }

  @Test
  void onlyOrdersFromBeforeARestoreNeedTheOperatorsCheckToExpire() throws Exception {
    String olderOrder = overdueOrder(-1);
    String id = simulateRestore().id();
    String newerOrder = overdueOrder(1);
    assertThat(expirableOrderIds()).contains(newerOrder).doesNotContain(olderOrder);
    assertThat(shop.transactions.commit(() -> recoveries.markChecked(id, "anna"))).isTrue();
    assertThat(shop.transactions.commit(() -> recoveries.markChecked(id, "ben"))).isFalse();
    assertThat(recoveries.find(id).orElseThrow().checkedBy()).isEqualTo("anna");
    assertThat(expirableOrderIds()).contains(olderOrder);
    assertThat(newDetector().check(true)).isZero();
  }

  @Test
  void expiryResumesAfterThePauseEvenIfNoOperatorCheckedTheRecovery() throws Exception {
    String olderOrder = overdueOrder(-1);
    Recovery recovery = simulateRestore();
    assertThat(Duration.between(recovery.noticedAt(), recovery.holdUntil()))
        .isEqualTo(EXPIRY_PAUSE);
    database.execute("UPDATE recovery SET hold_until = '2020-01-01 00:00:00'");
    assertThat(expirableOrderIds()).contains(olderOrder);
    assertThat(newDetector().check(true)).isOne();
  }

  @Test
  void anOrderWhoseExpiryIsSuspendedIsStillFoundByItsReference() throws Exception {
    String sku = shop.createProduct(1);
    makeOverdue(((PlaceResult.Placed) place(sku, sku)).order().id(), -1);
    assertThat(place(sku, sku)).isInstanceOf(PlaceResult.Refused.class);
    simulateRestore();
    assertThat(place(sku, sku)).isNotInstanceOf(PlaceResult.Refused.class);
  }
}
