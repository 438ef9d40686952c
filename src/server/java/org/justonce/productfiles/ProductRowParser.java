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
import org.justonce.spreadsheet.Cell;
import org.justonce.spreadsheet.NumberReader;
import org.justonce.spreadsheet.Row;
import org.justonce.spreadsheet.TableException;
import org.justonce.spreadsheet.TableProblem.Code;
import org.justonce.text.StoredText;

/** Parses the rows of one product file, and validates them against the current products. */
final class ProductRowParser {

  private static final int MAX_QUANTITY = 1_000_000_000;
  private static final int MAX_NAME_LENGTH = 255;

  private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Cc}]+");

  static final Set<String> YES = Set.of(ImportWords.list("yes"));
  static final Set<String> NO = Set.of(ImportWords.list("no"));

  private static final Set<String> CURRENCIES =
      Currency.getAvailableCurrencies().stream()
          .map(Currency::getCurrencyCode)
          .collect(Collectors.toUnmodifiableSet());

  private final NumberReader numbers;
  private final PriceTitle priceTitle;
  private final String defaultCurrency;

  /**
   * @param numbers must already have learned the decimal mark of the file
   * @param defaultCurrency the currency of new products whose row has none, or null
   */
  ProductRowParser(NumberReader numbers, PriceTitle priceTitle, String defaultCurrency) {
    this.numbers = numbers;
    this.priceTitle = priceTitle;
    this.defaultCurrency =
        defaultCurrency == null ? priceTitle.currencyCode().orElse(null) : defaultCurrency;
  }

  static String rawSku(Row row) {
    return row.text(ProductColumns.SKU);
  }

  /**
   * Converts a row to a product change.
   *
   * @param existing the product; null when it is new
   * @throws TableException when the row cannot be applied
   */
  ProductLine parse(Row row, Product existing, StockLevel stockLevel) {
    Cell sku = row.cell(ProductColumns.SKU);
    if (row.isMergedFromAbove(ProductColumns.SKU)) {
      throw sku.problem(
          Code.MERGED_CELL,
          "The sku is merged with the row above, but this row has values of its own. Give each product one row, and each row its own sku.");
    }
    requireText(sku, ProductColumns.SKU, PutProduct.MAX_SKU_LENGTH);
    if (!sku.unit().isEmpty()) {
      throw sku.problem(
          Code.SIMILAR_SKU,
          "The cell shows more than its number. Format it as text, and type the sku again.");
    }
    if (PutProduct.isReserved(rawSku(row))) {
      throw sku.problem(Code.RESERVED, "No product can be called import or export. Rename it.");
    }
    String currency = currency(row, existing);
    Cell name = toSingleLine(row.cell(ProductColumns.NAME));

    if (existing == null || !name.isEmpty()) {
      requireText(name, ProductColumns.NAME, MAX_NAME_LENGTH);
    }
    return new ProductLine(
        row.number(),
        new ProductChange(
            rawSku(row),
            name.isEmpty() ? null : withOptions(name.text(), row, existing),
            currency,
            priceMinor(row, existing, Currency.getInstance(currency)),
            parseStockCount(row, existing, stockLevel),
            parseYesNo(row.cell(ProductColumns.WITHDRAWN)),
            parseYesNo(row.cell(ProductColumns.TRACK_STOCK))));
  }

  /** A variant that stands alone in the file has options in its name only if it had before. */
  private static String withOptions(String name, Row row, Product existing) {
    String options = toSingleLine(row.cell(ShopColumns.OPTIONS)).text();
    String lone = toSingleLine(row.cell(ShopColumns.LONE_OPTIONS)).text();
    if (!lone.isEmpty() && existing != null && existing.name() != null) {
      String suffix = " - " + lone;
      int start = (existing.name() + " / ").lastIndexOf(suffix + " / ");
      if (start >= 0 && !name.contains(suffix)) {
        options = existing.name().substring(start + " - ".length());
      } else if (existing.name().startsWith(name + " - ")) {
        options = lone;
      }
    }
    String fullName = name + " - " + options;
    return options.isEmpty() || fullName.length() > MAX_NAME_LENGTH ? name : fullName;
  }

  static Cell priceCell(Row row) {
    return row.cell(
        row.has(ProductColumns.PRICE_MINOR) ? ProductColumns.PRICE_MINOR : ProductColumns.PRICE);
  }

  static Cell stockCell(Row row) {
    return row.cell(
        row.has(ProductColumns.ON_HAND) ? ProductColumns.ON_HAND : ProductColumns.STOCK);
  }

  private Long priceMinor(Row row, Product existing, Currency currency) {
    Cell price = priceCell(row);
    if (price.isEmpty()) {
      if (existing == null) {
        throw price.problem(
            Code.REQUIRED,
            "A new product needs a price. Write one, map price to another column (priceColumn=…), or skip such rows (skipUnpriced=true).");
      }
      return null;
    }
    boolean isInMinorUnits = row.has(ProductColumns.PRICE_MINOR);
    priceTitle.check(price, currency, isInMinorUnits);
    long amountMinor =
        isInMinorUnits ? numbers.quantity(price) : numbers.minorUnits(price, currency);
    if (amountMinor > PutProduct.MAX_PRICE_MINOR
        && (existing == null || existing.priceMinor() != amountMinor)) {
      throw price.problem(Code.TOO_LARGE, "No price can be so large.");
    }
    return amountMinor;
  }

  private ProductChange.Count parseStockCount(Row row, Product existing, StockLevel stockLevel) {
    Cell cell = stockCell(row);
    // Shopify counts the sales of an untracked variant down from 0.
    boolean isUntracked = NO.contains(row.text(ProductColumns.TRACK_STOCK));
    if (cell.isEmpty() || (isUntracked && cell.text().matches("-[0-9]+"))) {
      return null;
    }
    if (row.isMergedFromAbove(ProductColumns.STOCK)
        || row.isMergedFromAbove(ProductColumns.ON_HAND)) {
      throw cell.problem(
          Code.MERGED_CELL,
          "The count is merged with the row above, so it can mean each product or all together. Unmerge the cells, and write a count for each product.");
    }
    if (cell.text().startsWith("+")) {
      throw cell.problem(
          Code.AMBIGUOUS_NUMBER, "This looks like a change. Write how many units there are.");
    }
    long quantity = numbers.quantity(cell);
    if (quantity > MAX_QUANTITY) {
      throw cell.problem(Code.TOO_LARGE, "No stock can be so large.");
    }
    boolean isOnHand = row.has(ProductColumns.ON_HAND);
    if (isOnHand && quantity < stockLevel.reserved()) {
      throw cell.problem(
          Code.NEGATIVE,
          "Unpaid orders have reserved %d units, more than are on hand. Cancel some first, or leave the cell empty."
              .formatted(stockLevel.reserved()));
    }
    long available = isOnHand ? quantity - stockLevel.reserved() : quantity;
    // The bitwise complement marks an on-hand quantity, which includes the reserved units.
    return new ProductChange.Count(
        (int) (available - stockLevel.available()),
        (int) (isOnHand ? ~quantity : quantity),
        existing == null ? 0 : existing.counted());
  }

  private static Cell toSingleLine(Cell cell) {
    return new Cell(
        cell.row(),
        cell.column(),
        WHITESPACE.matcher(cell.text()).replaceAll(" "),
        cell.isNumeric());
  }

  private static void requireText(Cell cell, String field, int maxLength) {
    if (cell.isEmpty()) {
      throw cell.problem(
          Code.REQUIRED,
          "A product needs a %s. Write one, or map %1$s to another column (%1$sColumn=…)."
              .formatted(field));
    }
    if (cell.text().length() > maxLength) {
      throw cell.problem(
          Code.TOO_LARGE, "The text has more than %d characters. Shorten it.".formatted(maxLength));
    }
    if (!StoredText.FORM.matcher(cell.text()).matches()) {
      throw cell.problem(
          Code.LETTERS, "The text has a line break or another control character. Delete it.");
    }
  }

  private String currency(Row row, Product existing) {
    Cell cell = row.cell(ProductColumns.CURRENCY);
    String code = cell.isEmpty() ? null : normalizeCurrencyCode(cell.text());
    if (code != null && !isCurrency(code)) {
      throw cell.problem(Code.OTHER_CURRENCY, "That is no currency. Write a code such as EUR.");
    }
    if (existing == null) {
      String currency = code == null ? defaultCurrency : code;
      if (currency == null) {
        throw cell.problem(
            Code.REQUIRED,
            "A new product needs a currency. Add a column \"currency\", or give one for all (currency=…).");
      }
      return currency;
    }
    if (code != null && !Objects.equals(code, existing.currency())) {
      throw cell.problem(
          Code.OTHER_CURRENCY,
          "The product is sold in %s. Change its currency by itself, not by a file."
              .formatted(existing.currency()));
    }
    return existing.currency();
  }

  /** Converts to upper case, and full-width letters to ASCII. A longer text is no code. */
  private static String normalizeCurrencyCode(String text) {
    return text.length() > "EUR".length()
        ? text
        : Normalizer.normalize(text, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
  }

  static boolean isCurrency(String code) {
    return CURRENCIES.contains(code);
  }

  private static Boolean parseYesNo(Cell cell) {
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
