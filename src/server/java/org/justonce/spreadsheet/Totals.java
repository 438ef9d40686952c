package org.justonce.spreadsheet;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes the total rows that exports add below their data rows. */
final class Totals {

  private static final Set<String> TOTAL_LABELS =
      Set.of(
          "total",
          "totals",
          "grandtotal",
          "subtotal",
          "sum",
          "summe",
          "gesamt",
          "gesamtsumme",
          "zwischensumme",
          "somme",
          "totaal",
          "totale",
          "totalt",
          "suma",
          "合計",
          "小計",
          "総計");

  private static final Pattern BRACKETED_SUFFIX = Pattern.compile("[(\\[（].*");

  private Totals() {}

  /** Whether the row consists of a word for "total" followed only by numbers. */
  static boolean isTotal(RawRow row) {
    List<RawCell> cells = row.nonEmptyCells();
    return TOTAL_LABELS.contains(
            Column.normalize(BRACKETED_SUFFIX.matcher(cells.get(0).text()).replaceFirst("")))
        && cells.stream()
            .skip(1)
            .allMatch(
                cell ->
                    cell.kind() == RawCell.Kind.SCIENTIFIC
                        || WrittenNumber.of(cell.text()) != null);
  }
}
