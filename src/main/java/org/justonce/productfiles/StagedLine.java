package org.justonce.productfiles;

/** A valid row that waits to be applied. The flags hold for the time when the file was read. */
record StagedLine(ProductLine line, boolean createsProduct, boolean changesProduct) {}
