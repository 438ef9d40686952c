package org.justonce.productfiles;

import java.text.Normalizer;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.CurrencySigns;
import org.justonce.spreadsheet.TableProblem.Code;
import org.justonce.spreadsheet.TableSummary;

/**
 * The currency and unit that the title of a price column states, as in "Price (EUR)". They apply
 * even if the user mapped the column explicitly.
 *
 * @param currencies the currency codes and symbols in the title
 */
record PriceTitle(List<String> currencies, boolean isInCents) {
  private static final Pattern WORD = Pattern.compile("\\p{Sc}|\\p{L}+");
  private static final Pattern CENTS =
      Pattern.compile("(?i)(?<!\\p{L})(cents?|ct|pence|centimes|Rappen)(?!\\p{L})|¢");

  /** Qualifiers with which a price still means the amount that a customer pays for one unit. */
  private static final Pattern UNIT_PRICE_QUALIFIER =
      Pattern.compile(
          "|in|vk|each|perunit|gross|brutt[oó]|ttc|税込|tax(incl|included)|sisalv|μεφπα|cutva"
              + "|(incl|inkl)(tax|vat|mwst|ust|btw|moms|mva)");

  /** Finds a currency or "in cents" in prose; strict, since many words are also currency codes. */
  private static final Pattern UNIT_IN_TEXT =
      Pattern.compile(
          "\\p{Sc}|\\b(USD|EUR|GBP|CHF|JPY|CAD|AUD)\\b|(?<=\\bin )([A-Z]{3}|[Cc]ents?)\\b");

  /**
   * Parses the price column's title. If no column gives a currency, the sheet's name and the text
   * above the header ("Prices in USD") count too.
   */
  static PriceTitle of(TableSummary table) {
    String title =
        table
            .columns()
            .getOrDefault(
                ProductColumns.PRICE, table.columns().getOrDefault(ProductColumns.PRICE_MINOR, ""));
    PriceTitle columnTitle = of(title);
    return !columnTitle.currencies().isEmpty()
            || table.columns().containsKey(ProductColumns.CURRENCY)
        ? columnTitle
        : of(
            UNIT_IN_TEXT
                .matcher(table.textAbove() + " " + table.displayName())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" ", title + " ", "")));
  }

  private static PriceTitle of(String title) {
    return new PriceTitle(
        words(title).map(PriceTitle::currency).flatMap(Optional::stream).toList(),
        CENTS.matcher(title).find());
  }

  static boolean isKnownQualifier(String qualifier) {
    return !qualifier.matches("(?s).*[0-9%?].*")
        && UNIT_PRICE_QUALIFIER
            .matcher(
                Column.normalize(
                    words(qualifier)
                        .filter(word -> currency(word).isEmpty())
                        .collect(Collectors.joining())))
            .matches();
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
        .results()
        .map(MatchResult::group);
  }

  private static Optional<String> currency(String word) {
    String code = word.toUpperCase(Locale.ROOT).replaceFirst("^EUROS?$", "EUR");
    return ProductRowParser.isCurrency(code)
        ? Optional.of(code)
        : Optional.of(word).filter(sign -> sign.matches("[\\p{Sc}円元원&&[^¢]]|zł|Kč|Ft|kr"));
  }

  /** The first ISO 4217 code in the title. */
  Optional<String> currencyCode() {
    return currencies.stream().filter(ProductRowParser::isCurrency).findFirst();
  }

  /** Rejects the price if the title contradicts the given currency or unit. */
  void check(Cell price, Currency currency, boolean isInMinorUnits) {
    if (!currencies.stream().allMatch(sign -> CurrencySigns.matches(sign, currency))
        || (isInCents && currency.getDefaultFractionDigits() != 2)) {
      throw price.problem(
          Code.OTHER_CURRENCY,
          "The product is sold in %s, and the title of the column, the sheet or the text above names another currency."
              .formatted(currency));
    }
    if (!isInMinorUnits && (isInCents || Column.normalize(price.column()).contains("minor"))) {
      throw price.problem(
          Code.UNCLEAR_COLUMN,
          "The title or the text above says that these are minor units. Map priceMinor to this column, not price.");
    }
  }
}
