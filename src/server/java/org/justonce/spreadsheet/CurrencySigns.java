package org.justonce.spreadsheet;

import java.text.Normalizer;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes the symbols and codes that people write next to an amount. */
public final class CurrencySigns {

  private static final Map<Currency, Set<String>> SIGNS = new ConcurrentHashMap<>();

  /** Currency words that follow the amount and that the JDK's locale data lacks. */
  private static final Map<String, String> SUFFIXES =
      Map.of("JPY", "円", "CNY", "元", "TWD", "元", "KRW", "원", "RUB", "руб.");

  private CurrencySigns() {}

  /** Whether the sign denotes the currency. An empty sign matches every currency. */
  public static boolean matches(String sign, Currency currency) {
    return sign.isEmpty()
        || sign.equalsIgnoreCase(currency.getCurrencyCode())
        || sign.equals(SUFFIXES.get(currency.getCurrencyCode()))
        || SIGNS.computeIfAbsent(currency, CurrencySigns::localSigns).contains(sign);
  }

  /** The symbols of the currency in the countries that use it. */
  private static Set<String> localSigns(Currency currency) {
    Set<String> countries = Set.of(Locale.getISOCountries());
    return Stream.of(Locale.getAvailableLocales())
        .filter(locale -> countries.contains(locale.getCountry()))
        .filter(locale -> currency.equals(Currency.getInstance(locale)))
        .map(locale -> Normalizer.normalize(currency.getSymbol(locale), Normalizer.Form.NFKC))
        .collect(Collectors.toUnmodifiableSet());
  }
}
