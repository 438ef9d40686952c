/**
 * The arithmetic of money. {@link org.justonce.order.receipt.Receipt} computes the balance of money
 * at a provider, and {@link org.justonce.order.receipt.OrderBalance} that of an order. Both are
 * pure, and {@link org.justonce.order.receipt.ReceiptStore} loads them. Uses no entity or service.
 */
package org.justonce.order.receipt;
