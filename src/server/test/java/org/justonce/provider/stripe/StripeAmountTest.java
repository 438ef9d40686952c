package org.justonce.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.provider.RejectedByProviderException;

/** Tests the conversion of amounts. Source: Stripe, "Supported currencies". */
class StripeAmountTest {

  /** The first amount is in minor units of ISO 4217. */
  @ParameterizedTest
  @CsvSource({
    "1290, EUR, 1290",
    "500, JPY, 500",
    "5, ISK, 500",
    "5, UGX, 500",
    "1045, HUF, 1045",
    "80045, TWD, 80045",
    "1500, MGA, 15",
    "5120, KWD, 5120",
    "9223372036854775807, USD, 9223372036854775807",
  })
  void amountsAreTranslatedBothWays(long minor, String currency, long stripeAmount) {
    assertThat(StripeAmount.fromMinor(minor, currency)).isEqualTo(stripeAmount);
    assertThat(StripeAmount.toMinor(stripeAmount, currency).toString()).isEqualTo("" + minor);
  }

  @ParameterizedTest
  @CsvSource({"5124, KWD, 2, 5.124", "150, MGA, 0, 1.50"})
  void anAmountThatStripeCannotRepresentIsRejectedWithTheReason(
      long minor, String currency, int digits, String amountInMessage) {
    assertThatThrownBy(() -> StripeAmount.fromMinor(minor, currency))
        .isInstanceOfSatisfying(
            RejectedByProviderException.class,
            rejection ->
                assertThat(rejection.problem().detail())
                    .isEqualTo(
                        "Stripe takes %s with at most %d decimal places, not %s.",
                        currency, digits, amountInMessage));
  }

  /** The amount is not rounded, so that an operator sees it. */
  @Test
  void aFractionOfAMinorUnitIsPreserved() {
    assertThat(StripeAmount.toMinor(550, "ISK")).hasToString("5.50");
    assertThat(StripeAmount.toMinor(550, "NOT")).hasToString("550");
  }
}
