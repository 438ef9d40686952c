package org.justonce.order.value;

/** A provider is to be asked for a refund, as soon as the transaction has committed. */
public record RefundAsked(String provider) {}
