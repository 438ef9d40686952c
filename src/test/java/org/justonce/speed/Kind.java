package org.justonce.speed;

/** What is sent. */
enum Kind {
  /** Without a key: the operation alone. */
  UNKEYED,
  /** With a key of its own: the operation and its record. */
  FIRST,
  /** The same, all for one product. */
  HOT,
  /** The same with three lines, a reference and metadata. */
  BASKET,
  /** An order as {@link #FIRST}, then its payment: both count as one. */
  PAID,
  /** A page of the shop's products is read. */
  PRODUCTS,
  /** With a key that has been answered: the record alone. */
  REPLAY,
  /** With a key that has been answered, and another order: refused. */
  CONFLICT,
  /** With a key of its own, an operation that only sells, in the transaction of its record. */
  SALE,
  /** The same under a lease. */
  LEASED_SALE,
  /** A placed order is read: as long an answer as a replay. */
  READ
}
