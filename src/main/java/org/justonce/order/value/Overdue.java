package org.justonce.order.value;

import java.time.Instant;

/** An order that was seen waiting for its payment when its expiry or its due date had passed. */
public record Overdue(String orderId, Instant since) {}
