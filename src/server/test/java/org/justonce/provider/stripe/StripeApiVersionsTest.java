package org.justonce.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.Stripe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.provider.MovementTime;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.WebhookResult;

/**
 * Tests that events mean the same in old and new versions of Stripe's API, since a webhook endpoint
 * stays on its version. The objects are written after Stripe's changelog, with the fields in which
 * the versions differ.
 */
class StripeApiVersionsTest {

  private static final String CURRENT = "2026-12-16.endive";
  private static final Instant CREATED = Instant.parse("2027-01-01T00:00:00Z");

  private static WebhookResult read(String version, String type, String fields) {
    String event =
        """
        {"id":"evt_1","object":"event","api_version":"%s","type":"%s","created":%d,
         "data":{"object":{%s,"amount":900,"currency":"eur","metadata":{"orderId":"o-1"}}}}"""
            .formatted(version, type, CREATED.getEpochSecond(), fields);
    return StripeEvent.read(
        event, ProviderSettings.read("stripe", _ -> Optional.empty(), Set.of("generic")));
  }

  private static WebhookResult translation(String json) {
    return new WebhookResult.Verified("evt_1", json, true, MovementTime.at(CREATED));
  }

  /** If this fails, read the library's changelog, and add the new version's objects below. */
  @Test
  void theLibraryCallsTheVersionThatIsTestedAndDocumented() throws IOException {
    assertThat(Stripe.API_VERSION).isEqualTo(CURRENT);
    assertThat(Files.readString(Path.of("src/docs/reference/stripe.md"))).contains(CURRENT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2020-08-27        | payment_intent.succeeded   | "id":"pi_1","amount_received":900,"charges":{"object":"list","data":[{"id":"ch_1"}]}
          2022-11-15        | payment_intent.succeeded   | "id":"pi_1","amount_received":900,"latest_charge":"ch_1"
          2026-12-16.endive | payment_intent.succeeded   | "id":"pi_1","amount_received":900,"latest_charge":"ch_1","payment_record":null
          2020-08-27        | checkout.session.completed | "id":"cs_1","payment_intent":"pi_1","payment_status":"paid","amount_total":900,"shipping":null
          2026-12-16.endive | checkout.session.completed | "id":"cs_1","payment_intent":"pi_1","payment_status":"paid","amount_total":900,"allowed_payment_method_types":["card"]
          """)
  void aPaymentIsRead(String version, String type, String fields) {
    assertThat(read(version, type, fields))
        .isEqualTo(
            translation(
                """
                {"type":"payment.settled","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":900,"orderId":"o-1"}}"""));
  }

  @ParameterizedTest
  @CsvSource({"2020-08-27, automatic", CURRENT + ", expired"})
  void anExpiredHoldIsRead(String version, String reason) {
    String fields =
        """
        "id":"pi_1","capture_method":"manual","cancellation_reason":"%s\""""
            .formatted(reason);

    assertThat(read(version, "payment_intent.canceled", fields))
        .isEqualTo(
            translation(
                """
                {"type":"payment.authorization-ended","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":900,"reason":"expired","orderId":"o-1"}}"""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2020-08-27        | charge.refund.updated | "id":"re_1","status":"succeeded","payment_intent":"pi_1","charge":"ch_1"
          2026-12-16.endive | refund.updated        | "id":"re_1","status":"succeeded","payment_intent":"pi_1","charge":"ch_1","application":null
          """)
  void aRefundIsRead(String version, String type, String fields) {
    assertThat(read(version, type, fields))
        .isEqualTo(
            translation(
                """
                {"type":"payment.refunded","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":900,"refundRef":"re_1","orderId":"o-1"}}"""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2020-08-27        | "status":"under_review","evidence_details":{"due_by":0}
          2026-12-16.endive | "status":"appeal_needs_response","evidence_details":{"due_by":0,"appeal_method":null}
          2026-12-16.endive | "status":"appeal_under_review","evidence_details":{"due_by":0,"appeal_method":"manual"}
          """)
  void anOpenDisputeIsRead(String version, String fields) {
    assertThat(
            read(
                version,
                "charge.dispute.updated",
                "\"id\":\"dp_1\",\"payment_intent\":\"pi_1\"," + fields))
        .isEqualTo(
            translation(
                """
                {"type":"payment.disputed","timestamp":"2027-01-01T00:00:00Z","data":{"providerRef":"pi_1","currency":"EUR","amountMinor":900,"disputeRef":"dp_1","orderId":"o-1"}}"""));
  }
}
