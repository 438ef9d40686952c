package org.justonce.console.products;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.justonce.catalogue.AuditedCatalogue;
import org.justonce.catalogue.MoveStock;
import org.justonce.catalogue.MovementResult;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.ProductResult;
import org.justonce.catalogue.ProductView;
import org.justonce.catalogue.StockMovement;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.ReasonForm;
import org.justonce.platform.ProblemException;
import org.justonce.refund.request.RefundService;

/** The console page that edits a product, adjusts its stock, or withdraws it from sale. */
@Named("product")
@RequestScoped
public class ProductPage extends ReasonForm {

  private static final int MAX_MOVEMENTS_SHOWN = 20;

  private static final Map<String, String> MOVEMENT_LABELS =
      Map.of("quantity", "Quantity", "reference", "Reference", "reason", "Reason");

  @Inject private ProductQueries queries;
  @Inject private AuditedCatalogue catalogue;

  private String sku;
  private Optional<ProductView> product = Optional.empty();
  private final ProductForm form = new ProductForm();

  private String quantity;
  private String movementReference;

  static String urlOf(String sku) {
    return PageUrls.of("product", "sku", sku);
  }

  public void load() {
    product = Optional.ofNullable(sku).flatMap(queries::find);
    if (!ConsolePage.isPostback()) {
      fillEditForm();
    }
  }

  /** Fills the edit form with the stored values, replacing any input of the operator. */
  private void fillEditForm() {
    product.ifPresent(form::fill);
  }

  /** Returns the forms' target URL, which keeps the SKU when a submission is rejected. */
  public String getUrl() {
    return urlOf(sku);
  }

  /** Returns the product, or null if it does not exist. */
  public ProductView getProduct() {
    return product.orElse(null);
  }

  public boolean isStockTracked() {
    return product.filter(ProductView::trackStock).isPresent();
  }

  public boolean isWithdrawable() {
    return product.filter(found -> !found.withdrawn()).isPresent();
  }

  /** Returns the id of the order whose refund caused a stock movement, or null. */
  public String orderOf(StockMovement movement) {
    String reason = Objects.toString(movement.reason(), "");
    return movement.actor().equals("refund") && reason.startsWith(RefundService.RETURN_REASON)
        ? reason.substring(RefundService.RETURN_REASON.length())
        : null;
  }

  public List<StockMovement> getLatestStockMovements() {
    return queries.movements(sku, null, MAX_MOVEMENTS_SHOWN).orElse(List.of());
  }

  public String save() {
    try {
      return showResult(catalogue.put(form.command(sku)), "The product is saved, and on sale.");
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e, ProductForm.LABELS);
    }
  }

  public String withdraw() {
    fillEditForm();
    return showResult(catalogue.withdraw(sku), "The product is withdrawn. It cannot be ordered.");
  }

  private String showResult(ProductResult result, String successMessage) {
    return switch (result) {
      case ProductResult.Created _, ProductResult.Changed _ -> redirectWith(successMessage);
      case ProductResult.Rejected rejection -> ConsolePage.showErrorHere(rejection.problem());
    };
  }

  private String redirectWith(String successMessage) {
    ConsolePage.showSuccess(successMessage);
    return ConsolePage.redirectTo(urlOf(sku));
  }

  /** Records a stock movement, which adds or removes units. */
  public String moveStock() {
    try {
      MoveStock command =
          MoveStock.read(
              sku,
              new FormFields()
                  .withNumber("quantity", quantity)
                  .with("reference", movementReference)
                  .with("reason", getReason())
                  .document());
      return switch (catalogue.moveStock(command, ConsolePage.operatorName())) {
        case MovementResult.Moved _ -> redirectWith("The stock is changed.");
        case MovementResult.AlreadyMoved _ ->
            redirectWith("This movement was already recorded. Nothing was changed.");
        case MovementResult.Rejected rejection -> {
          fillEditForm();
          yield ConsolePage.showErrorHere(rejection.problem());
        }
      };
    } catch (ProblemException e) {
      fillEditForm();
      return ConsolePage.showErrorHere(e, MOVEMENT_LABELS);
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

  public String getQuantity() {
    return quantity;
  }

  public void setQuantity(String quantity) {
    this.quantity = quantity;
  }

  public String getReference() {
    return movementReference;
  }

  public void setReference(String movementReference) {
    this.movementReference = movementReference;
  }
}
