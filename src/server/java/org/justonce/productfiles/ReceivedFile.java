package org.justonce.productfiles;

/** The CDI event for a new import, whose file may be read once the transaction has committed. */
public record ReceivedFile(String importId, String actor, ProductFile file) {}
