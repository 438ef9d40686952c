package org.justonce.order.value;

/**
 * What is to stand in the history of an order about its money.
 *
 * @param type as the API shows it, up to 32 characters
 * @param provider whose payment it is about
 * @param providerRef the provider's name of it, up to 255 characters; null for none
 * @param amountMinor in minor units of the currency, below 0 for what is missing; null for none
 * @param currency null for none
 * @param reason a code, up to 64 characters; null for none
 * @param arrival how it came to be known
 */
public record MoneyNote(
    String type,
    String provider,
    String providerRef,
    Long amountMinor,
    String currency,
    String reason,
    Arrival arrival) {

  /** About no amount. */
  public MoneyNote(
      String type, String provider, String providerRef, String reason, Arrival arrival) {
    this(type, provider, providerRef, null, null, reason, arrival);
  }
}
