package org.justonce.order.receipt;

/** The state of a claim, which is a shop's or an operator's word that money has arrived. */
public enum Claim {
  /** The provider has said nothing about the money. */
  OPEN,
  /** The provider has only authorized the money, and it is not captured yet. */
  HELD,
  /** The provider has reported the same payment. */
  CONFIRMED,
  /** The provider has reported this money with other data, which another payment row keeps. */
  MERGED
}
