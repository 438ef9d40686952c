package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import org.justonce.catalogue.ProductFilter;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.ProductView;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TableWriter;

/**
 * Exports all products in the format that the import reads. The {@code stock} column is left empty
 * for new counts, because importing an old figure would undo the sales since the export.
 */
@ApplicationScoped
public class ProductExport {

  private static final int PAGE_SIZE = 500;

  private static final List<String> TITLES =
      List.of(
          ProductColumns.SKU,
          ProductColumns.NAME,
          ProductColumns.PRICE,
          ProductColumns.CURRENCY,
          ProductColumns.STOCK,
          ProductColumns.WITHDRAWN,
          "available",
          "reserved",
          "sold",
          ProductColumns.TRACK_STOCK);

  @Inject private ProductQueries products;

  /**
   * Writes the export to a temporary file, which the caller deletes.
   *
   * <p>Transaction: none; each page is read in its own transaction, so the file is not a snapshot.
   *
   * @param language determines the decimal mark and separator of a CSV file
   */
  public Path write(TableFormat format, Locale language) throws IOException {
    return format.write("Products", language, this::writeTo);
  }

  private void writeTo(TableWriter file) throws IOException {
    file.write(TITLES);
    List<ProductView> page = page(null);
    while (!page.isEmpty()) {
      for (ProductView product : page) {
        file.write(row(product));
      }
      page = page(page.get(page.size() - 1).sku());
    }
  }

  private List<ProductView> page(String afterSku) {
    return products.list(new ProductFilter(null, null), afterSku, PAGE_SIZE);
  }

  private static List<Object> row(ProductView product) {
    String currency = product.currency();
    return Arrays.asList(
        product.sku(),
        product.name(),
        price(product.priceMinor(), currency),
        currency,
        null,
        product.withdrawn() ? "yes" : "no",
        product.stock().available(),
        product.stock().reserved(),
        product.stock().sold(),
        product.trackStock() ? "yes" : "no");
  }

  private static BigDecimal price(long amountMinor, String currency) {
    int digits = Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    return BigDecimal.valueOf(amountMinor, digits);
  }
}
