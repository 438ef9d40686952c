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
import org.justonce.spreadsheet.ReadTable;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * What the title of a price column says about its amounts. That holds for a mapped column too.
 *
 * @param currencies codes and signs
 */
record PriceTitle(List<String> currencies, boolean saysCents) {
  private static final Pattern WORD = Pattern.compile("\\p{Sc}|\\p{L}+");
  private static final Pattern CENTS =
      Pattern.compile("(?i)(?<!\\p{L})(cents?|ct|pence|centimes|Rappen)(?!\\p{L})|¢");

  /** Remarks that leave it what a customer pays for one unit. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "|in|vk|each|perunit|gross|brutto|ttc|税込|tax(incl|included)|(incl|inkl)(tax|vat|mwst|ust)");

  /** In running text, many words would be codes of currencies. */
  private static final Pattern UNIT_IN_TEXT =
      Pattern.compile(
          "\\p{Sc}|\\b(USD|EUR|GBP|CHF|JPY|CAD|AUD)\\b|(?<=\\bin )([A-Z]{3}|[Cc]ents?)\\b");

  /**
   * Where no column says otherwise, a heading such as "Prices in USD" counts, and so does the name
   * of the sheet.
   */
  static PriceTitle of(ReadTable table) {
    String title =
        table
            .columns()
            .getOrDefault(
                ProductColumns.PRICE, table.columns().getOrDefault(ProductColumns.PRICE_MINOR, ""));
    PriceTitle own = of(title);
    return !own.currencies().isEmpty() || table.columns().containsKey(ProductColumns.CURRENCY)
        ? own
        : of(
            UNIT_IN_TEXT
                .matcher(table.above() + " " + table.place())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" ", title + " ", "")));
  }

  private static PriceTitle of(String title) {
    return new PriceTitle(
        words(title).map(PriceTitle::currency).flatMap(Optional::stream).toList(),
        CENTS.matcher(title).find());
  }

  static boolean isUnderstood(String remark) {
    return !remark.matches("(?s).*[0-9%?].*")
        && HARMLESS
            .matcher(
                Column.plain(
                    words(remark)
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
    return ProductLines.isCurrency(code)
        ? Optional.of(code)
        : Optional.of(word).filter(sign -> sign.matches("[\\p{Sc}円元원&&[^¢]]|zł|Kč|Ft|kr"));
  }

  /** The ISO 4217 code that it names. */
  Optional<String> code() {
    return currencies.stream().filter(ProductLines::isCurrency).findFirst();
  }

  /** Throws if the cell cannot be an amount in this currency and unit. */
  void check(Cell price, Currency currency, boolean isMinor) {
    if (!currencies.stream().allMatch(sign -> CurrencySigns.name(sign, currency))
        || (saysCents && currency.getDefaultFractionDigits() != 2)) {
      throw price.problem(
          Code.OTHER_CURRENCY,
          "The product is sold in %s, and the title of the column, the sheet or the text above names another currency."
              .formatted(currency));
    }
    if (!isMinor && (saysCents || Column.plain(price.column()).contains("minor"))) {
      throw price.problem(
          Code.UNCLEAR_COLUMN,
          "The title or the text above says that these are minor units. Map priceMinor to this column, not price.");
    }
  }
}
