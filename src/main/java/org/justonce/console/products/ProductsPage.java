package org.justonce.console.products;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.application.paging.QueryParameter;
import org.justonce.application.paging.TextCursor;
import org.justonce.catalogue.AuditedCatalogue;
import org.justonce.catalogue.ProductFilter;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.ProductView;
import org.justonce.catalogue.PutProduct;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ListedPage;
import org.justonce.platform.ProblemException;

/** The console's list of products, with the form that creates one. */
@Named("products")
@RequestScoped
public class ProductsPage {

  @Inject private ProductQueries queries;
  @Inject private AuditedCatalogue catalogue;

  private String search;
  private String withdrawn;
  private String after;
  private ListedPage<ProductView> found = ListedPage.empty();

  private String sku;
  private final ProductForm form = new ProductForm();

  public void load() {
    found =
        ListedPage.read(
            limit ->
                queries.list(
                    new ProductFilter(
                        QueryParameter.text("search", search),
                        QueryParameter.truth("withdrawn", withdrawn)),
                    QueryParameter.cursor(after, TextCursor::decode),
                    limit),
            last -> TextCursor.encode(last.sku()));
  }

  public boolean isCatalogueEmpty() {
    return queries.isEmpty();
  }

  /** Creates a product and redirects to its page. On an error, shows the form again. */
  public String create() {
    try {
      PutProduct command = form.command(sku);
      if (!catalogue.make(command)) {
        ConsolePage.refusedHere("A product with this SKU already exists. Nothing was changed.");
        return null;
      }
      ConsolePage.done("The product is created. Now add stock: it has none yet.");
      return ConsolePage.leadTo(ProductPage.place(sku));
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e, ProductForm.LABELS);
      return null;
    }
  }

  public List<ProductView> getItems() {
    return found.items();
  }

  /** The cursor of the next page; null on the last. */
  public String getNext() {
    return found.next();
  }

  public String getSearch() {
    return search;
  }

  public void setSearch(String search) {
    this.search = search;
  }

  public String getWithdrawn() {
    return withdrawn;
  }

  public void setWithdrawn(String withdrawn) {
    this.withdrawn = withdrawn;
  }

  public String getAfter() {
    return after;
  }

  public void setAfter(String after) {
    this.after = after;
  }

  public ProductForm getForm() {
    return form;
  }

  public String getSku() {
    return sku;
  }

  public void setSku(String sku) {
    this.sku = sku;
  }
}
