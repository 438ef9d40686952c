package org.justonce.order.value;

import java.time.Instant;

/** An unpaid order, and the expiry or due date that it has passed. */
public record Overdue(String orderId, Instant since) {}
