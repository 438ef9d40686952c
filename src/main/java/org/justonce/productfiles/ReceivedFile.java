package org.justonce.productfiles;

/**
 * An import was begun; after the commit its file can be read.
 *
 * @param id of the import
 */
public record ReceivedFile(String id, ProductFile file) {}
