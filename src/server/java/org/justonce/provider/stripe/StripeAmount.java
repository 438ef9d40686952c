package org.justonce.provider.stripe;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Set;
import org.justonce.provider.RejectedByProviderException;

/**
 * Converts amounts to and from Stripe's units. Stripe counts most currencies in hundredths, also
 * some that ISO 4217 gives no minor unit, such as ISK and UGX.
 *
 * <p>Source: Stripe, "Supported currencies", with its special cases.
 */
final class StripeAmount {

  private static final Set<String> WITHOUT_MINOR_UNIT =
      Set.of(
          "BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF",
          "XOF", "XPF");

  private static final Set<String> IN_THOUSANDTHS = Set.of("BHD", "JOD", "KWD", "OMR", "TND");

  private StripeAmount() {}

  /**
   * Converts an amount in ISO 4217 minor units to Stripe's units.
   *
   * @throws RejectedByProviderException when Stripe cannot represent the amount: a third decimal
   *     place must be 0, and MGA has no decimal places
   */
  static long fromMinor(long amountMinor, String currency) {
    BigDecimal amount = BigDecimal.valueOf(amountMinor, isoDigits(currency));
    int digits = IN_THOUSANDTHS.contains(currency) ? 2 : stripeDigits(currency);
    if (amount.stripTrailingZeros().scale() > digits) {
      throw new RejectedByProviderException(
          "amount-not-possible",
          "Stripe takes %s with at most %d decimal places, not %s."
              .formatted(currency, digits, amount.toPlainString()));
    }
    return amount.movePointRight(stripeDigits(currency)).longValueExact();
  }

  /** Converts Stripe's units to ISO 4217 minor units. The result may have a fraction. */
  static BigDecimal toMinor(long amount, String currency) {
    BigDecimal minor =
        BigDecimal.valueOf(amount, stripeDigits(currency)).movePointRight(isoDigits(currency));
    return minor.stripTrailingZeros().scale() <= 0 ? minor.setScale(0) : minor;
  }

  private static int stripeDigits(String currency) {
    if (WITHOUT_MINOR_UNIT.contains(currency)) {
      return 0;
    }
    return IN_THOUSANDTHS.contains(currency) ? 3 : 2;
  }

  private static int isoDigits(String currency) {
    try {
      return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    } catch (IllegalArgumentException e) {
      // The event's reader rejects the unknown currency later.
      return stripeDigits(currency);
    }
  }
}
