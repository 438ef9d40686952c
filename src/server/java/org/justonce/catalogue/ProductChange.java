package org.justonce.catalogue;

/**
 * One product's change from an import file. A null field leaves the product's value unchanged.
 *
 * @param sku 1 to 64 characters
 * @param currency the currency of the price; a product in another currency keeps its price
 * @param priceMinor the price of one unit, in minor units
 * @param count the new stock count
 * @param withdrawn whether the product is taken off sale
 */
public record ProductChange(
    String sku,
    String name,
    String currency,
    Long priceMinor,
    Count count,
    Boolean withdrawn,
    Boolean trackStock) {

  /**
   * A stock count, expressed as a difference from the stock at the time when the file was read, so
   * that later sales and deliveries keep their effect.
   *
   * @param delta the counted units minus the units in stock at that time
   * @param reportedQuantity the quantity in the file, or its bitwise complement if it includes
   *     reserved units; null if an earlier release read the file
   * @param correctionSumBefore the sum of the product's earlier stock count corrections at that
   *     time
   */
  public record Count(int delta, Integer reportedQuantity, long correctionSumBefore) {}

  boolean canCreateProduct() {
    return name != null && priceMinor != null;
  }
}
