package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.business.Refusal;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The reasons for rejecting a command about an order, which are the same on all channels. */
public enum OrderProblem implements ProblemType {
  ORDER_NOT_FOUND(
      "order-not-found",
      404,
      "Order not found",
      "No order has this id, or it belongs to another tenant.",
      "Check the id. Clients can see only their own tenant's orders."),
  UNKNOWN_SKU(
      "unknown-sku",
      422,
      "Unknown product",
      "A line has a sku that is not in the catalogue.",
      "Correct the sku and send the order with a new key."),
  ORDER_REFERENCE_USED(
      "order-reference-used",
      409,
      "The order's reference was already used",
      "The shop has another order with this reference, and other content. It is not cancelled or"
          + " expired.",
      "Read the order that 'detail' names. If it is not the one that you want, cancel it or use"
          + " another reference."),
  ORDER_STATE_CONFLICT(
      "order-state-conflict",
      409,
      "The order's status does not allow this",
      "The order is already paid by another payment, cancelled or expired, or a payment of it is under way.",
      "Read the order to see its status."),
  CAPTURE_CONFLICT(
      "capture-conflict",
      409,
      "The order's payment cannot be captured",
      "No money is held for the order, or it is being captured or was captured with another amount.",
      "Read the order's 'authorization'. If the hold has ended, the customer must pay again."),
  CAPTURE_TOO_HIGH(
      "capture-too-high",
      422,
      "The capture is higher than the hold",
      "The amount is above what the customer has authorized.",
      "Capture at most what 'detail' says, with a new key."),
  REFUND_REFERENCE_USED(
      "refund-reference-used",
      409,
      "The refund's reference was already used",
      "The order has another refund with this reference, and other content.",
      "Read the refund that 'detail' names. For another refund use another reference."),
  REFUND_TOO_HIGH(
      "refund-too-high",
      422,
      "The refund is higher than what is left",
      "No payment of the order has so much left: other refunds, also those under way, and money"
          + " that the customer's bank wants back count.",
      "Ask for at most what 'detail' says, with a new key."),
  RETURN_TOO_HIGH(
      "return-too-high",
      422,
      "More pieces were returned than were ordered",
      "The order has fewer pieces of this product, or they came back with an earlier refund.",
      "Correct 'returnLines', and send the request with a new key."),
  REFUND_NOT_FOUND(
      "refund-not-found",
      404,
      "Refund not found",
      "No refund has this id.",
      "Check the id in the list of refunds."),
  REFUND_STATE_CONFLICT(
      "refund-state-conflict",
      409,
      "The refund's status does not allow this",
      "Its provider is still being asked, or it has ended otherwise.",
      "Read the refund to see how far it is.");

  private final Description description;

  OrderProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  public static Refusal notFound(String orderId) {
    return new Refusal(ORDER_NOT_FOUND, "No order has the id '" + orderId + "'.");
  }

  @Override
  public Description description() {
    return description;
  }

  /** Lists these problems for their documentation pages. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<OrderProblem> types() {
      return List.of(OrderProblem.values());
    }
  }
}
