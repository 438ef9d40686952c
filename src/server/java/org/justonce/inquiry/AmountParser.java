package org.justonce.inquiry;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an amount as customers quote it: "25.80", "25,80 €", "EUR 1.290,00" or "$1,290". */
final class AmountParser {

  private static final String CURRENCY = "(?:[A-Za-z]{0,2}\\p{Sc}|([A-Za-z]{3}))";
  private static final Pattern AMOUNT =
      Pattern.compile("(?:%1$s\\h*)?([0-9][0-9.,'’\\h]{0,24}?)(?:\\h*%1$s)?".formatted(CURRENCY));

  private static final Pattern WITH_THOUSANDS_SEPARATORS =
      Pattern.compile(
          "([1-9][0-9]{0,2}([.,'’\\h])[0-9]{3}(?:\\2[0-9]{3})*)(?:(?!\\2)[.,]([0-9]{1,4}))?");

  private static final Pattern PLAIN = Pattern.compile("[0-9]{1,18}(?:[.,][0-9]{1,4})?");

  private AmountParser() {}

  /** Returns the possible values: "1.290" may be 1290 or 1.290, and "W-1" is not an amount. */
  static List<BigDecimal> parse(String text) {
    Matcher amount =
        AMOUNT.matcher(
            Normalizer.normalize(text, Normalizer.Form.NFKC).replaceFirst("[.,][-–]", ""));
    if (!amount.matches()
        || !isAbsentOrCurrency(amount.group(1))
        || !isAbsentOrCurrency(amount.group(3))) {
      return List.of();
    }
    String number = amount.group(2);
    List<BigDecimal> possibleValues = new ArrayList<>();
    Matcher grouped = WITH_THOUSANDS_SEPARATORS.matcher(number);
    if (grouped.matches()) {
      String decimals = grouped.group(3) == null ? "" : "." + grouped.group(3);
      possibleValues.add(new BigDecimal(grouped.group(1).replaceAll("\\D", "") + decimals));
    }
    if (PLAIN.matcher(number).matches()) {
      possibleValues.add(new BigDecimal(number.replace(',', '.')));
    }
    return List.copyOf(possibleValues);
  }

  private static boolean isAbsentOrCurrency(String code) {
    return code == null
        || Currency.getAvailableCurrencies().stream()
            .anyMatch(currency -> currency.getCurrencyCode().equalsIgnoreCase(code));
  }
}
