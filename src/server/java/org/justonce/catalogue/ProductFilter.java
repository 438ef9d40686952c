package org.justonce.catalogue;

/**
 * The criteria of a product search. A null criterion matches every product.
 *
 * @param text a substring of the SKU or the name, ignoring case
 * @param withdrawn true for withdrawn products only, false for products on sale only
 */
public record ProductFilter(String text, Boolean withdrawn) {}
