package org.justonce.console.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.business.AmountFormat;
import org.justonce.order.plan.MoneyAtRisk;

/**
 * Converts between minor units and the decimal amounts that operators read and type. Input may use
 * a point or a comma as the decimal separator, and has no thousands separator.
 */
@Named("amounts")
@ApplicationScoped
public class Amounts {

  private static final String DASH = "–";

  private static final Pattern INPUT_FORMAT = Pattern.compile("([0-9]{1,18})(?:[.,]([0-9]+))?");

  private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");

  private static final int DEFAULT_DIGITS = 2;

  /** Formats an integer of minor units as {@code €50.69}, for EL. Null gives a dash. */
  public String text(Object minor, String currency) {
    return format(minor, currency);
  }

  public static String format(Object minor, String currency) {
    if (minor == null || currency == null) {
      return DASH;
    }
    return currency.equals(MoneyAtRisk.UNKNOWN_CURRENCY)
        ? "Unknown amount"
        : AmountFormat.of(new BigInteger(minor.toString()), currency);
  }

  /**
   * Formats the sum in each currency, as in "€12.90, $5.00". An amount may be null if unreadable.
   */
  public static <T> String formatSums(
      List<T> items, Function<T, String> currency, Function<T, Long> amountMinor) {
    Map<String, BigInteger> sums = new TreeMap<>();
    int unreadableCount = 0;
    for (T item : items) {
      if (amountMinor.apply(item) == null || currency.apply(item) == null) {
        unreadableCount++;
      } else {
        sums.merge(
            currency.apply(item), BigInteger.valueOf(amountMinor.apply(item)), BigInteger::add);
      }
    }
    StringJoiner text = new StringJoiner(", ");
    sums.forEach((code, sum) -> text.add(format(sum, code)));
    return (unreadableCount == 0 ? text : text.add(unreadableCount + " with an unreadable amount"))
        .toString();
  }

  /** Converts minor units to a decimal amount. Returns null if either argument is null. */
  public static BigDecimal decimal(Object minor, String currency) {
    return minor == null || currency == null
        ? null
        : new BigDecimal(new BigInteger(minor.toString()), AmountFormat.fractionDigits(currency));
  }

  /** Formats minor units without a currency symbol, as in {@code 50.69}. Null gives a dash. */
  public static String formatNumber(Object minor, String currency) {
    BigDecimal amount = decimal(minor, currency);
    return amount == null ? DASH : amount.toPlainString();
  }

  /**
   * Parses an operator's input into minor units. Returns empty if the input is invalid.
   *
   * @param currency an unknown currency code allows three decimals
   */
  public static Optional<BigInteger> parseMinor(String input, String currency) {
    int digits = inputDigits(currency, 3);
    Matcher amount = INPUT_FORMAT.matcher(input.strip());
    if (!amount.matches() || (amount.group(2) != null && amount.group(2).length() > digits)) {
      return Optional.empty();
    }
    String decimals = amount.group(2) == null ? "" : amount.group(2);
    return Optional.of(
        new BigInteger(amount.group(1) + decimals + "0".repeat(digits - decimals.length())));
  }

  /** Returns an example of valid input for the currency. */
  public String example(String currency) {
    int digits = inputDigits(currency, DEFAULT_DIGITS);
    return digits == 0 ? "1290" : "12.9" + "0".repeat(digits - 1);
  }

  static String invalidAmountMessage(String currency) {
    return "must be an amount such as " + new Amounts().example(currency);
  }

  /** Formats every integer in a message as an amount in minor units of the currency. */
  static String formatIntegers(String detail, String currency) {
    return AmountFormat.findCurrency(currency)
        .map(
            known ->
                INTEGER
                    .matcher(detail)
                    .replaceAll(
                        number ->
                            Matcher.quoteReplacement(
                                format(number.group(), known.getCurrencyCode()))))
        .orElse(detail);
  }

  private static int inputDigits(String currency, int ifUnknown) {
    return AmountFormat.findCurrency(currency).isPresent()
        ? AmountFormat.fractionDigits(currency)
        : ifUnknown;
  }
}
