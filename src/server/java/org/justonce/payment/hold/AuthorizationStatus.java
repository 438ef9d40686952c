package org.justonce.payment.hold;

/** The status of an authorization hold at a payment provider. */
public enum AuthorizationStatus {
  HELD,
  CAPTURING,
  CAPTURED,
  RELEASING,
  RELEASED,
  LAPSED;

  public boolean isHeldOrCapturing() {
    return this == HELD || this == CAPTURING;
  }

  /** Whether the money may still be on hold. */
  public boolean isActive() {
    return isHeldOrCapturing() || this == RELEASING;
  }
}
