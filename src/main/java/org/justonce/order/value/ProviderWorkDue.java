package org.justonce.order.value;

/** A provider is to be called, as soon as the transaction has committed. */
public record ProviderWorkDue(String provider) {}
