package org.justonce.it.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestBed;
import org.justonce.node.http.WebhookSignature;

/**
 * Extends the upgrade tests to the refunds, disputes, webhook endpoints and gateway keys that
 * {@link Schema30Writer} stored.
 */
abstract class Schema30Contract extends ReleasedDataContract {

  private final Api shop;

  Schema30Contract(TestBed bed, ReleasedData data, String name) {
    this(bed, data, name, rows -> {});
  }

  Schema30Contract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    super(bed, data, name, beforeStart);
    this.shop = new Api(server, Api.ACME);
  }

  private int amount(String orderName, String field) {
    return shop.get(Api.ORDERS + "/" + recordedValues.getString(orderName))
        .send()
        .json()
        .getInt(field);
  }

  private Answer refund(String orderName, String body) {
    return shop.post(Schema30Writer.refundsPath(recordedValues.getString(orderName)), body)
        .key(UUID.randomUUID().toString())
        .send();
  }

  private JsonObject refundOf(String orderName) {
    return shop.get(Schema30Writer.refundsPath(recordedValues.getString(orderName)))
        .send()
        .items()
        .get(0);
  }

  @Test
  void aRefundIsDeduplicatedByReferenceAndCountsAgainstTheLimit() {
    assertThat(refund("refunded", Schema30Writer.REFUND_WITH_RETURN).status()).isEqualTo(200);
    assertThat(refund("refunded", "{\"amountMinor\":601}").summary())
        .isEqualTo("422 refund-too-high");
  }

  @Test
  void aPendingRefundIsCompletedByItsWebhook() {
    Schema30Writer.sendWebhook(
        server,
        "payment.refunded",
        "refundPending",
        refundOf("refundPending").getString("refundRef"),
        300);

    assertThat(refundOf("refundPending").getString("status")).isEqualTo("DONE");
    assertThat(amount("refundPending", "refundedMinor")).isEqualTo(300);
  }

  @Test
  void aRefundWithoutAResponseIsRetriedUnderItsKeyAndNoOtherIsSent() {
    await("the refund is retried after the old node's lease expires")
        .atMost(Duration.ofMinutes(3))
        .until(() -> amount("refundUnanswered", "refundedMinor") == 200);

    assertThat(stubs.provider().refundIds())
        .containsExactly(recordedValues.getString("unansweredRefundRef"));
  }

  @Test
  void anOpenDisputeBlocksRefundsAndCanBeWon() {
    assertThat(amount("disputeOpen", "disputedMinor")).isEqualTo(1000);
    assertThat(refund("disputeOpen", "{\"amountMinor\":1}").summary())
        .isEqualTo("422 refund-too-high");

    Schema30Writer.sendWebhook(server, "payment.dispute-won", "disputeOpen", "dp-1", 1000);
    assertThat(amount("disputeOpen", "disputedMinor")).isZero();
  }

  @Test
  void anEndpointReceivesItsPendingEventsSignedWithItsSecret() {
    byte[] secret =
        Base64.getDecoder()
            .decode(recordedValues.getString("endpointSecret").substring("whsec_".length()));
    String endpoint = recordedValues.getString("endpoint");
    try (Receiver receiver = new Receiver()) {
      Subscriber.patch(shop, endpoint, "{\"enabled\":true,\"url\":\"" + receiver.url() + "\"}")
          .send();
      await().until(() -> shop.get(endpoint).send().json().isNull("oldestWaitingSince"));
      Subscriber.patch(shop, endpoint, "{\"enabled\":false}").send();

      assertThat(receiver.eventSummaries(recordedValues.getString("undelivered")))
          .containsExactly("1 order.placed", "2 order.paid");
      assertThat(receiver.eventSummaries(recordedValues.getString("delivered"))).isEmpty();
      assertThat(receiver.requests())
          .allSatisfy(
              request ->
                  assertThat(request.header("webhook-signature"))
                      .isEqualTo(
                          WebhookSignature.compute(
                              secret,
                              request.id(),
                              request.header("webhook-timestamp"),
                              request.body().getBytes(UTF_8))));
    }
  }

  @Test
  void aGatewayKeyWhoseEffectIsUnknownIsNotSentAgain() {
    assertThat(
            RecordedRequest.fromJson(recordedValues.getJsonObject("bookingInDoubt"))
                .send(server)
                .summary())
        .isEqualTo("503 effect-unknown");
    assertThat(stubs.upstream().requests("bookings")).isEmpty();
  }
}
