package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WriteFault;

/** Tests that a failed request is reported as retryable only if it left nothing in the database. */
class FailedRequestsIT {

  private static final String SKU = TestArchive.sku(71);

  /** A quantity that no other test orders, so that the injected fault hits only this test. */
  private static final int RARE_QUANTITY = 778;

  private final String id = UUID.randomUUID().toString();
  private final Site app;

  FailedRequestsIT(TestBed bed) {
    this.app = bed.onPostgres();
  }

  /** Returns the requests that report the payment by the API, by the admin API and by webhook. */
  private List<Call> paymentCalls(Settlement payment) {
    String adminPath = Api.ADMIN_ORDERS + "/" + payment.orderId() + "/payments";
    String adminBody =
        """
        {"provider":"%s","providerRef":"%s","amountMinor":100,"currency":"EUR","reason":"seen"}"""
            .formatted(Settlement.PROVIDER, payment.providerRef());
    return List.of(
        app.acme().pay(payment),
        app.as(Api.OPERATOR).post(adminPath, adminBody),
        app.webhooks().deliver(id, payment.asCallback()));
  }

  /**
   * The SQL states mean, in order: disk full, read-only standby, statement timeout, transaction
   * timeout, lock timeout, deadlock, and division by zero (a bug).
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
  void aPaymentThatTheDatabaseRejectsHasNoEffectAndIsRetryable(String sqlState, String summary) {
    String order = app.acme().newOrder();
    Settlement payment = Settlement.of(order).withReference(id);
    try (WriteFault fault = WriteFault.forPayment(app.rows(), id, sqlState)) {
      paymentCalls(payment).forEach(call -> assertRetryable(call.send(), summary));
      paymentCalls(payment).forEach(call -> assertRetryable(call.key(id).send(), summary));
      assertThat(fault.attempts()).isEqualTo(2L * paymentCalls(payment).size());
    }
    assertThat(app.rows().payments(order)).isZero();
    assertThat(app.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id = ?", id)).isZero();
    assertThat(app.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
  }

  /** CNTR0020E is how Open Liberty begins the stack trace of an EJB's exception. */
  @Test
  void aLockTimeoutLeavesNoStackTraceInTheLog() {
    Settlement payment = Settlement.of(app.acme().newOrder()).withReference(id);
    try (WriteFault fault = WriteFault.forPayment(app.rows(), id, "55P03")) {
      int earlierLength = app.server().log().length();
      assertRetryable(app.acme().pay(payment).send(), "503 busy");

      assertThat(fault.attempts()).isOne();
      assertThat(app.server().log().substring(earlierLength).lines())
          .noneMatch(line -> line.contains("CNTR0020E") && line.contains("could not extend file"));
    }
  }

  private static void assertRetryable(Answer response, String summary) {
    assertThat(response.summary()).isEqualTo(summary);
    assertThat(response.json().getBoolean("retryable")).isTrue();
    assertThat(response.header("Retry-After")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderThatFailsReservesNothing(boolean keyed) {
    long before = availableStock();
    String condition = "NEW.quantity = " + RARE_QUANTITY;
    try (WriteFault fault = WriteFault.forRows(app.rows(), "order_line", condition, "53100")) {
      Call order = app.acme().order(SKU, RARE_QUANTITY);
      assertRetryable((keyed ? order.key(id) : order).send(), "503 store-unavailable");
      assertThat(fault.attempts()).isEqualTo(1);
    }
    assertThat(availableStock()).isEqualTo(before);
  }

  /**
   * With an idempotency key, the order is written together with the stored response. A failure of
   * that write must still be reported as a failure of the order.
   */
  @ParameterizedTest
  @CsvSource({"57014, 503 store-unavailable", "55P03, 503 busy", "22012, 500 internal-error"})
  void anOrderThatTheDatabaseHasRejectedLeavesItsKeyFree(String sqlState, String summary) {
    long before = availableStock();
    Call order = app.acme().order(SKU, RARE_QUANTITY).key(id);
    String condition = "NEW.quantity = " + RARE_QUANTITY;
    try (WriteFault fault = WriteFault.forRows(app.rows(), "order_line", condition, sqlState)) {
      Answer failed = order.send();
      assertRetryable(failed, summary);
      assertThat(failed.header("Location")).isEmpty();
      assertThat(failed.header("ETag")).isEmpty();
      assertThat(fault.attempts()).isEqualTo(1);
    }
    assertThat(availableStock()).isEqualTo(before);

    Answer retry = order.send();
    assertThat(retry.status()).isEqualTo(201);
    assertThat(retry.isReplay()).isFalse();
    assertThat(availableStock()).isEqualTo(before - RARE_QUANTITY);
    assertThat(app.acme().cancel(retry.orderId()).send().status()).isEqualTo(200);
  }

  private long availableStock() {
    return app.rows().stock(SKU);
  }

  /** Without a key, the order has already committed when writing the response fails. */
  @ParameterizedTest
  @ValueSource(strings = {"bad-view", "no-writer"})
  void aFailureToWriteTheResponseIsRetryableOnlyWithAKey(String operation) {
    String path = "/api/v1/test/failures/" + operation + "?sku=" + SKU;
    long before = availableStock();
    Answer unkeyed = app.acme().post(path).send();
    assertThat(availableStock()).isEqualTo(before - 1);
    assertThat(unkeyed.summary()).isEqualTo("503 effect-unknown");
    assertThat(unkeyed.json().getBoolean("retryable")).isFalse();

    Answer keyed = app.acme().post(path).key(id).send();
    assertThat(availableStock()).isEqualTo(before - 1);
    assertRetryable(keyed, "500 internal-error");
  }
}
