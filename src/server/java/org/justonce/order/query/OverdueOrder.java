package org.justonce.order.query;

import java.time.Instant;

/** An unpaid order, and the expiry or due date that it has passed. */
public record OverdueOrder(String orderId, Instant deadline) {}
