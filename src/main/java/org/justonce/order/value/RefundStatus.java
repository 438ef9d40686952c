package org.justonce.order.value;

/** How far a refund is. */
public enum RefundStatus {
  /** Asked for; the provider has not said yet how it ended. */
  PENDING,
  /** The customer has the money back, or will without anybody doing more. */
  DONE,
  /** It was not made, and the money is still here. */
  FAILED
}
