package org.justonce.productfiles;

/**
 * A valid row of a product file that waits to be applied.
 *
 * @param isChanging whether the row differed from its product when the file was read
 */
record StagedLine(ProductLine line, boolean isNew, boolean isChanging) {}
