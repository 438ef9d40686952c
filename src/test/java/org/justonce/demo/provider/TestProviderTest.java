package org.justonce.demo.provider;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Receiver;

/** Tests what the test provider does beyond the provider contract: its page, holds and disputes. */
class TestProviderTest {

  private static final String SHOP_URLS =
      ",\"returnUrl\":\"https://shop.example/thanks\",\"cancelUrl\":\"https://shop.example/cart\"";
  private static final String MANUAL_CAPTURE = ",\"capture\":\"manual\"";

  @AutoClose private final TestProviderFixture provider;

  TestProviderTest(@TempDir Path folder) {
    provider = new TestProviderFixture(folder);
  }

  private Answer post(String path, String key, String body) {
    return provider.call("POST", path, body).key(key).send();
  }

  private Answer requestPayment(String moreFields) {
    return post(
        "/payments",
        "key-1",
        "{\"orderId\":\"order-1\",\"amountMinor\":1000,\"currency\":\"EUR\"" + moreFields + "}");
  }

  private String open(String moreFields) {
    return requestPayment(moreFields).assertStatus(201).json().getString("id");
  }

  private String paid() {
    String id = open("");
    provider.submit(id, "action=pay").assertStatus(303);
    return id;
  }

  private JsonObject refund(String id, String key, long amountMinor) {
    String body = "{\"providerRef\":\"%s\",\"amountMinor\":%d}".formatted(id, amountMinor);
    return post("/refunds", key, body).assertStatus(201).json();
  }

  private JsonObject capture(String id, long amountMinor) {
    String body = "{\"amountMinor\":" + amountMinor + "}";
    return post("/payments/" + id + "/capture", "capture-" + amountMinor, body).json();
  }

  private String statusOf(String id) {
    return provider.get("/payments/" + id).json().getString("status");
  }

