package org.justonce.productfiles;

import org.justonce.catalogue.ProductChange;

/**
 * A parsed row of a product file.
 *
 * @param row the one-based row number
 * @param product the change that the row asks for
 */
record ProductLine(int row, ProductChange product) {}
