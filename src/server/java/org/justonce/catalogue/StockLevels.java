package org.justonce.catalogue;

import java.util.Collection;
import java.util.Map;

/** Provides stock levels. Implemented by the order code, which knows reserved and sold units. */
public interface StockLevels {

  /**
   * Returns the stock levels by SKU, without unknown SKUs. They are one consistent snapshot, except
   * on Derby, where each level is read separately and may include an uncommitted payment.
   *
   * <p>Transaction: mandatory; its flushed changes are included.
   */
  Map<String, StockLevel> of(Collection<String> skus);
}
