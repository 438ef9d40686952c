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
 * Writes all products as the import reads them. The column {@code stock} is empty, since pieces are
 * sold while somebody works on the file; who has counted some writes their number there.
 */
@ApplicationScoped
public class ProductExport {

  private static final int PAGE = 500;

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
   * Writes the file, whole or not at all.
   *
   * <p>Transaction: none; each page of products has its own, so what is sold meanwhile shows.
   *
   * @param language tells how numbers in a CSV file look
   * @return a temporary file, to be deleted by the caller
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

  private List<ProductView> page(String after) {
    return products.list(new ProductFilter(null, null), after, PAGE);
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

  private static BigDecimal price(long minor, String currency) {
    int digits = Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    return BigDecimal.valueOf(minor, digits);
  }
}
