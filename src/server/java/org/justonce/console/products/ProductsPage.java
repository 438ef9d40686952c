package org.justonce.console.products;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.catalogue.AuditedCatalogue;
import org.justonce.catalogue.ProductFilter;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.ProductView;
import org.justonce.catalogue.PutProduct;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.node.paging.TextCursor;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.ProblemException;

/** The console's list of products, with the form that creates one. */
@Named("products")
@RequestScoped
public class ProductsPage extends PagedList<ProductView> {

  @Inject private ProductQueries queries;
  @Inject private AuditedCatalogue catalogue;

  private String sku;
  private final ProductForm form = new ProductForm();

  public void load() {
    loadPage(
        limit ->
            queries.list(
                new ProductFilter(
                    PageParameters.text("search"),
                    QueryParameter.truth("withdrawn", FormFields.submitted("withdrawn"))),
                PageParameters.cursor(TextCursor::decode),
                limit),
        last -> TextCursor.encode(last.sku()));
  }

  /** Creates a product and redirects to its page. On an error, shows the form again. */
  public String create() {
    try {
      PutProduct command = form.command(sku);
      if (!catalogue.createIfAbsent(command)) {
        return ConsolePage.showErrorHere(
            "A product with this SKU already exists. Nothing was changed.");
      }
      ConsolePage.showSuccess("The product is created. Now add stock: it has none yet.");
      return ConsolePage.redirectTo(ProductPage.urlOf(sku));
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e, ProductForm.LABELS);
    }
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
