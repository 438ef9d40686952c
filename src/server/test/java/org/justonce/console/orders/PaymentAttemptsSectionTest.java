package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.provider.checkout.PaymentAttemptView;

/** Tests the section of the console's order page that lists payment attempts. */
class PaymentAttemptsSectionTest {

  private static final PaymentAttemptView OPEN_ATTEMPT =
      new PaymentAttemptView("demo", 2, Instant.EPOCH, "p-1", null, null);

  @Test
  void anAttemptIsUnderWayUntilItEnds() {
    assertThat(PaymentAttemptsSection.attempt(OPEN_ATTEMPT, List.of()))
        .isEqualTo(new PaymentAttemptsSection.Attempt("demo:2", OPEN_ATTEMPT, "In progress", true));
    PaymentAttemptView expired =
        new PaymentAttemptView("demo", 2, Instant.EPOCH, "p-1", Instant.EPOCH, "payment-expired");
    PaymentAttemptsSection.Attempt ended = PaymentAttemptsSection.attempt(expired, List.of());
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
  void anAttemptIsPaidOnlyIfItsOwnPaymentWasApplied(
      Payment.Status status, String provider, String providerRef, String result) {
    PaymentView payment =
        new PaymentView(
            "id",
            status,
            provider,
            providerRef,
            null,
            1L,
            "EUR",
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    PaymentAttemptsSection.Attempt attempt =
        PaymentAttemptsSection.attempt(OPEN_ATTEMPT, List.of(payment));
    assertThat(attempt.result()).isEqualTo(result);
    assertThat(attempt.isUnderWay()).isEqualTo(result.equals("In progress"));
  }
}
