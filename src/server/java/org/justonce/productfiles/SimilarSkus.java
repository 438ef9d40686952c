package org.justonce.productfiles;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableProblem.Code;

/** Detects new SKUs that are probably existing SKUs, mistyped or reformatted by a spreadsheet. */
final class SimilarSkus {
  private static final String REMEDY = " Correct it, or allow such skus (allowSimilarSkus=true).";
  private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]+([.,][0-9]+)?(e[0-9]{1,2})?");
  private static final String MONTH =
      "(jan|feb|mar|mrz|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])";

  /** Matches the dates into which spreadsheets turn "3-4" or "MAR1", and a leading apostrophe. */
  private static final Pattern MANGLED =
      Pattern.compile(
          "(?i)[0-9]{1,2}(-|\\. ?)%1$s|%1$s[- ][0-9]{2}|[0-9]{1,2}([./])[0-9]{1,2}\\4(19|20)[0-9]{2}|'.*"
              .formatted(MONTH));

  private SimilarSkus() {}

  /** Normalizes case and number format, so that similar SKUs like 00123 and 123 are equal. */
  static String similarityKey(String sku) {
    String text = Normalizer.normalize(sku, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    return NUMBER.matcher(text).matches()
        ? new BigDecimal(text.replace(',', '.')).stripTrailingZeros().toPlainString()
        : text;
  }

  /** Rejects a new product's SKU that a spreadsheet seems to have reformatted. */
  static void rejectIfMangled(Cell sku) {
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
