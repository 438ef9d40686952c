package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.GatewayFixture;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests retries with an expired idempotency key, whose hash the server keeps as a tombstone. */
@Tag("landing")
class LateRetriesIT {

  private final String id = UUID.randomUUID().toString();
  private final RecordId key = new RecordId("acme", id);
  private final Site app;
  private final BackendStub service;

  LateRetriesIT(TestBed bed) {
    this.app = bed.gateway().site();
    this.service = bed.gateway().service();
  }

  private Answer placeOrder() {
    return app.acme().order(TestArchive.sku(0), 1).key(id).send();
  }

  private long orderCount() {
    return app.rows().count("SELECT COUNT(*) FROM customer_order");
  }

  private void awaitPurged(String tableAndCondition, String value) {
    await().until(() -> app.rows().count("SELECT COUNT(*) FROM " + tableAndCondition, value) == 0);
  }

  private void expireKey() {
    app.rows()
        .run("UPDATE idempotency_record SET expires_at = created_at WHERE idempotency_key = ?", id);
  }

  private static void assertExpired(Answer response) {
    assertThat(response.summary()).isEqualTo("410 idempotency-key-expired");
    assertThat(response.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(response.json().getBoolean("retryable")).isFalse();
  }

  @Test
  void aLateRetryIsRejectedBeforeAndAfterThePurgeUntilTheTombstoneExpires() {
    assertThat(placeOrder().status()).isEqualTo(201);
    long orders = orderCount();
    expireKey();
    assertExpired(placeOrder());
    awaitPurged("idempotency_record WHERE idempotency_key = ?", id);
    assertExpired(placeOrder());
    assertThat(orderCount()).isEqualTo(orders);

    String hash = DownstreamKey.of(key);
    app.rows()
        .run(
            "UPDATE idempotency_tombstone SET expires_at = CURRENT_TIMESTAMP WHERE key_hash = ?",
            hash);
    awaitPurged("idempotency_tombstone WHERE key_hash = ?", hash);
    assertThat(placeOrder().status()).isEqualTo(201);
    assertThat(orderCount()).isEqualTo(orders + 1);
  }

  @Test
  void aRequestThatFailedLeavesNoTombstone() {
    app.acme().post("/api/v1/test/failures/bad-view?sku=sku-000").key(id).send().assertStatus(500);
    assertThat(placeOrder().status()).isEqualTo(201);
  }

  @Test
  void aKeyThatAnOperatorExpiresCanBeReused() {
    String first = placeOrder().orderId();
    Answer expiry =
        app.as(Api.OPERATOR)
            .post(
                "/api/v1/admin/idempotency-records/%s/expiry".formatted(key.encode()),
                "{\"reason\":\"a test\"}")
            .send();
    assertThat(expiry.json().getString("outcome")).isEqualTo("EXPIRED");
    assertThat(placeOrder().orderId()).isNotEqualTo(first);
  }

  @Test
  void theGatewayDoesNotForwardALateRetry() {
    Api acme = app.as(GatewayFixture.ACME_KEY);
    acme.post("/gateway/shop/" + id, "{}").key(id).send();
    expireKey();
    assertExpired(acme.post("/gateway/shop/" + id, "{}").key(id).send());
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void thePolicyAndTheOpenApiDocumentMentionExpiredKeys() {
    assertThat(app.as(null).get("/openapi").send().text()).contains("idempotency-key-expired");
    assertThat(app.as(null).get("/policy/idempotency").send().text())
        .contains("410 idempotency-key-expired for PT720H");
  }
}
