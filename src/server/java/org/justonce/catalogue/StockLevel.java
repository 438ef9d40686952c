package org.justonce.catalogue;

/**
 * The stock of a product at one moment. Orders move units between the three quantities, and only
 * stock movements change their sum.
 *
 * @param available the units that can be ordered
 * @param reserved the units of unpaid orders
 * @param sold the units of paid orders
 */
public record StockLevel(long available, long reserved, long sold) {}
