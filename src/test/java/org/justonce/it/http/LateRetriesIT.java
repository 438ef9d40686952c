package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BackService;
import org.justonce.it.rig.GatewayGrounds;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Retries that come after the retention of their key, on a server with tombstones. */
@ExtendWith(TestBedExtension.class)
@Tag("landing")
class LateRetriesIT {

  private final String id = UUID.randomUUID().toString();
  private final RecordId key = new RecordId("acme", id);
  private final Site site;
  private final BackService service;

  LateRetriesIT(TestBed bed) {
    this.site = bed.gateway().site();
    this.service = bed.gateway().service();
  }

  private Answer order() {
    return site.acme().order(TestArchive.sku(0), 1).key(id).send();
  }

  private long orders() {
    return site.rows().count("SELECT COUNT(*) FROM customer_order");
  }

  private void endRetention() {
    site.rows()
        .run("UPDATE idempotency_record SET expires_at = created_at WHERE idempotency_key = ?", id);
  }

  private static void assertExpired(Answer late) {
    assertThat(late.summary()).isEqualTo("410 idempotency-key-expired");
    assertThat(late.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(late.json().getBoolean("retryable")).isFalse();
  }

  @Test
  void aLateRetryRunsNothingBeforeAndAfterThePurgeUntilTheTombstoneIsOver() {
    assertThat(order().status()).isEqualTo(201);
    long orders = orders();
    endRetention();
    assertExpired(order());
    await()
        .until(
            () ->
                site.rows()
                        .count(
                            "SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id)
                    == 0);
    assertExpired(order());
    assertThat(orders()).isEqualTo(orders);

    String hash = DownstreamKey.of(key);
    site.rows()
        .run(
            "UPDATE idempotency_tombstone SET expires_at = CURRENT_TIMESTAMP WHERE key_hash = ?",
            hash);
    await()
        .until(
            () ->
                site.rows()
                        .count(
                            "SELECT COUNT(*) FROM idempotency_tombstone WHERE key_hash = ?", hash)
                    == 0);
    assertThat(order().status()).isEqualTo(201);
    assertThat(orders()).isEqualTo(orders + 1);
  }

  @Test
  void aRequestThatFailedLeavesNoTombstone() {
    assertThat(
            site.acme().post("/api/v1/test/failures/bad-view?sku=sku-000").key(id).send().status())
        .isEqualTo(500);
    assertThat(order().status()).isEqualTo(201);
  }

  @Test
  void aKeyThatAnOperatorEndsIsNew() {
    String first = order().orderId();
    Answer ended =
        site.as(Api.OPERATOR)
            .post(
                "/api/v1/admin/idempotency-records/%s/expiry".formatted(key.encode()),
                "{\"reason\":\"a test\"}")
            .send();
    assertThat(ended.json().getString("outcome")).isEqualTo("EXPIRED");
    assertThat(order().orderId()).isNotEqualTo(first);
  }

  @Test
  void theGatewaySendsNoLateRetry() {
    Api acme = site.as(GatewayGrounds.ACME);
    acme.post("/gateway/shop/" + id, "{}").key(id).send();
    endRetention();
    assertExpired(acme.post("/gateway/shop/" + id, "{}").key(id).send());
    assertThat(service.seen(id)).hasSize(1);
  }

  @Test
  void thePolicyAndTheDescriptionOfTheApiSaySo() {
    assertThat(site.as(null).get("/openapi").send().text()).contains("idempotency-key-expired");
    assertThat(site.as(null).get("/policy/idempotency").send().text())
        .contains("410 idempotency-key-expired for PT720H");
  }
}
