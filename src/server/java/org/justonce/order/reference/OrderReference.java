package org.justonce.order.reference;

/**
 * One of the orders with a shop's order number. All but the newest are cancelled or expired.
 *
 * @param attempt its position among those orders, starting at 1
 */
public record OrderReference(int attempt, String orderId) {}
