package org.justonce.productfiles;

import java.text.Normalizer;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.ProductChange;
import org.justonce.catalogue.PutProduct;
import org.justonce.catalogue.StockLevel;
import org.justonce.platform.StoredText;
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.NumberReader;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem.Code;

/** Reads the rows of one file, beside the products as they are now. */
final class ProductLines {

  private static final int MOST_PIECES = 1_000_000_000;
  private static final int LONGEST_NAME = 255;

  private static final Pattern BREAKS = Pattern.compile("[\\s\\p{Cc}]+");

  private static final Set<String> YES = Set.of("yes", "true", "1", "x", "ja", "oui", "si", "sí");
  private static final Set<String> NO = Set.of("no", "false", "0", "nein", "non", "nee");

  private static final Set<String> CURRENCIES =
      Currency.getAvailableCurrencies().stream()
          .map(Currency::getCurrencyCode)
          .collect(Collectors.toUnmodifiableSet());

  private final NumberReader numbers;
  private final PriceTitle priceTitle;
  private final String usualCurrency;

  /**
   * @param numbers has seen all of the file
   * @param usualCurrency of new products whose row names none; null for none
   */
  ProductLines(NumberReader numbers, PriceTitle priceTitle, String usualCurrency) {
    this.numbers = numbers;
    this.priceTitle = priceTitle;
    this.usualCurrency = usualCurrency == null ? priceTitle.code().orElse(null) : usualCurrency;
  }

  /** The sku as it stands there, right or wrong. */
  static String writtenSku(Row row) {
    return row.text(ProductColumns.SKU);
  }

  /**
   * What the row says.
   *
   * @param known the product; null when it is new
   * @throws TableException when the row cannot be applied
   */
  ProductLine read(Row row, Product known, StockLevel level) {
    if (row.isFromAbove(ProductColumns.SKU)) {
      throw row.cell(ProductColumns.SKU)
          .problem(
              Code.MERGED_CELL,
              "The sku is merged with the row above, but this row has values of its own. Give each product one row, and each row its own sku.");
    }
    requireText(row.cell(ProductColumns.SKU), ProductColumns.SKU, PutProduct.MAX_SKU);
    if (!row.cell(ProductColumns.SKU).unit().isEmpty()) {
      throw row.cell(ProductColumns.SKU)
          .problem(
              Code.SIMILAR_SKU,
              "The cell shows more than its number. Format it as text, and type the sku again.");
    }
    if (PutProduct.isReserved(writtenSku(row))) {
      throw row.cell(ProductColumns.SKU)
          .problem(Code.RESERVED, "No product can be called import or export. Rename it.");
    }
    String currency = currency(row, known);
    Cell name = inOneLine(row.cell(ProductColumns.NAME));

    if (known == null || !name.isEmpty()) {
      requireText(name, ProductColumns.NAME, LONGEST_NAME);
    }
    return new ProductLine(
        row.number(),
        new ProductChange(
            writtenSku(row),
            name.isEmpty() ? null : name.text(),
            currency,
            priceMinor(row, known, Currency.getInstance(currency)),
            count(row, known, level),
            truth(row.cell(ProductColumns.WITHDRAWN)),
            truth(row.cell(ProductColumns.TRACK_STOCK))));
  }

  static Cell price(Row row) {
    return row.cell(
        row.has(ProductColumns.PRICE_MINOR) ? ProductColumns.PRICE_MINOR : ProductColumns.PRICE);
  }

  static Cell stock(Row row) {
    return row.cell(
        row.has(ProductColumns.ON_HAND) ? ProductColumns.ON_HAND : ProductColumns.STOCK);
  }

