package org.justonce.business;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;

/** Writes amounts for people, in the console and in the sentences of rejections and audits. */
public final class AmountFormat {

  private AmountFormat() {}

  /** Formats 5069 and EUR as {@code €50.69}. */
  public static String of(long minor, String currency) {
    return of(BigInteger.valueOf(minor), currency);
  }

  /** Formats an amount that may exceed a long, such as a sum. */
  public static String of(BigInteger minor, String currency) {
    BigDecimal amount = new BigDecimal(minor, fractionDigits(currency));
    String symbol =
        findCurrency(currency).map(known -> known.getSymbol(Locale.ENGLISH)).orElse(currency);
    return String.format(
        Locale.ENGLISH,
        "%s%s%s%,." + amount.scale() + "f",
        amount.signum() < 0 ? "-" : "",
        symbol,
        Character.isLetter(symbol.charAt(symbol.length() - 1)) ? " " : "",
        amount.abs());
  }

  /** Returns the currency's number of decimals; 0 for an unknown code. */
  public static int fractionDigits(String currency) {
    return findCurrency(currency)
        .map(known -> Math.max(0, known.getDefaultFractionDigits()))
        .orElse(0);
  }

  /** Looks up a code in any case. Returns empty if it is null or unknown. */
  public static Optional<Currency> findCurrency(String code) {
    try {
      return Optional.ofNullable(code)
          .map(known -> Currency.getInstance(known.strip().toUpperCase(Locale.ROOT)));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
