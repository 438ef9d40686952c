package org.justonce.console.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.order.value.Stake;

/**
 * Amounts of money as operators read and type them: with the decimals of their currency, where the
 * API has minor units. A point and a comma both stand before the decimals, and nothing is typed
 * between thousands.
 */
@Named("amounts")
@ApplicationScoped
public class Amounts {

  private static final String NONE = "–";

  private static final Pattern TYPED = Pattern.compile("([0-9]{1,18})(?:[.,]([0-9]+))?");

  private static final Pattern IN_MINOR_UNITS = Pattern.compile("\\b([0-9]+) ([A-Z]{3})\\b");

  private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");

  private static final int USUAL_DIGITS = 2;

  /**
   * For example {@code €50.69} or {@code CHF 1,290.00}; a dash for none.
   *
   * @param minor an integer of any type, in minor units
   */
  public String text(Object minor, String currency) {
    return written(minor, currency);
  }

  public static String written(Object minor, String currency) {
    BigDecimal amount = decimal(minor, currency);
    if (amount == null) {
      return NONE;
    }
    if (currency.equals(Stake.UNKNOWN)) {
      return "Unknown amount";
    }
    String sign = known(currency).map(one -> one.getSymbol(Locale.ENGLISH)).orElse(currency);
    return String.format(
        Locale.ENGLISH,
        "%s%s%s%,." + amount.scale() + "f",
        amount.signum() < 0 ? "-" : "",
        sign,
        Character.isLetter(sign.charAt(sign.length() - 1)) ? " " : "",
        amount.abs());
  }

  /** With the decimals of its currency; null for none. */
  public static BigDecimal decimal(Object minor, String currency) {
    return minor == null || currency == null
        ? null
        : new BigDecimal(new BigInteger(minor.toString()), digits(currency));
  }

  public static String writtenNumber(Object minor, String currency) {
    BigDecimal amount = decimal(minor, currency);
    return amount == null ? NONE : amount.toPlainString();
  }

  /**
   * What somebody has typed, in minor units; empty when it is no such amount.
   *
   * @param currency if there is none of this code, an amount may have as many decimals as any has
   */
  public static Optional<BigInteger> minor(String typed, String currency) {
    int digits = known(currency).map(Amounts::digits).orElse(3);
    Matcher amount = TYPED.matcher(typed.strip());
    if (!amount.matches() || (amount.group(2) != null && amount.group(2).length() > digits)) {
      return Optional.empty();
    }
    String decimals = amount.group(2) == null ? "" : amount.group(2);
    return Optional.of(
        new BigInteger(amount.group(1) + decimals + "0".repeat(digits - decimals.length())));
  }

  /** How an amount in this currency can be typed. */
  public String example(String currency) {
    return exampleOf(currency);
  }

  private static String exampleOf(String currency) {
    int digits = known(currency).map(Amounts::digits).orElse(USUAL_DIGITS);
    return digits == 0 ? "1290" : "12.9" + "0".repeat(digits - 1);
  }

  /** What is wrong with an amount that is none. */
  static String rule(String currency) {
    return "must be an amount such as " + exampleOf(currency);
  }

  /** Formats the amounts in minor units that a sentence of the API has; null stays null. */
  public String formatted(String sentence) {
    if (sentence == null || !sentence.contains("in minor units")) {
      return sentence;
    }
    return IN_MINOR_UNITS
        .matcher(sentence.replaceAll(",? in minor units", ""))
        .replaceAll(
            amount ->
                Matcher.quoteReplacement(
                    known(amount.group(2)).isPresent()
                        ? written(amount.group(1), amount.group(2))
                        : amount.group()));
  }

  /** Replaces the numbers of a sentence, which are all amounts in minor units of the currency. */
  static String inWords(String detail, String currency) {
    return known(currency)
        .map(
            one ->
                INTEGER
                    .matcher(detail)
                    .replaceAll(
                        number ->
                            Matcher.quoteReplacement(
                                written(number.group(), one.getCurrencyCode()))))
        .orElse(detail);
  }

  private static int digits(String currency) {
    return known(currency).map(Amounts::digits).orElse(0);
  }

  private static int digits(Currency currency) {
    return Math.max(0, currency.getDefaultFractionDigits());
  }

  private static Optional<Currency> known(String code) {
    try {
      return Optional.ofNullable(code)
          .map(one -> Currency.getInstance(one.strip().toUpperCase(Locale.ROOT)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
