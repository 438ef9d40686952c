/**
 * The domain layer. {@link org.justonce.order.OrderService} places, pays, cancels and expires
 * orders, for every channel. {@link org.justonce.order.ReceiptBookkeeper} brings each change of a
 * receipt to its orders and to the journal. It may use {@code payment} and {@code accounting}.
 */
package org.justonce.order;
