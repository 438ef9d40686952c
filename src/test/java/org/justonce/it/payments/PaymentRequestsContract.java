package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;

/** Payments that are opened at a provider, on every database. */
abstract class PaymentRequestsContract {

  private static final String PROVIDER = "test-pay";
  private static final String CONFLICT = "409 order-state-conflict";

  /** A provider's time can be over on a machine that stands still, too. */
  private static final int MOST_TRIES = 10;

  private final String id = UUID.randomUUID().toString();
  private final ProviderServer provider;
  private final Site site;
  private final List<Api> nodes;
  private final String order;

  /** With one or more nodes on one database. */
  PaymentRequestsContract(TestBed bed, Site... sites) {
    this.provider = bed.provider();
    this.site = sites[0];
    this.nodes = Stream.of(sites).map(Site::acme).toList();
    this.order = site.acme().newOrder();
  }

  private Api node(int number) {
    return nodes.get(number % nodes.size());
  }

  private Call request(int node) {
    return node(node).requestPayment(order, PROVIDER);
  }

  private long rows() {
    return site.rows().count("SELECT COUNT(*) FROM payment_request WHERE order_id = ?", order);
  }

  private long records() {
    return site.rows()
        .count("SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id);
  }

  @Test
  void aPaymentIsOpenedOnceAndItsAnswerIsRepeatedOnEveryNode() {
    Answer first = request(0).key(id).send();
    Answer replay = request(1).key(id).send();

    assertThat(first.status()).as(first.text()).isEqualTo(202);
    assertThat(first.isReplay()).isFalse();
    assertThat(first.json().keySet()).containsExactlyInAnyOrder("providerPaymentId", "paymentUrl");
    String paymentId = first.json().getString("providerPaymentId");
    assertThat(first.json().getString("paymentUrl")).isEqualTo("https://pay.example/" + paymentId);
    assertThat(replay.status()).isEqualTo(202);
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(first.body());
    assertThat(provider.requestCount(order)).isEqualTo(1);
    assertThat(
            site.rows()
                .run(
                    "SELECT order_id FROM payment_request WHERE provider = ? AND provider_payment_id = ?",
                    PROVIDER,
                    paymentId))
        .containsExactly(order);
  }

  @Test
  void anotherKeyAndNoKeyGetTheSamePaymentAndTheProviderIsNotAskedAgain() {
    Answer first = request(0).key(id).send();
    assertThat(Stream.of(request(0).key(id + "-2"), request(1).key(id + "-3"), request(1)))
        .map(Call::send)
        .allSatisfy(
            answer -> {
              assertThat(answer.status()).isEqualTo(202);
              assertThat(answer.isReplay()).isFalse();
              assertThat(answer.json()).isEqualTo(first.json());
            });
    assertThat(provider.requestCount(order)).isEqualTo(1);
    assertThat(rows()).isEqualTo(1);
  }

  @Test
  void theProviderLearnsOrderAmountAndCurrencyAndWhoAsks() {
    assertThat(node(0).requestPayment(order, "secret-pay").key(id).send().status()).isEqualTo(202);
    assertThat(provider.lastRequest(order).body())
        .isEqualTo(
            "{\"orderId\":\"%s\",\"amountMinor\":%d,\"currency\":\"EUR\"}"
                .formatted(order, Api.PRICE));
    assertThat(provider.lastRequest(order).headers().get("Authorization"))
        .containsExactly("Bearer " + ServerSetup.PROVIDERS_API_KEY);

    assertThat(request(0).send().status()).as("another provider").isEqualTo(202);
    assertThat(provider.lastRequest(order).headers().get("Authorization"))
        .as("no key is configured")
        .isNull();
    assertThat(provider.distinctKeyCount(order)).isEqualTo(2);
    assertThat(rows()).isEqualTo(2);
  }

  @Test
  void requestsThatAskTheProviderAtOnceGetOnePayment() {
    int callers = 8;
    IntStream.range(0, callers).forEach(i -> provider.hold(order));
    List<CompletableFuture<Answer>> answers =
        IntStream.range(0, callers)
            .mapToObj(i -> i == 0 ? request(i) : request(i).key(id + "-" + i))
            .map(Call::sendWhileBusyAsync)
            .toList();
    await().until(() -> provider.heldRequestCount(order) == callers);
    provider.release(order);

    assertThat(answers)
        .extracting(CompletableFuture::join)
        .allSatisfy(answer -> assertThat(answer.status()).as(answer.text()).isEqualTo(202))
        .extracting(Answer::text)
        .containsOnly(answers.get(0).join().text());
    assertThat(provider.distinctKeyCount(order)).isEqualTo(1);
    assertThat(rows()).isEqualTo(1);
  }

  static Stream<String> unusableAnswers() {
    return Stream.of(
        "",
        "garbage-of-the-provider",
        "[]",
        "{\"id\":\"p-1\"}",
        "{\"url\":\"https://pay.example/1\"}",
        "{\"id\":1,\"url\":\"https://pay.example/1\"}",
        "{\"id\":\"\",\"url\":\"https://pay.example/1\"}",
        "{\"id\":\"" + "i".repeat(256) + "\",\"url\":\"https://pay.example/1\"}",
        "{\"id\":\"p-1\",\"url\":\"javascript:alert(1)\"}",
        "{\"id\":\"p-1\",\"url\":\"/pay/1\"}",
        "{\"id\":\"p-1\",\"url\":\"https://pay.example/" + "u".repeat(2048) + "\"}",
        "{\"id\":\"p-1\",\"url\":\"https://pay.example/1\",\"more\":\""
            + "m".repeat(65536)
            + "\"}");
  }

  @ParameterizedTest
  @MethodSource("unusableAnswers")
  void anAnswerThatIsNoPaymentIsAFailureThatCanBeRetried(String answer) {
    provider.respond(order, 200, answer);
    assertFailedThenOpened("502 provider-failed", PROVIDER);
  }

  @ParameterizedTest
  @ValueSource(ints = {202, 204, 302, 307, 401, 403, 404, 407, 408, 409, 425, 429, 500, 503})
  void aStatusOtherThanSuccessIsAFailureThatCanBeRetried(int status) {
    provider.respond(order, status, "");
    assertFailedThenOpened("502 provider-failed", PROVIDER);
  }

  /** It will say the same to the same key, however often it is asked. */
  @ParameterizedTest
  @ValueSource(ints = {400, 402, 422})
  void anAttemptThatTheProviderRefusesIsOver(int status) {
    provider.respond(order, status, "");
    assertThat(request(0).key(id).send().summary()).isEqualTo("502 provider-failed");
    assertThat(request(1).key(id).send().status()).isEqualTo(202);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(2);
  }

  /** The customer's card was declined. */
  @ParameterizedTest
  @ValueSource(strings = {"payment.failed", "payment.expired", "payment.cancelled"})
  void aPaymentThatHasEndedMakesRoomForAnother(String type) {
    String first = request(0).send().json().getString("providerPaymentId");
    String event =
        "{\"type\":\"%s\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
            .formatted(type, order, first);
    WebhookSender sender = site.webhooks().as(PROVIDER);
    assertThat(sender.deliver(id, event).send().text()).contains("NOTED");
    assertThat(sender.deliver(id, event).send().text()).contains("DUPLICATE_DELIVERY");
    Answer second = request(1).send();
    assertThat(second.status()).isEqualTo(202);
    assertThat(second.json().getString("providerPaymentId")).isNotEqualTo(first);
    assertThat(sender.deliver(id + "-2", event).send().text())
        .as("the old one is over")
        .contains("NOTED");
    assertThat(request(0).send().json()).isEqualTo(second.json());
    assertThat(node(0).get(Api.ORDERS + "/" + order + "/history").send().text())
        .contains("\"type\":\"" + type.replace('.', '-') + "\"");
    Settlement late = Settlement.of(order).withProvider(PROVIDER).withReference(first);
    assertThat(sender.deliver(id + "-3", late.asEvent()).send().text()).contains("APPLIED");
  }

  @Test
  void anOperatorEndsAnAttemptWhoseProviderHasFailed() {
    provider.respond(order, 500, "");
    request(0).send();
    Api operator = site.as(Api.OPERATOR);
    String path = Api.ADMIN_ORDERS + "/" + order + "/payment-requests";
    assertThat(operator.get(path).send().json().getJsonArray("items")).hasSize(1);
    String reason = "{\"attempt\":1,\"reason\":\"it is not there\"}";
    assertThat(operator.post(path + "/" + PROVIDER + "/end", reason).send().text())
        .isEqualTo("{\"ended\":true}");
    assertThat(operator.post(path + "/" + PROVIDER + "/end", reason).send().text())
        .isEqualTo("{\"ended\":false}");
    assertThat(request(1).send().status()).isEqualTo(202);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(2);
    assertThat(operator.post(path + "/" + PROVIDER + "/end", reason).send().text())
        .as("the next attempt is another one")
        .isEqualTo("{\"ended\":false}");
  }

  /** The provider has opened it, and only the answer was lost. */
  @Test
  void aPaymentThatEndsBeforeWeKnowItMakesRoomForAnother() {
    provider.respond(order, 500, "");
    assertThat(request(0).key(id).send().summary()).isEqualTo("502 provider-failed");
    String event =
        "{\"type\":\"payment.expired\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
            .formatted(order, id);
    assertThat(site.webhooks().as(PROVIDER).deliver(id, event).send().text()).contains("NOTED");
    assertThat(request(1).key(id).send().status()).isEqualTo(202);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(2);
  }

  /** Nobody knows which of the two has opened the payment that ends. */
  @Test
  void twoLostAnswersMakeRoomForAnotherPayment() {
    provider.respond(order, 500, "");
    provider.respond(order, 500, "");
    request(0).send();
    String end = "{\"attempt\":1,\"reason\":\"the provider shows none\"}";
    String path = Api.ADMIN_ORDERS + "/" + order + "/payment-requests/" + PROVIDER + "/end";
    assertThat(site.as(Api.OPERATOR).post(path, end).send().text()).contains("true");
    request(0).send();
    String event =
        "{\"type\":\"payment.expired\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
            .formatted(order, id);
    assertThat(site.webhooks().as(PROVIDER).deliver(id, event).send().text()).contains("NOTED");
    provider.respond(order, 500, "");
    request(0).send();
    assertThat(site.webhooks().as(PROVIDER).deliver(id + "-2", event).send().text())
        .as("it has ended before")
        .contains("NOTED");
    assertThat(request(1).send().status()).isEqualTo(202);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(3);
  }

  /** It recognises the order and not our key. */
  @Test
  void aProviderThatHasOnePaymentForAnOrderKeepsIt() {
    Answer first = request(0).send();
    String event =
        "{\"type\":\"payment.failed\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
            .formatted(order, first.json().getString("providerPaymentId"));
    assertThat(site.webhooks().as(PROVIDER).deliver(id, event).send().text()).contains("NOTED");
    String same = first.text().replace("providerPaymentId", "id").replace("paymentUrl", "url");
    for (int request = 0; request < 2; request++) {
      provider.respond(order, 200, same);
      assertThat(request(request).send().text()).isEqualTo(first.text());
    }
    assertThat(request(0).send().json()).isNotEqualTo(first.json());
  }

  /** Two callers ask by one attempt; one gets a payment and the other a refusal. */
  @Test
  void aRefusalDoesNotEndWhatARivalHasOpened() {
    provider.fail(order, "refuse-late");
    CompletableFuture<Answer> refused = request(0).key(id).sendAsync();
    await().until(() -> provider.heldRequestCount(order) == 1);
    Answer opened = request(1).key(id + "-2").send();
    assertThat(opened.status()).as(opened.text()).isEqualTo(202);
    provider.release(order);
    assertThat(refused.join().summary()).isEqualTo("502 provider-failed");
    assertThat(request(0).key(id).send().json()).isEqualTo(opened.json());
  }

  @Test
  void theProviderLearnsWhereTheCustomerGoes() {
    String wishes =
        ",\"returnUrl\":\"https://shop.example/ok\",\"cancelUrl\":\"https://shop.example/no\",\"locale\":\"de-AT\"}";
    String body = Api.paymentRequestBody(PROVIDER).replace("}", wishes);
    assertThat(node(0).post(Api.ORDERS + "/" + order + "/payment-requests", body).send().status())
        .isEqualTo(202);
    assertThat(provider.lastRequest(order).body()).endsWith(wishes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disconnect", "break"})
  void aConnectionThatBreaksTwiceIsAFailureThatCanBeRetried(String how) {
    provider.fail(order, how);
    provider.fail(order, how);
    assertFailedThenOpened("502 provider-failed", PROVIDER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disconnect", "break"})
  void aConnectionThatBreaksOnceIsNotSeenByTheCaller(String how) {
    provider.fail(order, how);
    node(0).requestPayment(order, PROVIDER).key(id).send().assertStatus(202);
    assertThat(provider.requestCount(order)).isEqualTo(2);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(1);
    assertThat(rows()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hold", "hang"})
  @Tag("landing")
  void anAnswerThatIsNotCompleteInTimeIsATimeoutThatCanBeRetried(String how) {
    provider.fail(order, how);
    try {
      assertFailedThenOpened("504 provider-timeout", "hasty-pay");
    } finally {
      provider.release(order);
    }
  }

  /** The retry, on another node, asks again under the same key, and the failure left nothing. */
  private void assertFailedThenOpened(String failure, String name) {
    Answer failed = node(0).requestPayment(order, name).key(id).send();
    assertThat(failed.summary()).as(failed.text()).isEqualTo(failure);
    assertThat(failed.json().getBoolean("retryable")).isTrue();
    assertThat(failed.json().getString("keyAction")).isEqualTo("reuse");
    assertThat(failed.header("Retry-After")).isPresent();
    assertThat(failed.text()).doesNotContain("garbage", "Exception", "127.0.0.1");
    assertThat(rows()).isZero();
    assertThat(records()).isZero();

    int tries = 1;
    Answer retry;
    do {
      retry = node(1).requestPayment(order, name).key(id).send();
      tries++;
    } while (retry.status() == 504 && tries < MOST_TRIES);
    assertThat(retry.status()).as(retry.text()).isEqualTo(202);
    assertThat(retry.isReplay()).isFalse();
    assertThat(provider.requestCount(order)).isBetween(2, tries + 1);
    assertThat(provider.distinctKeyCount(order)).isEqualTo(1);
    assertThat(rows()).isEqualTo(1);
  }

  @Test
  void aProviderThatCannotBeReachedIsAFailure() {
    Answer keyed = node(0).requestPayment(order, "gone-pay").key(id).send();
    Answer without = node(0).requestPayment(order, "gone-pay").send();
    assertThat(keyed.summary()).isEqualTo("502 provider-failed");
    assertThat(keyed.json().getString("keyAction")).isEqualTo("reuse");
    assertThat(without.summary()).isEqualTo("502 provider-failed");
    assertThat(rows()).isZero();
    assertThat(records()).isZero();
  }

  @Test
  void aPaymentOfAnotherOrderIsAFailureOfTheProvider() {
    Answer first = request(0).send();
    String other = node(0).newOrder();
    provider.respond(
        other,
        200,
        "{\"id\":\"%s\",\"url\":\"https://pay.example/1\"}"
            .formatted(first.json().getString("providerPaymentId")));
    assertThat(node(0).requestPayment(other, PROVIDER).key(id).send().summary())
        .isEqualTo("502 provider-failed");
    assertThat(records()).isZero();
    assertThat(node(1).requestPayment(other, PROVIDER).key(id).send().status()).isEqualTo(202);
  }

  @Test
  void anOrderThatIsCancelledWhileTheProviderIsAskedKeepsNoPayment() {
    provider.hold(order);
    CompletableFuture<Answer> asking = request(0).key(id).sendAsync();
    await().until(() -> provider.heldRequestCount(order) == 1);
    assertThat(node(1).cancel(order).send().status()).isEqualTo(200);
    provider.release(order);

    Answer refused = asking.join();
    assertThat(refused.summary()).isEqualTo(CONFLICT);
    assertThat(refused.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(rows()).isZero();
    Answer replay = request(1).key(id).send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(refused.body());
    assertThat(request(1).send().summary()).isEqualTo(CONFLICT);
    assertThat(provider.requestCount(order)).isEqualTo(1);
  }

  @Test
  void aPaidOrderTakesNoMoreRequestsButItsKeysKeepTheirAnswers() {
    Answer opened = request(0).key(id).send();
    Settlement payment =
        Settlement.of(order)
            .withProvider(PROVIDER)
            .withReference(opened.json().getString("providerPaymentId"));
    assertThat(node(0).pay(payment).send().status()).isEqualTo(201);

    assertThat(request(1).key(id + "-2").send().summary()).isEqualTo(CONFLICT);
    assertThat(node(1).requestPayment(order, "secret-pay").send().summary()).isEqualTo(CONFLICT);
    Answer replay = request(1).key(id).send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(opened.body());
    assertThat(provider.requestCount(order)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                                     | provider | required",
        "{\"provider\":1}                       | provider | wrong-type",
        "{\"provider\":\"\"}                    | provider | length",
        "{\"provider\":\"Test-Pay\"}            | provider | form",
        "{\"provider\":\"nobody-pay\"}          | provider | unknown-provider",
        "{\"provider\":\"test-pay\",\"locale\":\"?!\"} | locale | form",
        "{\"provider\":\"test-pay\",\"returnUrl\":\"http://shop.example\"} | returnUrl | form",
        "{\"provider\":\"test-pay\",\"more\":1} | more     | unknown-member"
      })
  void aWrongRequestIsRefusedBeforeTheProviderIsAsked(String body, String field, String code) {
    Answer refused =
        node(0).post(Api.ORDERS + "/" + order + "/payment-requests", body).key(id).send();
    assertThat(refused.summary()).isEqualTo("422 validation-failed");
    JsonObject error = refused.json().getJsonArray("errors").getJsonObject(0);
    assertThat(error.getString("field")).isEqualTo(field);
    assertThat(error.getString("code")).isEqualTo(code);
    assertThat(provider.requestCount(order)).isZero();
  }

  @Test
  void ordersOfOthersAndUnknownOnesAreNotFoundAndRolesAreDemanded() {
    String notFound = "404 order-not-found";
    assertThat(site.globex().requestPayment(order, PROVIDER).key(id).send().summary())
        .isEqualTo(notFound);
    assertThat(node(0).requestPayment("nothing", PROVIDER).key(id + "-2").send().summary())
        .isEqualTo(notFound);
    assertThat(site.as(Api.OPERATOR).requestPayment(order, PROVIDER).send().summary())
        .isEqualTo("403 forbidden");
    assertThat(site.as(null).requestPayment(order, PROVIDER).send().summary())
        .isEqualTo("401 unauthenticated");
    assertThat(provider.requestCount(order)).isZero();
  }

  @Test
  void theEndOfAnUnknownPaymentLeavesTheOpenOne() {
    Answer opened = request(0).send();
    String event =
        "{\"type\":\"payment.expired\",\"data\":{\"orderId\":\"%s\",\"providerRef\":\"%s\"}}"
            .formatted(order, id);
    assertThat(site.webhooks().as(PROVIDER).deliver(id, event).send().text()).contains("IGNORED");
    assertThat(request(1).send().json()).isEqualTo(opened.json());
  }

  @Test
  void thePaymentOfAnEndedAttemptIsNotThatOfTheNext() {
    provider.hold(order);
    CompletableFuture<Answer> late = request(0).sendAsync();
    await().until(() -> provider.heldRequestCount(order) == 1);
    String end = "{\"attempt\":1,\"reason\":\"the provider shows none\"}";
    String path = Api.ADMIN_ORDERS + "/" + order + "/payment-requests/" + PROVIDER + "/end";
    assertThat(site.as(Api.OPERATOR).post(path, end).send().text()).contains("true");
    provider.respond(order, 500, "");
    request(1).send();
    provider.release(order);
    assertThat(late.join().summary()).isEqualTo("502 provider-failed");
    assertThat(rows()).isZero();
  }
}
