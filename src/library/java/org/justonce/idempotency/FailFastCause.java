package org.justonce.idempotency;

import java.util.Locale;

/** Why a node refuses protected operations. */
public enum FailFastCause {
  /** An operator has closed them on all nodes. */
  MANUAL("An operator has paused this operation."),
  /** The store has failed several times in a row on this node. */
  STORE_FAILURES("The server cannot store idempotency keys at the moment."),
  /** Whether an operator has closed them cannot be read. */
  UNREADABLE("The server cannot read whether an operator has paused this operation.");

  private final String detail;

  FailFastCause(String detail) {
    this.detail = detail;
  }

  /** As the API and the metrics write it. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** What a refused caller is told. */
  public String detail() {
    return detail;
  }
}
