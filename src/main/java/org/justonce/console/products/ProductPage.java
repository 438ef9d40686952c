package org.justonce.console.products;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
import org.justonce.console.page.FormMembers;
import org.justonce.order.RefundService;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/** One product in the console: its price and stock, changed, filled, withdrawn. */
@Named("product")
@RequestScoped
public class ProductPage {

  private static final int LAST_MOVEMENTS = 20;

  private static final Map<String, String> MOVEMENT_LABELS =
      Map.of("quantity", "Quantity", "reference", "Reference", "reason", "Reason");

  @Inject private ProductQueries queries;
  @Inject private AuditedCatalogue catalogue;

  private String sku;
  private Optional<ProductView> product = Optional.empty();
  private final ProductForm form = new ProductForm();

  private String quantity;
  private String reference;
  private String reason;

  /** Where the page of a product is, from another page of the console. */
  static String place(String sku) {
    return "product.xhtml?sku=" + URLEncoder.encode(sku, StandardCharsets.UTF_8);
  }

  /** Reads the product that the parameter names. */
  public void load() {
    product = Optional.ofNullable(sku).flatMap(queries::find);
    if (!ConsolePage.isPostback()) {
      fill();
    }
  }

  /** The form that changes the product shows it as it is, unless that form was sent. */
  private void fill() {
    product.ifPresent(form::fill);
  }

  /** Where its forms are sent to, so that a refused one stays at its product. */
  public String getAddress() {
    return place(sku);
  }

  /** Null when there is none. */
  public ProductView getFound() {
    return product.orElse(null);
  }

  public boolean isTracked() {
    return product.filter(ProductView::trackStock).isPresent();
  }

  public boolean isWithdrawable() {
    return product.filter(found -> !found.withdrawn()).isPresent();
  }

  /** The id of the order from which a movement has returned units; null for any other movement. */
  public String orderOf(StockMovement movement) {
    String reason = Objects.toString(movement.reason(), "");
    return movement.actor().equals("refund") && reason.startsWith(RefundService.RETURN_REASON)
        ? reason.substring(RefundService.RETURN_REASON.length())
        : null;
  }

  /** What came and went last. */
  public List<StockMovement> getMovements() {
    return queries.movements(sku, null, LAST_MOVEMENTS).orElse(List.of());
  }

  /** Gives the product another name or price. */
  public String change() {
    try {
      return ended(catalogue.put(form.command(sku)), "The product is saved, and on sale.");
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e, ProductForm.LABELS);
      return null;
    }
  }

  /** Sells no more of it. */
  public String withdraw() {
    fill();
    return ended(catalogue.withdraw(sku), "The product is withdrawn. It cannot be ordered.");
  }

  private String ended(ProductResult result, String done) {
    if (result instanceof ProductResult.Refused refused) {
      return refused(refused.problem());
    }
    ConsolePage.done(done);
    return ConsolePage.leadTo(place(sku));
  }

  /** Counts pieces that came or went. */
  public String move() {
    try {
      MoveStock command =
          MoveStock.read(
              sku,
              new FormMembers()
                  .withNumber("quantity", quantity)
                  .with("reference", reference)
                  .with("reason", reason)
                  .document());
      MovementResult result = catalogue.move(command, ConsolePage.operator());
      if (result instanceof MovementResult.Refused refused) {
        fill();
        return refused(refused.problem());
      }
      ConsolePage.done(
          result instanceof MovementResult.MovedBefore
              ? "This movement was already recorded. Nothing was changed."
              : "The stock is changed.");
      return ConsolePage.leadTo(place(sku));
    } catch (ProblemException e) {
      fill();
      ConsolePage.refusedHere(e, MOVEMENT_LABELS);
      return null;
    }
  }

  private static String refused(Problem problem) {
    ConsolePage.refusedHere(
        "%s. %s Nothing was changed."
            .formatted(problem.type().description().title(), problem.detail()));
    return null;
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
    return reference;
  }

  public void setReference(String reference) {
    this.reference = reference;
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
