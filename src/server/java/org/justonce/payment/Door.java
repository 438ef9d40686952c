package org.justonce.payment;

/** The channel by which a payment was reported. */
public enum Door {
  /** A shop's call of the API. */
  API,
  /** A provider's webhook, or the result of a lookup at the provider. */
  CALLBACK,
  /** A provider's message. */
  QUEUE,
  /** An operator's entry or decision. */
  OPERATOR;

  /** Whether the response to a payment shows its order. */
  public boolean showsOrder() {
    return !isFromProvider();
  }

  /** Whether a provider has reported it. Its money is then kept, even if the order rejects it. */
  public boolean isFromProvider() {
    return this == CALLBACK || this == QUEUE;
  }
}
