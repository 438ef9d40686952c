package org.justonce.order.query;

import java.time.Instant;
import java.util.Map;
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
 * @param customer the whole values that searchable metadata keys must have; empty for any customer
 */
public record OrderFilter(
    TenantScope tenant,
    OrderStatus status,
    String reference,
    String providerRef,
    Instant createdAfter,
    Instant createdBefore,
    boolean onlyOverdue,
    boolean onlyOwed,
    Map<String, String> customer) {}
