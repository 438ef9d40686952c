package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.catalogue.CatalogueProblem;
import org.justonce.catalogue.Inventory;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.ProductTurns;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.Inserted;
import org.justonce.node.Configured;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.reference.OrderReference;
import org.justonce.order.reference.OrderReferenceStore;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemType;
import org.justonce.setting.Setting;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Checks a command, and makes an order of it: of all its lines, or of none.
 *
 * <p>A shop may place one order several times, under other idempotency keys or without any; its
 * reference tells. The reference is locked first, so of equal orders at once one is placed, and the
 * others find it.
 */
@NodeSingleton
record OrderPlacement(
    Inventory inventory,
    ProductTurns turns,
    OrderReferenceStore references,
    OrderStore orders,
    @Configured(Setting.ORDER_RESERVATION) Duration reservation,
    @Configured(Setting.ORDER_LONGEST_RESERVATION) Duration longestReservation,
    @Configured(Setting.ORDER_PAYMENT_TERM) Duration paymentTerm) {

  /** What comes of a command. */
  sealed interface Draft {

    /**
     * A new order.
     *
     * @param products by SKU; the caller reserves their units and writes the order
     * @param hasEarlyPayments whether a payment names the order already
     */
    record Accepted(Order order, Map<String, Product> products, boolean hasEarlyPayments)
        implements Draft {}

    /** The order was placed before. */
    record Known(Order order) implements Draft {}

    /** No order is placed. */
    record Rejected(PlaceResult reason) implements Draft {}
  }

  @Inject
  OrderPlacement {}

  /**
   * Transaction: mandatory. Its locks last until it ends.
   *
   * @param isOptimistic whether the products of a new order may be read without their lock
   */
  Draft prepare(String tenant, PlaceOrder command, boolean isOptimistic) {
    String reference = command.details().reference();
    if (reference == null) {
      return prepareNew(Identifiers.next(), tenant, command, isOptimistic, false);
    }
    // Most references are new, and then the insert tells so and is their lock.
    return prepareAttempt(tenant, command, Optional.empty(), isOptimistic)
        .orElseGet(() -> prepareRepeat(tenant, command, references.lock(tenant, reference)));
  }

  /** The products are locked before the earlier order, as a cancellation of it locks them. */
  private Draft prepareRepeat(String tenant, PlaceOrder command, OrderReference newest) {
    inventory.lockForSale(skusOf(command));
    return placedBefore(command, newest)
        .or(() -> prepareAttempt(tenant, command, Optional.of(newest), false))
        .orElseGet(
            () ->
                refuse(
                    CommonProblem.BUSY, "Another order has just had this reference. Try again."));
  }

  /** Prepares the reference's next order. Returns empty if another order has that place. */
  private Optional<Draft> prepareAttempt(
      String tenant, PlaceOrder command, Optional<OrderReference> newest, boolean isOptimistic) {
    String reference = command.details().reference();
    String id = references.nextOrderId(tenant, command, newest);
    Inserted assignment = references.tryAssign(tenant, reference, newest, id);
    if (!assignment.isNew()) {
      return Optional.empty();
    }
    boolean hasEarlyPayments = assignment.hasFound();
    Draft draft =
        prepareNew(id, tenant, command, isOptimistic && !hasEarlyPayments, hasEarlyPayments);
    if (draft instanceof Draft.Rejected) {
      references.unassign(tenant, reference, id);
    }
    return Optional.of(draft);
  }

  private static List<String> skusOf(PlaceOrder command) {
    return command.productLines().stream().map(PlaceOrder.Line::sku).toList();
  }

  /**
   * What the order with the same reference means; empty when it has made room for another. It is
   * locked, so that no response is stored with metadata that is being erased.
   */
  private Optional<Draft> placedBefore(PlaceOrder command, OrderReference known) {
    return orders
        .lock(known.orderId())
        .filter(Order::isLive)
        .map(order -> placedBefore(command, order));
  }

  /** One whose time is over expires within seconds, and then makes room; nobody should pay it. */
  private Draft placedBefore(PlaceOrder command, Order order) {
    if (orders.isDueForExpiry(order, StoredInstant.now())) {
      return refuse(
          CommonProblem.BUSY, "The order with this reference is about to expire. Try again.");
    }
    return order.matches(command)
        ? new Draft.Known(order)
        : refuse(
            OrderProblem.ORDER_REFERENCE_USED,
            "Order " + order.id() + " has this reference and other content.");
  }

  private Draft prepareNew(
      String id,
      String tenant,
      PlaceOrder command,
      boolean isOptimistic,
      boolean hasEarlyPayments) {
    Map<String, Product> products =
        isOptimistic ? inventory.read(skusOf(command)) : inventory.lockForSale(skusOf(command));
    Optional<Draft> refusal = refusal(command, products);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Order order;
    try {
      order = newOrder(id, tenant, command, products);
    } catch (ArithmeticException e) {
      return invalid(new FieldError("lines", "total-too-large", "have a total that is too large"));
    }
    if (order.totalMinor() < 0) {
      return invalid(new FieldError("adjustments", "total-negative", "make the total less than 0"));
    }
    if (isOptimistic) {
      turns.await(products.values());
    }
    return new Draft.Accepted(order, products, hasEarlyPayments);
  }

  private Optional<Draft> refusal(PlaceOrder command, Map<String, Product> products) {
    List<String> unknown =
        skusOf(command).stream()
            .filter(sku -> !products.containsKey(sku) || products.get(sku).isWithdrawn())
            .toList();
    if (!unknown.isEmpty()) {
      String sku = unknown.get(0);
      return Optional.of(
          refuse(
              OrderProblem.UNKNOWN_SKU,
              products.containsKey(sku)
                  ? "The product '" + sku + "' is not sold any more."
                  : "No product has the sku '" + sku + "'.",
              JSON.createObjectBuilder().add("unknownSkus", JSON.createArrayBuilder(unknown))));
    }
    List<FieldError> errors = mismatches(command, products);
    if (!errors.isEmpty()) {
      return Optional.of(new Draft.Rejected(new PlaceResult.Invalid(errors)));
    }
    return refusalIfSoldOut(command, products);
  }

  private static Optional<Draft> refusalIfSoldOut(
      PlaceOrder command, Map<String, Product> products) {
    List<PlaceOrder.Line> lacking =
        command.productLines().stream()
            .filter(line -> !products.get(line.sku()).has(line.quantity()))
            .toList();
    if (lacking.isEmpty()) {
      return Optional.empty();
    }
    JsonArrayBuilder shortages = JSON.createArrayBuilder();
    for (PlaceOrder.Line line : lacking) {
      shortages.add(
          JSON.createObjectBuilder()
              .add("sku", line.sku())
              .add("requested", line.quantity())
              .add("available", products.get(line.sku()).available()));
    }
    PlaceOrder.Line first = lacking.get(0);
    return Optional.of(
        refuse(
            CatalogueProblem.INSUFFICIENT_INVENTORY,
            "Fewer than " + first.quantity() + " of '" + first.sku() + "' are available.",
            JSON.createObjectBuilder().add("shortages", shortages)));
  }

  private static Draft refuse(ProblemType problem, String detail) {
    return refuse(problem, detail, JSON.createObjectBuilder());
  }

  private static Draft refuse(ProblemType problem, String detail, JsonObjectBuilder extensions) {
    return new Draft.Rejected(
        new PlaceResult.Refused(new Refusal(problem, detail), extensions.build()));
  }

  private static Draft invalid(FieldError error) {
    return new Draft.Rejected(new PlaceResult.Invalid(List.of(error)));
  }

  private List<FieldError> mismatches(PlaceOrder command, Map<String, Product> products) {
    List<FieldError> errors = new ArrayList<>();
    for (int i = 0; i < command.lines().size(); i++) {
      Product product = product(command.lines().get(i), products);
      if (product != null && !product.currency().equals(command.currency())) {
        errors.add(
            new FieldError(
                "lines[" + i + "].sku",
                "currency-mismatch",
                "is sold in " + product.currency() + ", not in " + command.currency()));
      }
    }
    Instant dueAt = command.details().dueAt();
    if (dueAt != null && holdsStock(products)) {
      errors.add(new FieldError("dueAt", "form", "is only for an order that reserves no stock"));
    } else {
      Instant latest = latestExpiry(dueAt != null, holdsStock(products), StoredInstant.now());
      errors.addAll(Deadlines.validate(dueAt, command.details().expiresAt(), latest));
    }
    return errors;
  }

  private Order newOrder(
      String id, String tenant, PlaceOrder command, Map<String, Product> products) {
    List<OrderLine> lines = new ArrayList<>();
    for (PlaceOrder.Line line : command.lines()) {
      lines.add(new OrderLine(lines.size() + 1, line, product(line, products)));
    }
    Instant now = StoredInstant.now();
    Instant usual =
        command.details().dueAt() == null
            ? now.plus(holdsStock(products) ? reservation : paymentTerm)
            : Deadlines.NEVER;
    return new Order(
        id,
        tenant,
        command.currency(),
        lines,
        command.details(),
        now,
        Objects.requireNonNullElse(command.details().expiresAt(), usual));
  }

  /** The longest reservation counts from the placement, and the payment term from now. */
  Instant latestExpiry(boolean isInvoice, boolean holdsStock, Instant placedAt) {
    if (isInvoice) {
      return Deadlines.NEVER;
    }
    return holdsStock ? placedAt.plus(longestReservation) : StoredInstant.now().plus(paymentTerm);
  }

  /** Null for a line without one. */
  private static Product product(PlaceOrder.Line line, Map<String, Product> products) {
    return line.sku() == null ? null : products.get(line.sku());
  }

  private static boolean holdsStock(Map<String, Product> products) {
    return products.values().stream().anyMatch(Product::tracksStock);
  }
}
