package org.justonce.catalogue;

import org.justonce.platform.Problem;

/** The result of creating, updating or withdrawing a product. */
public sealed interface ProductResult {

  record Created(ProductView product) implements ProductResult {}

  /** The existing product has the requested state, possibly without any change. */
  record Changed(ProductView product) implements ProductResult {}

  /** Nothing was changed. */
  record Rejected(Problem problem) implements ProductResult {}
}
