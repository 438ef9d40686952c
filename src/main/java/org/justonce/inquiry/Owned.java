package org.justonce.inquiry;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.order.report.Movements;

/**
 * The tables whose rows belong to a tenant, by their order. Money that names no order belongs to
 * the tenant that its provider serves alone, else to none.
 */
public enum Owned {
  CUSTOMER_ORDER("tenant = ?"),
  APPROVAL("tenant = ?"),
  PAYMENT(Movements.tenantOfPayment("payment") + " = ?"),
  PAYMENT_ATTEMPT(byOrder("payment_attempt.order_id")),
  REFUND(Movements.tenantOf("refund") + " = ?"),
  MONEY_BACK(Movements.tenantOf("money_back") + " = ?");

  private final String condition;

  Owned(String condition) {
    this.condition = condition;
  }

  static String byOrder(String id) {
    return "EXISTS (SELECT 1 FROM customer_order own WHERE own.id = " + id + " AND own.tenant = ?)";
  }

  /** SQL with one question mark, for the tenant. */
  String condition() {
    return condition;
  }

  String table() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Optional<Owned> ofTable(String table) {
    return Stream.of(values()).filter(one -> one.table().equals(table)).findFirst();
  }
}
