package org.justonce.productfiles;

/** A valid row of a product file, not yet applied. The flags date from when the file was read. */
record StagedLine(ProductLine line, boolean createsProduct, boolean changesProduct) {}
