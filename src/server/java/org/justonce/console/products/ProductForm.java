package org.justonce.console.products;

import java.util.Map;
import org.justonce.catalogue.ProductView;
import org.justonce.catalogue.PutProduct;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.FormFields;
import org.justonce.platform.ProblemException;

/** The input fields for creating or editing a product, except its SKU. */
public final class ProductForm {

  /** Maps the command's field names to the form's labels, for error messages. */
  static final Map<String, String> LABELS =
      Map.of("sku", "SKU", "name", "Name", "currency", "Currency", "priceMinor", "Price");

  private String name;
  private String currency;
  private String price;
  private boolean isStockUntracked;

  void fill(ProductView product) {
    name = product.name();
    currency = product.currency();
    isStockUntracked = !product.trackStock();
    price = Amounts.formatNumber(product.priceMinor(), currency);
  }

  /** Builds the command that saves the form. Invalid input throws {@link ProblemException} 422. */
  PutProduct command(String sku) {
    return new FormFields()
        .with("name", name)
        .with("currency", currency)
        .with("trackStock", !isStockUntracked)
        .withAmount("priceMinor", price, currency)
        .read(document -> PutProduct.read(sku, document));
  }

  public String getName() {
    return name;
  }

  public void setName(String name) {
    this.name = name;
  }

  public String getCurrency() {
    return currency;
  }

  public void setCurrency(String currency) {
    this.currency = currency;
  }

  public String getPrice() {
    return price;
  }

  public void setPrice(String price) {
    this.price = price;
  }

  public boolean isUntracked() {
    return isStockUntracked;
  }

  public void setUntracked(boolean isStockUntracked) {
    this.isStockUntracked = isStockUntracked;
  }
}
