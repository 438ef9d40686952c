package org.justonce.order.value;

import java.time.Instant;
import org.justonce.application.TenantScope;

/**
 * Which orders are looked for: those that meet all that is not null.
 *
 * @param tenant whose orders
 * @param reference the shop's own number of the order
 * @param providerRef the reference of a payment that has settled the order, or, as long as it has
 *     settled none, claims it; whichever the provider
 * @param createdAfter exclusive
 * @param createdBefore exclusive
 * @param onlyOverdue whether they must be unpaid invoices past their due date
 */
public record OrderFilter(
    TenantScope tenant,
    OrderStatus status,
    String reference,
    String providerRef,
    Instant createdAfter,
    Instant createdBefore,
    boolean onlyOverdue) {

  /**
   * The orders of one tenant.
   *
   * @param status null for any
   * @param reference null for any
   */
  public static OrderFilter ofTenant(
      String tenant, OrderStatus status, String reference, boolean onlyOverdue) {
    return new OrderFilter(
        TenantScope.of(tenant), status, reference, null, null, null, onlyOverdue);
  }
}
