package org.justonce.order.query;

import java.time.Instant;
import org.justonce.application.TenantScope;
import org.justonce.order.OrderStatus;

/**
 * The criteria of an order search. An order must match every criterion that is not null.
 *
 * @param reference the shop's own number of the order
 * @param providerRef a provider's id of a payment that paid the order, or was meant for it and paid
 *     no order
 * @param createdAfter exclusive
 * @param createdBefore exclusive
 * @param onlyOverdue whether the orders must be unpaid invoices past their due date
 * @param onlyOwed whether the orders must be paid, but lack money again
 */
public record OrderFilter(
    TenantScope tenant,
    OrderStatus status,
    String reference,
    String providerRef,
    Instant createdAfter,
    Instant createdBefore,
    boolean onlyOverdue,
    boolean onlyOwed) {

  /** A filter for one tenant's orders. A null status or reference matches any order. */
  public static OrderFilter ofTenant(
      String tenant, OrderStatus status, String reference, boolean onlyOverdue, boolean onlyOwed) {
    return new OrderFilter(
        TenantScope.of(tenant), status, reference, null, null, null, onlyOverdue, onlyOwed);
  }
}
