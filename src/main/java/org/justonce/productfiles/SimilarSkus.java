package org.justonce.productfiles;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableProblem.Code;

/** Tells new skus that a spreadsheet or a typist may have made of others. */
final class SimilarSkus {
  private static final String REMEDY = " Correct it, or allow such skus (allowSimilarSkus=true).";
  private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]+([.,][0-9]+)?(e[0-9]{1,2})?");
  private static final String MONTH =
      "(jan|feb|mar|mrz|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])";

  /** What spreadsheets save of 3-4 or MAR1, and the apostrophe that keeps them from it. */
  private static final Pattern MANGLED =
      Pattern.compile(
          "(?i)[0-9]{1,2}(-|\\. ?)%1$s|%1$s[- ][0-9]{2}|[0-9]{1,2}([./])[0-9]{1,2}\\4(19|20)[0-9]{2}|'.*"
              .formatted(MONTH));

  private SimilarSkus() {}

  /** Equal for skus that differ in letter case, or are one number, as 00123 and 123. */
  static String likeness(String sku) {
    String text = Normalizer.normalize(sku, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    return NUMBER.matcher(text).matches()
        ? new BigDecimal(text.replace(',', '.')).stripTrailingZeros().toPlainString()
        : text;
  }

  /** Throws if the cell of a new product shows the work of a spreadsheet. */
  static void check(Cell sku) {
    if (MANGLED.matcher(sku.text()).matches()) {
      throw sku.problem(
          Code.SIMILAR_SKU,
          TableProblem.quoted(sku.text())
              + " looks changed by a spreadsheet: a date, or with an apostrophe in front."
              + REMEDY);
    }
  }

  static TableProblem problem(int row, String sku, String existing) {
    return new TableProblem(
        Code.SIMILAR_SKU,
        row,
        ProductColumns.SKU,
        "\"%s\" would be a second product beside \"%s\".".formatted(sku, existing) + REMEDY);
  }
}
