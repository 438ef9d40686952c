package org.justonce.order.value;

/**
 * The content of an entry in an order's history, such as a refund, dispute or capture.
 *
 * @param type the entry's type in the API, up to 32 characters
 * @param providerRef the provider's id of the transaction, up to 255 characters; null for none
 * @param amountMinor in minor units of the currency, negative for a shortfall; null for none
 * @param currency null for none
 * @param reason a code, up to 64 characters; null for none
 * @param arrival the channel and the actor that reported the change
 */
public record HistoryNote(
    String type,
    String provider,
    String providerRef,
    Long amountMinor,
    String currency,
    String reason,
    Arrival arrival) {

  public HistoryNote(
      String type, String provider, String providerRef, String reason, Arrival arrival) {
    this(type, provider, providerRef, null, null, reason, arrival);
  }
}
