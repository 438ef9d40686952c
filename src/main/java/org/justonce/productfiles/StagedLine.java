package org.justonce.productfiles;

/**
 * A row that is right, and waits to be applied.
 *
 * @param isChanging whether it changed anything when it was read
 */
record StagedLine(ProductLine line, boolean isNew, boolean isChanging) {}
