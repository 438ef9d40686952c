package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The problem types of requests about products and stock. */
public enum CatalogueProblem implements ProblemType {
  PRODUCT_NOT_FOUND(
      "product-not-found",
      404,
      "Product not found",
      "No product has this sku.",
      "Check the sku: capitals and small letters differ. PUT makes a new product."),
  INSUFFICIENT_INVENTORY(
      "insufficient-inventory",
      409,
      "Not enough stock",
      "An order or a stock movement asks for more than is available. Nothing was reserved or moved.",
      "Order less, or order again later. Use a new key."),
  PRODUCT_CURRENCY_IN_USE(
      "product-currency-in-use",
      409,
      "The product's currency is in use",
      "Orders for the product wait for their payment, so its currency cannot change.",
      "Try again when these orders are paid, cancelled or expired. Or make a new product."),
  MOVEMENT_REFERENCE_USED(
      "movement-reference-used",
      409,
      "The movement's reference was already used",
      "This product has a stock movement with this reference and another quantity.",
      "Check the reference. A correction is a movement of its own, with a new reference.");

  @SuppressWarnings("ImmutableEnumChecker") // a record of strings
  private final Description description;

  CatalogueProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  static Problem notFound(String sku) {
    return Problem.of(PRODUCT_NOT_FOUND, "No product has the sku '" + sku + "'.");
  }

  /** Registers these problem types for their documentation pages. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<CatalogueProblem> types() {
      return List.of(CatalogueProblem.values());
    }
  }
}
