package org.justonce.order.query;

import java.time.Instant;
import java.util.Map;
import org.justonce.business.TenantScope;
import org.justonce.order.OrderStatus;

/**
 * The criteria of an order search. An order must match every criterion that is not null.
 *
 * @param reference the shop's own number of the order
 * @param providerRef a provider's id of a payment that paid the order, or was meant for it and paid
 *     no order
 * @param createdAfter exclusive
 * @param createdBefore exclusive
 * @param isOverdue whether the orders are unpaid invoices past their due date
 * @param isOwed whether the orders are paid, but lack money again
 * @param customer the whole values that searchable metadata keys must have; empty for any customer
 */
public record OrderFilter(
    TenantScope tenant,
    OrderStatus status,
    String reference,
    String providerRef,
    Instant createdAfter,
    Instant createdBefore,
    Boolean isOverdue,
    Boolean isOwed,
    Map<String, String> customer) {}
