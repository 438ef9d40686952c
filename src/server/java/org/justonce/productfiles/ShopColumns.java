package org.justonce.productfiles;

import static org.justonce.productfiles.ProductColumns.TRACK_STOCK;
import static org.justonce.productfiles.ProductColumns.WITHDRAWN;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.TableChoices;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableSummary;

/**
 * Reads or warns of the columns of shop exports that are no field, but change what a row means.
 * They never put a product on sale or turn tracking on, which would undo an operator's decision.
 */
final class ShopColumns {
  /** The key of the cell with the options of a variant, such as "S / Red". */
  static final String OPTIONS = "options";

  /** The key of the same cell in a row whose neighbours have other names. */
  static final String LONE_OPTIONS = "loneOptions";

  private record Rule(String label, String meaning, Pattern values, boolean isRead) {}

  private final List<Rule> rules = new ArrayList<>();
  private final Set<Rule> reportedRules = new HashSet<>();
  private final BitSet rowsWithSharedName;
  private final ImportReport report;
  private boolean isProductWithdrawn;

  ShopColumns(TableSummary table, TableChoices choices, BitSet sharedNames, ImportReport report) {
    this.rowsWithSharedName = sharedNames;
    this.report = report;
    for (String meaning : ImportWords.list("meanings")) {
      boolean isRead =
          ImportOptions.FIELDS.contains(meaning)
              && !table.columns().containsKey(meaning)
              && !choices.titles().containsKey(meaning);
      for (String entry : ImportWords.list(meaning + ".values")) {
        String[] patterns = entry.split("=", 2);
        for (String label : table.unknownColumns()) {
          if (Column.normalize(label.replaceFirst("@.*", "")).matches(patterns[0])) {
            rules.add(new Rule(label, meaning, Pattern.compile(patterns[1]), isRead));
          }
        }
      }
    }
  }

  /** Adds to a row what its other columns say. Must be called for each row, in file order. */
  Row complete(Row row, UnaryOperator<String> textByLabel, boolean continuesProduct) {
    boolean hasSku = !row.text(ProductColumns.SKU).isEmpty();
    boolean sharesName = rowsWithSharedName.get(row.number());
    Set<String> options = new LinkedHashSet<>();
    Row completed = row;
    // The status stands only in a product's first row, unless a variant has its own.
    isProductWithdrawn &=
        continuesProduct && labels(WITHDRAWN).map(textByLabel).allMatch(String::isEmpty);
    for (Rule rule : rules) {
      String text = textByLabel.apply(rule.label());
      boolean isRelevant =
          switch (rule.meaning()) {
            case "otherOptions" -> sharesName;
            case OPTIONS, TRACK_STOCK -> hasSku;
            default -> true;
          };
      if (!isRelevant || !rule.values().matcher(normalize(text)).matches()) {
        continue;
      }
      if (rule.meaning().equals(OPTIONS)) {
        // Square has the options both in columns of their own and joined in the variation's name.
        options.addAll(List.of(text.split(", ")));
        if (sharesName) {
          report.markAsRead(rule.label());
        }
      } else if (reportedRules.add(rule)) {
        warn(rule, row, text);
      }
      isProductWithdrawn |= rule.isRead() && rule.meaning().equals(WITHDRAWN);
      if (rule.isRead() && rule.meaning().equals(TRACK_STOCK)) {
        completed = completed.with(TRACK_STOCK, "no");
      }
    }
    completed = isProductWithdrawn && hasSku ? completed.with(WITHDRAWN, "yes") : completed;
    return options.isEmpty()
        ? completed
        : completed.with(sharesName ? OPTIONS : LONE_OPTIONS, String.join(" / ", options));
  }

  /** The labels of the columns that are read as this field. */
  Stream<String> labels(String field) {
    return rules.stream().filter(r -> r.isRead() && r.meaning().equals(field)).map(Rule::label);
  }

  private static String normalize(String text) {
    String value = text.toLowerCase(Locale.ROOT);
    if (ProductRowParser.YES.contains(value)) {
      return "yes";
    }
    return ProductRowParser.NO.contains(value) ? "no" : value;
  }

  private void warn(Rule rule, Row row, String text) {
    String detail =
        ImportWords.text(rule.isRead() ? "warning.read" : "warning.ignored")
            .formatted(
                TableProblem.quoted(text),
                ImportWords.text(rule.meaning() + ".says"),
                rule.meaning());
    report.warn(row.number(), rule.label(), rule.isRead() ? "read-value" : "ignored-value", detail);
    if (rule.isRead()) {
      report.markAsRead(rule.label());
    }
  }
}
