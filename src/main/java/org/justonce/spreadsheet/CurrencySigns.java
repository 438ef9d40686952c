package org.justonce.spreadsheet;

import java.text.Normalizer;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How people write a currency beside an amount. */
public final class CurrencySigns {

  private static final Map<Currency, Set<String>> SIGNS = new ConcurrentHashMap<>();

  /** Behind the amount, where the sign of the language stands before it. */
  private static final Map<String, String> IN_WORDS =
      Map.of("JPY", "円", "CNY", "元", "TWD", "元", "KRW", "원", "RUB", "руб.");

  private CurrencySigns() {}

  /** Whether it names this currency; nothing names every currency. */
  public static boolean name(String sign, Currency currency) {
    return sign.isEmpty()
        || sign.equalsIgnoreCase(currency.getCurrencyCode())
        || sign.equals(IN_WORDS.get(currency.getCurrencyCode()))
        || SIGNS.computeIfAbsent(currency, CurrencySigns::signs).contains(sign);
  }

  /** Those of the countries that pay with it. */
  private static Set<String> signs(Currency currency) {
    Set<String> countries = Set.of(Locale.getISOCountries());
    return Stream.of(Locale.getAvailableLocales())
        .filter(locale -> countries.contains(locale.getCountry()))
        .filter(locale -> currency.equals(Currency.getInstance(locale)))
        .map(locale -> Normalizer.normalize(currency.getSymbol(locale), Normalizer.Form.NFKC))
        .collect(Collectors.toUnmodifiableSet());
  }
}
