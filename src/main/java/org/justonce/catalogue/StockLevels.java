package org.justonce.catalogue;

import java.util.Collection;
import java.util.Map;

/** Knows where pieces are; implemented by whoever takes orders for them. */
public interface StockLevels {

  /**
   * The levels of the products with these skus; unknown skus are left out. All are of one moment.
   * On Derby each is of its own, and may count a payment that is not committed yet.
   *
   * <p>Transaction: mandatory; what it has changed and flushed counts.
   */
  Map<String, StockLevel> of(Collection<String> skus);
}
