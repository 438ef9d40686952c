package org.justonce.productfiles;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.NumberReader;

/**
 * The columns of a product file. Stock counts the available units; on hand includes the reserved
 * units. A handle is the key by which a shop's export groups the variants of a product.
 */
final class ProductColumns {

  static final String SKU = "sku";
  static final String NAME = "name";
  static final String PRICE = "price";
  static final String CURRENCY = "currency";
  static final String STOCK = "stock";
  static final String WITHDRAWN = "withdrawn";
  static final String PRICE_MINOR = "priceMinor";
  static final String HANDLE = "handle";
  static final String ON_HAND = "onHand";
  static final String TRACK_STOCK = "trackStock";

  /** All columns, with the titles that people, shop systems and accounting programs give them. */
  static final List<Column> ALL =
      List.of(
          Column.required(SKU, ImportWords.list(SKU)).withFallbackNames("product id"),
          Column.optional(NAME, ImportWords.list(NAME))
              .withFallbackNames(ImportWords.list("name.fallback"))
              .withQualifiers(language -> true),
          Column.optional(PRICE, ImportWords.list(PRICE))
              .withFallbackNames("unit price", "list_price")
              .withQualifiers(PriceTitle::isKnownQualifier)
              .withSuffixAllowed()
              .asNumeric(),
          Column.optional(PRICE_MINOR, ImportWords.list(PRICE_MINOR)).asNumeric(),
          Column.optional(CURRENCY, ImportWords.list(CURRENCY)).withQualifiers(any -> true),
          Column.optional(STOCK, ImportWords.list(STOCK))
              .withQualifiers(NumberReader::isQuantityUnit)
              .asNumeric(),
          Column.optional(ON_HAND, ImportWords.list(ON_HAND))
              .withQualifiers(NumberReader::isQuantityUnit)
              .asNumeric(),
          Column.optional(WITHDRAWN, ImportWords.list(WITHDRAWN)).withQualifiers(any -> true),
          Column.optional(HANDLE, HANDLE, "URL handle").asShareable(),
          Column.optional(TRACK_STOCK, TRACK_STOCK).withQualifiers(any -> true));

  private ProductColumns() {}

  static Column get(String key) {
    return ALL.stream().filter(column -> column.key().equals(key)).findFirst().orElseThrow();
  }

  /** The counterpart in the mutually exclusive pairs price/priceMinor and stock/onHand. */
  static Optional<String> alternative(String key) {
    return Optional.ofNullable(
        Map.of(PRICE, PRICE_MINOR, PRICE_MINOR, PRICE, STOCK, ON_HAND, ON_HAND, STOCK).get(key));
  }
}
