package org.justonce.spreadsheet;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells the sums that exports write below their rows from what the rows are about. */
final class Totals {

  private static final Set<String> WORDS =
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

  private static final Pattern REMARK = Pattern.compile("[(\\[（].*");

  private Totals() {}

  /** Whether the row begins with a word for a sum, and has only numbers behind it. */
  static boolean isTotal(RawRow row) {
    List<RawCell> filled = row.filled();
    return WORDS.contains(Column.plain(REMARK.matcher(filled.get(0).text()).replaceFirst("")))
        && filled.stream().skip(1).allMatch(cell -> WrittenNumber.of(cell.text()) != null);
  }
}
