package org.justonce.productfiles;

import org.justonce.catalogue.ProductChange;

/** A parsed row of a product file: its one-based number, and the change that it asks for. */
record ProductLine(int row, ProductChange product) {}
