package org.justonce.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.net.Webhook;
import com.stripe.param.checkout.SessionCreateParams;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.provider.MovementTime;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.WebhookResult;

/** Tests how the Stripe adapter verifies and translates webhooks, and validates its settings. */
class StripeProtocolTest {

  private static final String PREFIX = "justonce.payment.providers.stripe.";
  private static final String OLD_SECRET = "whsec_old";
  private static final String SECRET = "whsec_new";
  private static final String EVENT =
      """
      {"id":"evt_1","type":"%s","pending_webhooks":%d,"data":{"object":%s}}""";

  private final StripeProtocol stripe =
      newProtocol(Map.of("webhook-secrets", OLD_SECRET + "," + SECRET));

  private static StripeProtocol newProtocol(Map<String, String> settings) {
    StripeProtocol protocol = new StripeProtocol();
    ProviderSettings provider =
        ProviderSettings.read(
            "stripe",
            name ->
                name.equals(PREFIX + "type")
                    ? Optional.of("stripe")
                    : Optional.ofNullable(settings.get(name.substring(PREFIX.length()))),
            Set.of("generic", "stripe"));
    protocol.configure(List.of(provider), Duration.ofMinutes(5));
    return protocol;
  }

  private static String sign(String body, String secret, Instant time) {
    try {
      return Webhook.Signature.generateSignatureHeader(body, secret, time.getEpochSecond());
    } catch (java.security.GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private WebhookResult read(String body, String... signatures) {
    return stripe.readWebhook(
        "stripe",
        name -> name.equals("Stripe-Signature") ? List.of(signatures) : List.of(),
        body.getBytes(StandardCharsets.UTF_8));
  }

  private WebhookResult deliver(String type, String object) {
    return deliver(type, 1, object);
  }

  private WebhookResult deliver(String type, int pendingWebhooks, String object) {
    String body = EVENT.formatted(type, pendingWebhooks, object);
    return read(body, sign(body, SECRET, Instant.now()));
  }

  @Test
  void eventIdsThatADatabaseWouldChangeAreReplacedByDistinctIds() {
    assertThat(
            Stream.of("\\ud83d", "\\ud83e", "\\u0000")
                .map(
                    text ->
                        EVENT
                            .formatted("some.new_type", 1, "{\"n\":%d}".formatted(text.hashCode()))
                            .replace("evt_1", "evt_" + text))
                .map(body -> read(body, sign(body, SECRET, Instant.now())))
                .map(result -> ((WebhookResult.Verified) result).id()))
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("[0-9a-f]{64}"));
  }

  @Test
  void aSignatureByAnyConfiguredSecretIsAccepted() {
    String body = EVENT.formatted("payment_intent.succeeded", 1, "{}");
    assertThat(read(body, sign(body, OLD_SECRET, Instant.now())))
        .isInstanceOf(WebhookResult.Verified.class);
    assertThat(read(body, sign(body, SECRET, Instant.now())))
        .isInstanceOf(WebhookResult.Verified.class);
  }

  @Test
  void aRejectedWebhookHasItsReason() {
    String body = EVENT.formatted("payment_intent.succeeded", 1, "{}");
    assertThat(read(body)).as("no signature").isEqualTo(new WebhookResult.Rejected(null));
    assertThat(read(body, sign(body, "whsec_other", Instant.now())))
        .isEqualTo(new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_SIGNATURE));
    assertThat(read(body + " ", sign(body, SECRET, Instant.now())))
        .isEqualTo(new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_SIGNATURE));
    assertThat(read(body, sign(body, SECRET, Instant.now().minusSeconds(600))))
        .isEqualTo(new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_TIME));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "t", "t=", "t=x,v1=y", "t=1,v1", "v1=00", "t=99999999999999999999"})
  void aMalformedSignatureIsRejected(String signature) {
    assertThat(read("{}", signature))
        .isEqualTo(new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_SIGNATURE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          payment_intent.succeeded | {"id":"pi_1","amount":9,"amount_received":5,"currency":"isk","metadata":{"orderId":"o-1"}} | {"type":"payment.settled","data":{"providerRef":"pi_1","currency":"ISK","amountMinor":0.05,"orderId":"o-1"}}
          payment_intent.succeeded | {"id":"pi_1","amount_received":500,"currency":"isk","metadata":{"orderId":"o-1"}} | {"type":"payment.settled","data":{"providerRef":"pi_1","currency":"ISK","amountMinor":5,"orderId":"o-1"}}
          payment_intent.succeeded | {"id":"pi_1","amount_received":500,"currency":"eur","metadata":{}} | {"type":"payment.settled","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":500}}
          checkout.session.expired | {"id":"cs_1","metadata":{"orderId":"o-1"}} | {"type":"payment.expired","data":{"providerRef":"cs_1","orderId":"o-1"}}
          checkout.session.async_payment_failed | {"id":"cs_1","metadata":{"orderId":"o-1"}} | {"type":"payment.failed","data":{"providerRef":"cs_1","orderId":"o-1"}}
          refund.created | {"id":"re_1","status":"succeeded","payment_intent":"pi_1","amount":5,"currency":"eur","metadata":{"orderId":"o-1","refundId":"r-1"}} | {"type":"payment.refunded","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":5,"refundRef":"re_1","refundId":"r-1","orderId":"o-1"}}
          charge.refund.updated | {"id":"re_1","status":"failed","payment_intent":"pi_1","amount":5,"currency":"eur","metadata":{}} | {"type":"payment.refund-failed","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":5,"refundRef":"re_1"}}
          refund.failed | {"id":"re_1","status":"canceled","payment_intent":null,"charge":"ch_1","amount":5,"currency":"eur"} | {"type":"payment.refund-failed","data":{"providerRef":"ch_1","currency":"EUR","amountMinor":5,"refundRef":"re_1"}}
          refund.created | {"id":"re_1","status":"pending"} | {"type":"payment.refund-pending","data":{"refundRef":"re_1"}}
          refund.updated | {"id":"re_1","status":"requires_action"} | {"type":"payment.refund-pending","data":{"refundRef":"re_1"}}
          charge.dispute.created | {"id":"dp_1","status":"warning_needs_response","amount":5,"currency":"eur"} | {"type":"payment.inquiry","data":{"currency":"EUR","amountMinor":5,"disputeRef":"dp_1"}}
          charge.dispute.closed | {"id":"dp_1","status":"lost","amount":2000,"currency":"eur","balance_transactions":[{"amount":-2400,"currency":"usd"},{"amount":1800,"currency":"usd"}]} | {"type":"payment.dispute-lost","data":{"currency":"EUR","amountMinor":500,"disputeRef":"dp_1"}}
          charge.dispute.created | {"id":"dp_1","status":"needs_response","payment_intent":"pi_1","amount":5,"currency":"eur","metadata":{}} | {"type":"payment.disputed","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":5,"disputeRef":"dp_1"}}
          charge.dispute.closed | {"id":"dp_1","status":"won","payment_intent":"pi_1","amount":5,"currency":"eur"} | {"type":"payment.dispute-won","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":5,"disputeRef":"dp_1"}}
          charge.dispute.closed | {"id":"dp_1","status":"lost","payment_intent":"pi_1","amount":5,"currency":"eur"} | {"type":"payment.dispute-lost","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":5,"disputeRef":"dp_1"}}
          """)
  void eventsAreTranslated(String type, String object, String expected) {
    assertThat(deliver(type, object))
        .isEqualTo(new WebhookResult.Verified("evt_1", expected, true));
    assertThat(deliver(type, 2, object)).as("a redelivery").isEqualTo(deliver(type, object));
  }

  @Test
  void theEventsTimeIsNoPartOfItsTranslation() {
    String body =
        """
        {"id":"evt_1","type":"checkout.session.expired","created":1798758000,
         "data":{"object":{"id":"cs_1","metadata":{"orderId":"o-1"}}}}""";

    assertThat(read(body, sign(body, SECRET, Instant.now())))
        .isEqualTo(
            new WebhookResult.Verified(
                "evt_1",
                "{\"type\":\"payment.expired\",\"data\":{\"providerRef\":\"cs_1\",\"orderId\":\"o-1\"}}",
                true,
                MovementTime.at(Instant.parse("2026-12-31T23:00:00Z"))));
  }

  /** The dispute is over 2000 EUR. A transaction in USD has its exchange rate after the @. */
  @ParameterizedTest
  @CsvSource({
    "under_review, -2000 500, disputed, 1500, fraudulent",
    "under_review, -2000 2000, dispute-won, 2000, reinstated-before-verdict",
    "under_review, -2400@1.2002 2380@1.1902, dispute-won, 2000, reinstated-before-verdict",
    "under_review, -2401@1.2003 2380@1.1902, dispute-won, 2000, reinstated-before-verdict",
    "under_review, -2400@1.2 550@1.1, disputed, 1500, fraudulent",
    "lost, -2400@1.2002 2380@1.1898 -2501@1.2503, dispute-lost, 2000, fraudulent",
    "won, -2000 2000 -2000, dispute-won, 2000, fraudulent",
    "appeal_needs_response, -2000, disputed, 2000, fraudulent",
    "appeal_under_review, -2000 2000 -2000, disputed, 2000, fraudulent",
    "warning_under_review, -2000, disputed, 2000, fraudulent",
    "warning_closed, -2000 2000, dispute-won, 2000, fraudulent"
  })
  void aDisputeFollowsItsBalanceTransactions(
      String status, String moves, String type, int amountMinor, String reason) {
    String transactions =
        moves
            .replaceAll("(-?\\d+)@(\\S+)", "{'amount':$1,'currency':'usd','exchange_rate':$2}")
            .replaceAll("(?<=^| )(-?\\d+)", "{'amount':$1,'currency':'eur'}")
            .replace(' ', ',');
    String dispute =
        "{'id':'dp_1','status':'%s','reason':'fraudulent','amount':2000,'currency':'eur','balance_transactions':[%s]}"
            .formatted(status, transactions);
    String expected =
        "{'type':'payment.%s','data':{'currency':'EUR','amountMinor':%d,'disputeRef':'dp_1','reason':'%s'}}"
            .formatted(type, amountMinor, reason);
    assertThat(deliver("charge.dispute.updated", dispute.replace('\'', '"')))
        .isEqualTo(new WebhookResult.Verified("evt_1", expected.replace('\'', '"'), true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          checkout.session.completed | {"id":"cs_1"}
          charge.succeeded | {"id":"ch_1"}
          checkout.session.expired | {"id":"cs_1","metadata":{}}
          """)
  void redundantEventsAndThoseOfOtherApplicationsAreIgnored(String type, String object) {
    assertThat(deliver(type, object)).isEqualTo(new WebhookResult.Ignored());
  }

  /** The event keeps its type, so that an operator can find it. */
  @Test
  void anUnknownEventIsPassedOnWithoutThePendingWebhooksField() {
    assertThat(deliver("payout.failed", 3, "{\"id\":\"po_1\"}"))
        .isEqualTo(
            new WebhookResult.Verified(
                "evt_1",
                "{\"id\":\"evt_1\",\"type\":\"payout.failed\",\"data\":{\"object\":{\"id\":\"po_1\"}}}",
                true));
    assertThat(deliver("charge.dispute.closed", "{\"status\":\"new\"}"))
        .isInstanceOf(WebhookResult.Verified.class);
    for (String malformed : List.of("{}", "no JSON", "{\"type\":1,\"id\":\"\"}")) {
      assertThat(read(malformed, sign(malformed, SECRET, Instant.now())))
          .isInstanceOf(WebhookResult.Verified.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "de-AT, DE",
    "pt-br, PT_BR",
    "fr-CA, FR_CA",
    "en-US, EN",
    "ZH-Hant-TW, ZH",
    "he-IL, HE",
    "sw,"
  })
  void theClosestLanguageIsChosen(String languageTag, SessionCreateParams.Locale expected) {
    assertThat(StripeSession.locale(languageTag)).isEqualTo(expected);
  }

  @Test
  void aProviderThatOpensNoPaymentsNeedsNoChoiceOfAccount() {
    StripeProtocol withoutKey = newProtocol(Map.of("webhook-secrets", SECRET, "account", "acct_1"));
    String body = EVENT.formatted("charge.succeeded", 1, "{}");

    assertThat(
            withoutKey.readWebhook(
                "stripe",
                _ -> List.of(sign(body, SECRET, Instant.now())),
                body.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(new WebhookResult.Ignored());
  }

  @ParameterizedTest
  @CsvSource({
    "api-key, pk_live_1, stripe.api-key must be a secret key",
    "webhook-secrets, secret, stripe.webhook-secrets: a secret must begin with whsec_",
    "webhook-secrets, 'whsec_1,', stripe.webhook-secrets: a secret must begin with whsec_",
    "url, https://stripe.example, stripe.webhook-secrets must be set",
  })
  void anInvalidSettingIsNamedInTheError(String name, String value, String message) {
    assertThatThrownBy(() -> newProtocol(Map.of(name, value)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
