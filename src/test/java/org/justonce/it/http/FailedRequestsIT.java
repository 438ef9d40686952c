package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.FullDisk;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Who is told to send a failed request again finds nothing of the first one in the database. */
@ExtendWith(TestBedExtension.class)
class FailedRequestsIT {

  private static final String SKU = TestArchive.sku(71);

  /** No other test orders as many. */
  private static final int RARE_QUANTITY = 778;

  private final String id = UUID.randomUUID().toString();
  private final Site site;

  FailedRequestsIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  /** The payment, through each door that answers. */
  private List<Call> pay(Settlement payment) {
    String admin = Api.ADMIN_ORDERS + "/" + payment.orderId() + "/payments";
    String byOperator =
        """
        {"provider":"%s","providerRef":"%s","amountMinor":100,"currency":"EUR","reason":"seen"}"""
            .formatted(Settlement.PROVIDER, payment.providerRef());
    return List.of(
        site.acme().pay(payment),
        site.as(Api.OPERATOR).post(admin, byOperator),
        site.webhooks().deliver(id, payment.asCallback()));
  }

  /**
   * A full disk, a standby, a time limit for a statement and one for a transaction, a lock timeout,
   * a deadlock and a defect.
   */
  @ParameterizedTest
  @CsvSource({
    "53100, 503 store-unavailable",
    "25006, 503 store-unavailable",
    "57014, 503 store-unavailable",
    "25P04, 503 store-unavailable",
    "55P03, 503 busy",
    "40P01, 503 busy",
    "22012, 500 internal-error"
  })
  void whatTheDatabaseHasRefusedWasNotDone(String sqlState, String summary) {
    String order = site.acme().newOrder();
    Settlement payment = Settlement.of(order).withReference(id);
    try (FullDisk disk = FullDisk.forPayment(site.rows(), id, sqlState)) {
      pay(payment).forEach(call -> assertIsRepeatable(call.send(), summary));
      pay(payment).forEach(call -> assertIsRepeatable(call.key(id).send(), summary));
      assertThat(disk.tries()).isEqualTo(2L * pay(payment).size());
    }
    assertThat(site.rows().payments(order)).isZero();
    assertThat(site.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id = ?", id)).isZero();
    assertThat(site.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
  }

  private static void assertIsRepeatable(Answer answer, String summary) {
    assertThat(answer.summary()).isEqualTo(summary);
    assertThat(answer.json().getBoolean("retryable")).isTrue();
    assertThat(answer.header("Retry-After")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderThatFailsReservesNothing(boolean keyed) {
    long before = available();
    String condition = "NEW.quantity = " + RARE_QUANTITY;
    try (FullDisk disk = FullDisk.forRows(site.rows(), "order_line", condition, "53100")) {
      Call order = site.acme().order(SKU, RARE_QUANTITY);
      assertIsRepeatable((keyed ? order.key(id) : order).send(), "503 store-unavailable");
      assertThat(disk.tries()).isEqualTo(1);
    }
    assertThat(available()).isEqualTo(before);
  }

  /** Under a key an order is written with its answer; the failure is the order's all the same. */
  @ParameterizedTest
  @CsvSource({"57014, 503 store-unavailable", "55P03, 503 busy", "22012, 500 internal-error"})
  void anOrderThatTheDatabaseHasRefusedLeavesItsKeyFree(String sqlState, String summary) {
    long before = available();
    Call order = site.acme().order(SKU, RARE_QUANTITY).key(id);
    String condition = "NEW.quantity = " + RARE_QUANTITY;
    try (FullDisk disk = FullDisk.forRows(site.rows(), "order_line", condition, sqlState)) {
      Answer failed = order.send();
      assertIsRepeatable(failed, summary);
      assertThat(failed.header("Location")).isEmpty();
      assertThat(failed.header("ETag")).isEmpty();
      assertThat(disk.tries()).isEqualTo(1);
    }
    assertThat(available()).isEqualTo(before);

    Answer again = order.send();
    assertThat(again.status()).isEqualTo(201);
    assertThat(again.isReplay()).isFalse();
    assertThat(available()).isEqualTo(before - RARE_QUANTITY);
    assertThat(site.acme().cancel(again.orderId()).send().status()).isEqualTo(200);
  }

  private long available() {
    return site.rows().count("SELECT available FROM product WHERE sku = ?", SKU);
  }

  /** The order stands when its answer cannot be written: without a key nothing undoes it. */
  @ParameterizedTest
  @ValueSource(strings = {"bad-view", "no-writer"})
  void whatWasDoneBeforeTheAnswerFailedIsNotToBeSentAgain(String operation) {
    String path = "/api/v1/test/failures/" + operation + "?sku=" + SKU;
    long before = available();
    Answer unkeyed = site.acme().post(path).send();
    assertThat(available()).isEqualTo(before - 1);
    assertThat(unkeyed.summary()).isEqualTo("503 effect-unknown");
    assertThat(unkeyed.json().getBoolean("retryable")).isFalse();

    Answer keyed = site.acme().post(path).key(id).send();
    assertThat(available()).isEqualTo(before - 1);
    assertIsRepeatable(keyed, "500 internal-error");
  }
}
