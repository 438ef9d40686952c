package org.justonce.order;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.command.Adjustment;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.payment.receipt.OrderBalance;
import org.justonce.payment.receipt.Payment;
import org.justonce.sql.StoredInstant;
import org.justonce.text.NullableText;

/**
 * An order as the API and the console show it.
 *
 * @param version changes with every change of the order
 * @param payment the payment that the response is about, else the latest; null unless the order is
 *     paid
 * @param reference the shop's own order number; null for none
 * @param payments the applied payments, oldest first
 * @param authorization null unless the order is captured manually and was authorized
 * @param dueAt null unless the order is an invoice
 */
public record OrderView(
    String id,
    String tenant,
    String version,
    OrderStatus status,
    String currency,
    long totalMinor,
    List<Line> lines,
    AppliedPayment payment,
    Instant createdAt,
    Instant expiresAt,
    String reference,
    Map<String, String> metadata,
    List<Adjustment> adjustments,
    boolean partialPayments,
    long paidMinor,
    long dueMinor,
    long refundedMinor,
    long disputedMinor,
    long owedMinor,
    long writtenOffMinor,
    OrderBalance balance,
    List<AppliedPayment> payments,
    boolean paymentProcessing,
    boolean manualCapture,
    AuthorizationView authorization,
    Instant dueAt,
    boolean overdue) {

  /**
   * An order line.
   *
   * @param sku null for a line without a product
   * @param name a product without a name is shown by its SKU
   * @param returnedQuantity the units that have come back with refunds
   */
  public record Line(
      String sku, String name, int quantity, long unitPriceMinor, int returnedQuantity) {

    public Line {
      name = name == null ? sku : name;
    }

    Line plusReturnsOf(Line other) {
      return new Line(
          sku, name, quantity, unitPriceMinor, returnedQuantity + other.returnedQuantity);
    }

    public int unreturnedQuantity() {
      return quantity - returnedQuantity;
    }

    private JsonObjectBuilder json() {
      JsonObjectBuilder json = JSON.createObjectBuilder();
      return (sku == null ? json : json.add("sku", sku))
          .add("name", name)
          .add("quantity", quantity)
          .add("unitPriceMinor", unitPriceMinor)
          .add("returnedQuantity", returnedQuantity);
    }
  }

  /** The fields of a payment that the order's tenant may see. */
  public record AppliedPayment(
      String id,
      String provider,
      String providerRef,
      long amountMinor,
      String currency,
      Instant paidAt) {

    private static AppliedPayment of(Payment payment) {
      return new AppliedPayment(
          payment.id(),
          payment.provider(),
          payment.providerRef(),
          payment.amountMinor(),
          payment.currency(),
          payment.appliedAt());
    }

    private JsonObject json() {
      return JSON.createObjectBuilder()
          .add("id", id)
          .add("provider", provider)
          .add("providerRef", providerRef)
          .add("amountMinor", amountMinor)
          .add("currency", currency)
          .add("paidAt", paidAt.toString())
          .build();
    }
  }

  public static OrderView of(Order order, List<Line> lines, List<Payment> payments) {
    return of(
        order, lines, payments, payments.isEmpty() ? null : payments.get(payments.size() - 1));
  }

  static OrderView of(Order order, List<Line> lines, List<Payment> payments, Payment payment) {
    // A return without money leaves the order's row, and so its version, as it was.
    int returned = lines.stream().mapToInt(Line::returnedQuantity).sum();
    Map<String, String> metadata = new LinkedHashMap<>();
    order.metadata().forEach((key, value) -> metadata.put(key, ((JsonString) value).getString()));
    return new OrderView(
        order.id(),
        order.tenant(),
        order.version() + (returned == 0 ? "" : "." + returned),
        order.status(),
        order.currency(),
        order.totalMinor(),
        lines,
        paymentOf(order, payment),
        order.createdAt(),
        order.expiresAt(),
        order.reference(),
        metadata,
        order.adjustments(),
        order.balance().allowsPartialPayments(),
        order.paidMinor(),
        order.dueMinor(),
        order.amounts().refundedMinor(),
        order.amounts().disputedMinor(),
        order.owedMinor(),
        order.amounts().writtenOffMinor(),
        order.amounts(),
        payments.stream().map(AppliedPayment::of).toList(),
        order.isPaymentProcessing(),
        order.isManualCapture(),
        order.isManualCapture() ? order.authorization() : null,
        order.deadlines().dueAt().orElse(null),
        order.isOverdue(StoredInstant.now()));
  }

  /** Returns null for an unpaid order, also if a payment committed after the order was read. */
  static AppliedPayment paymentOf(Order order, Payment payment) {
    return payment == null || order.status() != OrderStatus.PAID
        ? null
        : AppliedPayment.of(payment);
  }

  public ListCursor cursor() {
    return new ListCursor(createdAt, id);
  }

  public JsonObject json() {
    JsonArrayBuilder linesJson = JSON.createArrayBuilder();
    lines.forEach(line -> linesJson.add(line.json()));
    JsonArrayBuilder paymentsJson = JSON.createArrayBuilder();
    payments.forEach(each -> paymentsJson.add(each.json()));
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("id", id)
            .add("status", status.name())
            .add("currency", currency)
            .add("totalMinor", totalMinor)
            .add("lines", linesJson)
            .add("payment", payment == null ? JsonValue.NULL : payment.json())
            .add("createdAt", createdAt.toString())
            .add("expiresAt", expiresAt.toString())
            .add("reference", NullableText.of(reference))
            .add("metadata", JSON.createObjectBuilder(metadata))
            .add("adjustments", Adjustment.json(adjustments))
            .add("partialPayments", partialPayments)
            .add("paidMinor", paidMinor)
            .add("dueMinor", dueMinor)
            .add("refundedMinor", refundedMinor)
            .add("disputedMinor", disputedMinor)
            .add("owedMinor", owedMinor)
            .add("writtenOffMinor", writtenOffMinor)
            .add("payments", paymentsJson)
            .add("paymentProcessing", paymentProcessing);
    if (manualCapture) {
      json.add("capture", "manual")
          .add("authorization", authorization == null ? JsonValue.NULL : authorization.json());
    }
    if (dueAt != null) {
      json.add("dueAt", dueAt.toString()).add("overdue", overdue);
    }
    return json.build();
  }
}