  private Long priceMinor(Row row, Product known, Currency currency) {
    Cell price = price(row);
    if (price.isEmpty()) {
      if (known == null) {
        throw price.problem(
            Code.REQUIRED,
            "A new product needs a price. Write one, map price to another column (priceColumn=…), or skip such rows (skipUnpriced=true).");
      }
      return null;
    }
    boolean isMinor = row.has(ProductColumns.PRICE_MINOR);
    priceTitle.check(price, currency, isMinor);
    long minor = isMinor ? numbers.pieces(price) : numbers.minorUnits(price, currency);
    if (minor > PutProduct.MAX_PRICE && (known == null || known.priceMinor() != minor)) {
      throw price.problem(Code.TOO_LARGE, "No price can be so large.");
    }
    return minor;
  }

  private ProductChange.Count count(Row row, Product known, StockLevel level) {
    Cell cell = stock(row);
    if (cell.isEmpty()) {
      return null;
    }
    if (row.isFromAbove(ProductColumns.STOCK) || row.isFromAbove(ProductColumns.ON_HAND)) {
      throw cell.problem(
          Code.MERGED_CELL,
          "The count is merged with the row above, so it can mean each product or all together. Unmerge the cells, and write a count for each product.");
    }
    if (cell.text().startsWith("+")) {
      throw cell.problem(
          Code.AMBIGUOUS_NUMBER, "This looks like a change. Write how many units there are.");
    }
    long figure = numbers.pieces(cell);
    if (figure > MOST_PIECES) {
      throw cell.problem(Code.TOO_LARGE, "No stock can be so large.");
    }
    boolean isOnHand = row.has(ProductColumns.ON_HAND);
    if (isOnHand && figure < level.reserved()) {
      throw cell.problem(
          Code.NEGATIVE,
          "Unpaid orders have reserved %d units, more than are on hand. Cancel some first, or leave the cell empty."
              .formatted(level.reserved()));
    }
    long available = isOnHand ? figure - level.reserved() : figure;
    return new ProductChange.Count(
        (int) (available - level.available()),
        (int) (isOnHand ? ~figure : figure),
        known == null ? 0 : known.counted());
  }

  private static Cell inOneLine(Cell cell) {
    return new Cell(
        cell.row(), cell.column(), BREAKS.matcher(cell.text()).replaceAll(" "), cell.number());
  }

  private static void requireText(Cell cell, String field, int longest) {
    if (cell.isEmpty()) {
      throw cell.problem(
          Code.REQUIRED,
          "A product needs a %s. Write one, or map %1$s to another column (%1$sColumn=…)."
              .formatted(field));
    }
    if (cell.text().length() > longest) {
      throw cell.problem(
          Code.TOO_LARGE, "The text has more than %d characters. Shorten it.".formatted(longest));
    }
    if (!StoredText.FORM.matcher(cell.text()).matches()) {
      throw cell.problem(
          Code.LETTERS, "The text has a line break or another control character. Delete it.");
    }
  }

  private String currency(Row row, Product known) {
    Cell cell = row.cell(ProductColumns.CURRENCY);
    String written = cell.isEmpty() ? null : plain(cell.text());
    if (written != null && !isCurrency(written)) {
      throw cell.problem(Code.OTHER_CURRENCY, "That is no currency. Write a code such as EUR.");
    }
    if (known == null) {
      String currency = written == null ? usualCurrency : written;
      if (currency == null) {
        throw cell.problem(
            Code.REQUIRED,
            "A new product needs a currency. Add a column \"currency\", or give one for all (currency=…).");
      }
      return currency;
    }
    if (written != null && !Objects.equals(written, known.currency())) {
      throw cell.problem(
          Code.OTHER_CURRENCY,
          "The product is sold in %s. Change its currency by itself, not by a file."
              .formatted(known.currency()));
    }
    return known.currency();
  }

  /** Also in letters as wide as Chinese ones. */
  private static String plain(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
  }

  static boolean isCurrency(String code) {
    return CURRENCIES.contains(code);
  }

  private static Boolean truth(Cell cell) {
    String text = cell.text().toLowerCase(Locale.ROOT);
    if (text.isEmpty()) {
      return null;
    }
    if (!YES.contains(text) && !NO.contains(text)) {
      throw cell.problem(Code.NOT_YES_OR_NO, "Write yes or no, or leave the cell empty.");
    }
    return YES.contains(text);
  }
}
