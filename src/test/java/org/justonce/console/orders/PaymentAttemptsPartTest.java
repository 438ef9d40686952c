package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaymentAttemptsPartTest {

  private static JsonObject json(String text) {
    return JSON.createReader(new StringReader(text.replace('\'', '"'))).readObject();
  }

  private static PaymentAttemptsPart.Attempt attempt(String end, JsonObject... payments) {
    JsonObject json =
        json(
            "{'provider':'demo','attempt':2,'begunAt':'b','providerPaymentId':'p-1',%s}"
                .formatted(end));
    return PaymentAttemptsPart.attempt(json, List.of(payments));
  }

  @Test
  void anAttemptIsUnderWayUntilItEnds() {
    assertThat(attempt("'endedAt':null,'endReason':null"))
        .isEqualTo(
            new PaymentAttemptsPart.Attempt(
                "demo:2", "demo", 2, "b", "p-1", "In progress", "–", true));
    PaymentAttemptsPart.Attempt ended = attempt("'endedAt':'e','endReason':'payment-expired'");
    assertThat(ended.result()).isEqualTo("Expired at the provider");
    assertThat(ended.isUnderWay()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "APPLIED, demo, p-1, Paid",
    "UNAPPLIED, demo, p-1, In progress",
    "APPLIED, other, p-1, In progress",
    "APPLIED, demo, p-2, In progress"
  })
  void anAttemptWhosePaymentHasReachedTheOrderIsPaid(
      String status, String provider, String reference, String result) {
    JsonObject payment =
        json(
            "{'status':'%s','provider':'%s','providerRef':'%s'}"
                .formatted(status, provider, reference));
    PaymentAttemptsPart.Attempt attempt = attempt("'endedAt':null,'endReason':null", payment);
    assertThat(attempt.result()).isEqualTo(result);
    assertThat(attempt.isUnderWay()).isEqualTo(result.equals("In progress"));
  }
}