  /** Returns the type and the amount of each webhook that was delivered. */
  private List<String> webhooks() {
    return provider.webhooks().stream()
        .map(Receiver.Request::event)
        .map(
            event -> event.getString("type") + " " + event.getJsonObject("data").get("amountMinor"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "pay, paid, payment.settled, https://shop.example/thanks",
    "decline, failed, payment.failed, https://shop.example/cart",
    "cancel, cancelled, payment.cancelled, https://shop.example/cart"
  })
  void theCustomerEndsThePaymentOnceAndReturnsToTheShop(
      String action, String status, String eventType, String shopUrl) {
    String id = open(SHOP_URLS);

    assertThat(provider.submit(id, "action=" + action).header("Location")).contains(shopUrl);

    provider.submit(id, "action=pay").assertStatus(409);
    assertThat(statusOf(id)).isEqualTo(status);
    assertThat(webhooks()).containsExactly(eventType + " 1000");
  }

  @Test
  void withoutACancelUrlADeclinedCustomerGoesToTheReturnUrl() {
    String id = open(",\"returnUrl\":\"https://shop.example/größe?s={SESSION}\"");

    assertThat(provider.submit(id, "action=decline").header("Location"))
        .contains("https://shop.example/gr%C3%B6%C3%9Fe?s=%7BSESSION%7D");
  }

  @Test
  void aWebhookThatIsDeliveredTwiceHasOneIdAndOneBody() {
    provider.justonce.setResponder(Receiver.responding(200, "noted"));

    Answer response = provider.submit(open(""), "action=pay&webhook=twice");

    assertThat(response.text()).isEqualTo("200 noted\n200 noted\n");
    List<Receiver.Request> deliveries = provider.webhooks();
    assertThat(deliveries).hasSize(2);
    assertThat(deliveries.get(1).id()).isEqualTo(deliveries.get(0).id());
    assertThat(deliveries.get(1).body()).isEqualTo(deliveries.get(0).body());
  }

  @Test
  void aPaymentWithoutAWebhookIsFoundByALookupAndCanBeSentLater() {
    String id = open("");

    assertThat(provider.submit(id, "action=pay&webhook=never").text()).contains("No webhook");

    assertThat(statusOf(id)).isEqualTo("paid");
    assertThat(webhooks()).isEmpty();
    provider.submit(id, "action=resend");
    assertThat(webhooks()).containsExactly("payment.settled 1000");
  }

  @Test
  void failedWebhooksAreRetriedInTheirOrderAlsoAfterARestart() {
    provider.justonce.stop();
    String id = open("");
    assertThat(provider.submit(id, "action=pay").text()).contains("will be retried");
    provider.submit(id, "action=refund&amountMinor=300");

    provider.restart();
    provider.justonce.start();

    assertThat(webhooks()).containsExactly("payment.settled 1000", "payment.refunded 300");
  }

  @Test
  void aWebhookThatJustonceRejectsIsRetried() {
    provider.justonce.setResponder(Receiver.responding(503, "busy"));
    String id = open("");
    assertThat(provider.submit(id, "action=pay").text()).contains("will be retried: 503 busy");

    provider.justonce.setResponder(Receiver.responding(200, "accepted"));
    provider.webhooks();

    assertThat(provider.get("/pay/" + id).text()).contains("200 accepted").doesNotContain("busy");
  }

  @Test
  void theSecondClickOfADoubleClickDoesNothing() {
    String id = open(SHOP_URLS);
    for (int click = 0; click < 2; click++) {
      assertThat(provider.submit(id, "version=0&action=pay").header("Location"))
          .contains("https://shop.example/thanks");
    }
    for (int click = 0; click < 2; click++) {
      provider.submit(id, "version=1&action=refund&amountMinor=100").assertStatus(303);
    }

    assertThat(webhooks()).containsExactly("payment.settled 1000", "payment.refunded 100");
  }

  @Test
  void aHoldIsCapturedOnceAndOnlyWhatWasCapturedCanBeRefunded() {
    String id = open(MANUAL_CAPTURE);
    provider.submit(id, "action=pay");
    assertThat(statusOf(id)).isEqualTo("authorized");

    assertThat(capture(id, 600).getString("status")).isEqualTo("done");
    assertThat(capture(id, 1000).getInt("amountMinor")).isEqualTo(600);

    post("/payments/" + id + "/cancel", "cancel", "").assertStatus(409);
    assertThat(refund(id, "refund-1", 601).getString("status")).isEqualTo("failed");
    assertThat(webhooks()).containsExactly("payment.authorized 1000", "payment.settled 600");
  }

  @Test
  void aReleasedHoldCannotBeCaptured() {
    String id = open(MANUAL_CAPTURE);
    provider.submit(id, "action=pay");

    post("/payments/" + id + "/cancel", "cancel", "").assertStatus(200);

    assertThat(capture(id, 1000).getString("status")).isEqualTo("failed");
    assertThat(webhooks())
        .containsExactly("payment.authorized 1000", "payment.authorization-ended 1000");
  }

  @ParameterizedTest
  @CsvSource({"win, payment.dispute-won, done", "lose, payment.dispute-lost, failed"})
  void aDisputeTakesWhatIsLeftAndBlocksRefundsUnlessItIsWon(
      String decision, String eventType, String laterRefundStatus) {
    String id = paid();
    refund(id, "refund-1", 300);

    provider.submit(id, "action=dispute");
    assertThat(refund(id, "refund-2", 100).getString("status")).isEqualTo("failed");
    provider.submit(id, "action=" + decision);

    assertThat(webhooks()).endsWith("payment.disputed 700", eventType + " 700");
    assertThat(refund(id, "refund-3", 700).getString("status")).isEqualTo(laterRefundStatus);
  }

  @Test
  void aDisputeOfAPartBlocksRefundsOfTheRestUntilItIsDecided() {
    String id = paid();

    provider.submit(id, "action=dispute&amountMinor=400");
    assertThat(refund(id, "refund-1", 600).getString("status")).isEqualTo("failed");
    provider.submit(id, "action=lose");

    assertThat(refund(id, "refund-2", 600).getString("status")).isEqualTo("done");
  }

  @Test
  void paymentsAndRefundsAreMadeOnceForEachKeyAlsoAcrossARestart() {
    String id = paid();
    JsonObject first = refund(id, "refund-1", 600);

    provider.restart();

    assertThat(open("")).isEqualTo(id);
    assertThat(statusOf(id)).isEqualTo("paid");
    assertThat(refund(id, "refund-1", 600)).isEqualTo(first);
    assertThat(provider.get("/payments/" + id + "/refunds").items()).containsExactly(first);
    assertThat(webhooks()).containsExactly("payment.settled 1000", "payment.refunded 600");
  }

  @Test
  void aKeyThatIsReusedForAnotherRequestIsRejected() {
    String id = paid();
    refund(id, "refund-1", 600);

    requestPayment(MANUAL_CAPTURE).assertStatus(422);
    post("/refunds", "refund-1", "{\"providerRef\":\"" + id + "\",\"amountMinor\":1}")
        .assertStatus(422);
  }

  @Test
  void aRefundOfAnUnknownPaymentFailsWithAReason() {
    assertThat(refund("transfer-1", "refund-1", 100).getString("reason"))
        .isEqualTo("unknown_payment");
  }

  @ParameterizedTest
  @CsvSource({
    "action=steal, 400, action must be one of",
    "action=refund&webhook=thrice, 400, webhook must be",
    "action=refund&amountMinor=1.50, 400, amountMinor must be a whole number",
    "action=refund&amountMinor=%zz, 400, not percent-encoded",
    "action=refund&amountMinor=0, 422, from 1 to 1000",
    "action=refund&amountMinor=1001, 422, from 1 to 1000",
    "action=win, 409, 'allows: refund, dispute, resend'"
  })
  void aBadFormGetsAClearErrorAndChangesNothing(String form, int status, String message) {
    String id = paid();

    assertThat(provider.submit(id, form).assertStatus(status).text()).contains(message);

    assertThat(webhooks()).containsExactly("payment.settled 1000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [] | 400 | JSON object
          {"amountMinor":1,"currency":"EUR"} | 422 | orderId
          {"orderId":"1","amountMinor":1.5,"currency":"EUR"} | 422 | amountMinor
          {"orderId":"1","amountMinor":1,"currency":"EURO"} | 422 | currency
          {"orderId":"1","amountMinor":1,"currency":"EUR","returnUrl":"javascript:0"} | 422 | returnUrl
          """)
  void aBadPaymentRequestNamesItsFault(String body, int status, String message) {
    assertThat(post("/payments", "key-1", body).assertStatus(status).text()).contains(message);
    assertThat(provider.get("/").text()).contains("There is no payment yet");
  }
}
