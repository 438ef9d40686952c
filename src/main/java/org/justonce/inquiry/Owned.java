package org.justonce.inquiry;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tables whose rows belong to a tenant, by their order. Money that names no order belongs to
 * the tenant that its provider serves alone, else to none.
 */
public enum Owned {
  CUSTOMER_ORDER("tenant = ?"),
  APPROVAL("tenant = ?"),
  PAYMENT(byOrder("COALESCE(payment.order_id, payment.claimed_order_id)")),
  PAYMENT_ATTEMPT(byOrder("payment_attempt.order_id")),
  REFUND(byOrderOrPayment("refund")),
  MONEY_BACK(byOrderOrPayment("money_back"));

  private final String condition;

  Owned(String condition) {
    this.condition = condition;
  }

  private static String byOrder(String id) {
    return "EXISTS (SELECT 1 FROM customer_order own WHERE own.id = " + id + " AND own.tenant = ?)";
  }

  private static String byOrderOrPayment(String table) {
    return byOrder(
        """
        COALESCE(%1$s.order_id, (SELECT COALESCE(its.order_id, its.claimed_order_id) FROM payment its
          WHERE its.provider = %1$s.provider AND its.provider_ref = %1$s.provider_ref))"""
            .formatted(table));
  }

  /**
   * SQL with one question mark each, for the tenant; a row is the tenant's if it meets one. Ask
   * them one by one: joined by OR, they keep PostgreSQL from beginning at the tenant's orders.
   */
  List<String> conditions() {
    return switch (this) {
      case PAYMENT -> List.of(condition, "tenant = ? AND order_id IS NULL");
      // with DISTINCT, PostgreSQL begins at these few payments
      case REFUND, MONEY_BACK ->
          List.of(
              condition,
              """
          id IN (SELECT DISTINCT b.id FROM payment its, %s b WHERE its.tenant = ? AND its.order_id IS NULL
                AND b.provider = its.provider AND b.provider_ref = its.provider_ref)"""
                  .formatted(table()));
      default -> List.of(condition);
    };
  }

  String table() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Optional<Owned> ofTable(String table) {
    return Stream.of(values()).filter(one -> one.table().equals(table)).findFirst();
  }
}
