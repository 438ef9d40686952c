package org.justonce.order;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import org.justonce.application.json.NullableText;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.value.Adjustment;
import org.justonce.order.value.OrderStatus;
import org.justonce.platform.StoredInstant;

/**
 * An order as the API shows it.
 *
 * @param id the order's id
 * @param tenant whose order it is
 * @param json the representation
 * @param version changes with every change of the order
 * @param cursor the order's place in the list
 */
public record OrderView(
    String id, String tenant, JsonObject json, String version, ListCursor cursor) {

  /** The order with its payments, the first ones first. */
  public static OrderView of(Order order, List<Payment> payments) {
    return of(order, order.lines(), payments);
  }

  /** As the response to one of its payments shows it. */
  static OrderView paidBy(Payment payment, Order order, List<Payment> payments) {
    return of(order, order.lines(), payments, payment);
  }

  /** Of an order whose lines and payments were read apart from it. */
  static OrderView of(Order order, List<OrderLine> lines, List<Payment> payments) {
    return of(
        order, lines, payments, payments.isEmpty() ? null : payments.get(payments.size() - 1));
  }

  private static OrderView of(
      Order order, List<OrderLine> itsLines, List<Payment> itsPayments, Payment shown) {
    var payments = JSON.createArrayBuilder();
    itsPayments.forEach(payment -> payments.add(paymentJson(payment)));
    var lines = JSON.createArrayBuilder();
    itsLines.forEach(line -> lines.add(line.json()));
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("id", order.id())
            .add("status", order.status().name())
            .add("currency", order.currency())
            .add("totalMinor", order.totalMinor())
            .add("lines", lines)
            .add("payment", paymentOf(order, shown))
            .add("createdAt", order.createdAt().toString())
            .add("expiresAt", order.expiresAt().toString())
            .add("reference", NullableText.of(order.reference()))
            .add("metadata", order.metadata())
            .add("adjustments", Adjustment.json(order.adjustments()))
            .add("partialPayments", order.balance().takesParts())
            .add("paidMinor", order.paidMinor())
            .add("dueMinor", order.dueMinor())
            .add("refundedMinor", order.balance().refundedMinor())
            .add("disputedMinor", order.balance().disputedMinor())
            .add("payments", payments)
            .add("paymentProcessing", order.isPaymentProcessing());
    if (order.isManualCapture()) {
      json.add("capture", "manual").add("authorization", order.authorization());
    }
    order
        .deadlines()
        .dueAt()
        .ifPresent(
            due ->
                json.add("dueAt", due.toString())
                    .add("overdue", order.isOverdue(StoredInstant.now())));
    return new OrderView(
        order.id(),
        order.tenant(),
        json.build(),
        String.valueOf(order.version()),
        new ListCursor(order.createdAt(), order.id()));
  }

  /** One that was found after an order that was not paid yet is of a later moment. */
  static JsonValue paymentOf(Order order, Payment payment) {
    return payment == null || order.status() != OrderStatus.PAID
        ? JsonValue.NULL
        : paymentJson(payment);
  }

  /** A payment as the API shows it. */
  static JsonObject paymentJson(Payment payment) {
    return JSON.createObjectBuilder()
        .add("id", payment.id())
        .add("provider", payment.provider())
        .add("providerRef", payment.providerRef())
        .add("amountMinor", payment.amountMinor())
        .add("currency", payment.currency())
        .add("paidAt", payment.appliedAt().toString())
        .build();
  }
}
