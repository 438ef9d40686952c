package org.justonce.order.value;

import java.time.Instant;

/** An unpaid order, and the expiry or due date that it has passed. */
public record OverdueOrder(String orderId, Instant deadline) {}
