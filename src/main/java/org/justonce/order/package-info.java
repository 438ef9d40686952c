/**
 * The domain layer: orders, payments and refunds. Only the services here can change the entities,
 * which is why they share one package: {@link org.justonce.order.OrderService} for every channel,
 * {@link org.justonce.order.money.RefundService} for refunds, {@link
 * org.justonce.order.money.PaymentResolutionService} for what operators decide.
 */
package org.justonce.order;
