package org.justonce.idempotency;

/** What operators can set the fail-fast switch to. */
public enum FailFastMode {
  /** Protected operations are refused until an operator says otherwise. */
  CLOSED,
  /** Each node closes by itself while the store fails. */
  AUTOMATIC
}
