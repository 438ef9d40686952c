package org.justonce.order;

/** A CDI event that wakes a provider's background work once the transaction has committed. */
public record ProviderWorkDue(String provider) {}
