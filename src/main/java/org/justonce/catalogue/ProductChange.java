package org.justonce.catalogue;

/**
 * What is to become of one product among many. What is null stays as it is.
 *
 * @param sku 1 to 64 characters
 * @param currency of the price; a product that has another one keeps both
 * @param priceMinor of one piece, in minor units
 * @param count of the stock
 * @param withdrawn whether it is sold no more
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
   * A stock count, as the difference that it made when it was read: so later sales and deliveries
   * keep their effect.
   *
   * @param units how many more were found, below 0 for fewer
   * @param figure as the file has it, below 0 (bitwise complement) if it includes reserved units;
   *     null if an earlier release has read it
   * @param countedBefore {@link Product#counted} at that time
   */
  public record Count(int units, Integer figure, long countedBefore) {}

  /** Whether it says all that a product needs. */
  boolean isWhole() {
    return name != null && priceMinor != null;
  }
}
