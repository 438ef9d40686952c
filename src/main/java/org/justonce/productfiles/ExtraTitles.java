package org.justonce.productfiles;

import static org.justonce.productfiles.ProductColumns.NAME;
import static org.justonce.productfiles.ProductColumns.PRICE;
import static org.justonce.productfiles.ProductColumns.SKU;
import static org.justonce.productfiles.ProductColumns.STOCK;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.NumberReader;
import org.justonce.spreadsheet.TableChoices;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableSummary;

/**
 * Titles that fill the fields for which {@link ProductColumns} finds no column. They never compete
 * with its titles, so a file with both "Price" and "Pris" is not rejected as ambiguous.
 */
final class ExtraTitles {
  private static final List<Column> EXTRA =
      List.of(
          extra(SKU),
          extra(NAME).withQualifiers(language -> language.matches("(?i)[a-z]{2}([-_][a-z]{2})?")),
          extra(PRICE).withSuffixAllowed().withQualifiers(ExtraTitles::isPriceQualifier),
          extra(STOCK).withQualifiers(NumberReader::isQuantityUnit));

  /** The columns with which to search again if no row has a title of the SKU. */
  static final List<Column> COLUMNS =
      ProductColumns.ALL.stream()
          .map(
              column ->
                  column.required()
                      ? column.withFallbackNames(ImportWords.list("sku.extra"))
                      : column)
          .toList();

  private ExtraTitles() {}

  private static Column extra(String key) {
    return Column.optional(key, ImportWords.list(key + ".extra"));
  }

  private static boolean isPriceQualifier(String text) {
    return PriceTitle.isKnownQualifier(text)
        || List.of(ImportWords.list("taxIncluded")).contains(Column.normalize(text));
  }

  /** Adds a choice for each field that only an extra title gives, except the stock. */
  static TableChoices complete(TableChoices choices, TableSummary table) {
    Map<String, String> titles = new HashMap<>(choices.titles());
    // The user may have mapped the handle to the column of the name.
    List<String> labels = new ArrayList<>(table.unknownColumns());
    labels.add(table.labels().getOrDefault(ProductColumns.HANDLE, ""));
    for (Column extra : EXTRA) {
      Column main = ProductColumns.get(extra.key());
      String current = mappedTitle(table, extra.key());
      boolean isName = extra.key().equals(NAME);
      List<String> matches = labels.stream().filter(extra::hasTitle).toList();
      // Release 1.2.0 ignores these stock titles, so a price list with "Antal" must not set stock.
      if (!extra.key().equals(STOCK)
          && (current.isEmpty() || (isName && !main.hasTitle(current)))
          && labels.stream().noneMatch(label -> main.hasTitle(label.replaceFirst("@.*", "")))
          && (isName || matches.size() == 1)) {
        // The longer title is the more specific one, as "Productnaam" is beside "Naam".
        matches.stream()
            .max(Comparator.comparingInt(String::length))
            .ifPresent(label -> titles.putIfAbsent(extra.key(), label));
      }
    }
    return new TableChoices(choices.encoding(), choices.sheet(), titles);
  }

  /** Warns of each ignored column that may hold a field which the user has not mapped. */
  static void warnOfCandidates(TableChoices choices, TableSummary table, ImportReport report) {
    for (Column extra : EXTRA) {
      String key = extra.key();
      Column main = ProductColumns.get(key);
      String current = mappedTitle(table, key);
      // A name may have any qualifier, even one such as "Name (supplier)".
      boolean isCertain =
          (main.hasTitle(current) || extra.hasTitle(current))
              && !(key.equals(NAME) && current.contains("("));
      boolean isDoubtful =
          current.isEmpty() ? main.numeric() : table.columns().containsKey(key) && !isCertain;
      String source = current.isEmpty() ? "no column" : TableProblem.quoted(current);
      String detail = ImportWords.text("warning.candidate").formatted(key, source);
      for (String label : table.unknownColumns()) {
        boolean isCandidate =
            extra.hasTitle(label)
                || (key.equals(NAME) && label.matches("(?i)produ[ck]t"))
                || (isDoubtful && (main.isMentionedIn(label) || extra.isMentionedIn(label)));
        if (isCandidate && table.rows() > 0 && !choices.titles().containsKey(key)) {
          report.warn(table.headerRow(), label, "ignored-column", detail);
        }
      }
    }
  }

  private static String mappedTitle(TableSummary table, String key) {
    String alternative = ProductColumns.alternative(key).map(table.columns()::get).orElse("");
    return table.columns().getOrDefault(key, alternative);
  }
}
