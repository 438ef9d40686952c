package org.justonce.payment;

/** What the provider has said about a payment that a shop or an operator reported first. */
public enum PaymentConfirmation {
  /** The provider has said nothing about the money. */
  OPEN,
  /** The provider has only authorized the money, and it is not captured yet. */
  HELD,
  /** The provider has reported the same payment. */
  CONFIRMED,
  /** The provider has reported this money with other details, kept in a dismissed duplicate row. */
  MERGED
}
