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
          Column.required(
                  SKU,
                  "sku",
                  "article number",
                  "item number",
                  "product number",
                  "Artikelnummer",
                  "Artikel-Nr.",
                  "Art.-Nr.",
                  "Artikelnr",
                  "référence",
                  "código",
                  "codigo",
                  "kód",
                  "kod",
                  "indeks",
                  "cikkszám",
                  "ürün kodu",
                  "stok kodu",
                  "артикул",
                  "código do produto",
                  "codice articolo",
                  "artikelcode",
                  "商品コード",
                  "referencia",
                  "codice",
                  "商品番号",
                  "品番",
                  "reference",
                  "internal reference",
                  "default_code",
                  "variant sku")
              .withFallbackNames("product id"),
          Column.optional(
                  NAME,
                  "name",
                  "product name",
                  "title",
                  "Bezeichnung",
                  "nazwa",
                  "název",
                  "názov",
                  "megnevezés",
                  "ürün adı",
                  "название",
                  "наименование",
                  "品名",
                  "Artikelbezeichnung",
                  "Produktname",
                  "désignation",
                  "nom",
                  "nombre",
                  "nome",
                  "商品名")
              .withFallbackNames(
                  "product",
                  "description",
                  "descripción",
                  "descrição",
                  "descrizione",
                  "omschrijving",
                  "Produkt")
              .withQualifiers(language -> true),
          Column.optional(
                  PRICE,
                  "price",
                  "Preis",
                  "Einzelpreis",
                  "Verkaufspreis",
                  "VK",
                  "VK-Preis",
                  "preço",
                  "preco",
                  "cena",
                  "ár",
                  "eladási ár",
                  "fiyat",
                  "цена",
                  "prix",
                  "precio",
                  "prezzo",
                  "prijs",
                  "価格",
                  "単価",
                  "regular price",
                  "variant price",
                  "sales price")
              .withFallbackNames("unit price", "list_price")
              .withQualifiers(PriceTitle::isKnownQualifier)
              .withSuffixAllowed()
              .asNumeric(),
          Column.optional(
                  PRICE_MINOR,
                  PRICE_MINOR,
                  "price (cents)",
                  "price in cents",
                  "Preis (Cent)",
                  "Preis in Cent")
              .asNumeric(),
          Column.optional(
                  CURRENCY,
                  "currency",
                  "Währung",
                  "devise",
                  "monnaie",
                  "moeda",
                  "waluta",
                  "měna",
                  "mena",
                  "pénznem",
                  "para birimi",
                  "валюта",
                  "moneda",
                  "valuta",
                  "通貨",
                  "currency code",
                  "curr.",
                  "ccy")
              .withQualifiers(any -> true),
          Column.optional(
                  STOCK,
                  "stock",
                  "in stock",
                  "quantity",
                  "Bestand",
                  "Lagerbestand",
                  "existencias",
                  "estoque",
                  "giacenza",
                  "scorta",
                  "stan",
                  "ilość",
                  "sklad",
                  "skladem",
                  "készlet",
                  "stok",
                  "остаток",
                  "количество",
                  "Menge",
                  "quantité",
                  "cantidad",
                  "quantità",
                  "voorraad",
                  "在庫",
                  "在庫数",
                  "qty",
                  "stock quantity",
                  "inventory quantity",
                  "variant inventory qty")
              .withQualifiers(NumberReader::isQuantityUnit)
              .asNumeric(),
          Column.optional(
                  ON_HAND, "on hand", "quantity on hand", "stock (on hand)", "qty_available")
              .withQualifiers(NumberReader::isQuantityUnit)
              .asNumeric(),
          Column.optional(WITHDRAWN, "withdrawn", "discontinued", "ausgelaufen")
              .withQualifiers(any -> true),
          Column.optional(HANDLE, HANDLE, "URL handle").asShareable(),
          Column.optional(TRACK_STOCK, TRACK_STOCK).withQualifiers(any -> true));

  private ProductColumns() {}

  /** The counterpart in the mutually exclusive pairs price/priceMinor and stock/onHand. */
  static Optional<String> alternative(String key) {
    return Optional.ofNullable(
        Map.of(PRICE, PRICE_MINOR, PRICE_MINOR, PRICE, STOCK, ON_HAND, ON_HAND, STOCK).get(key));
  }
}
