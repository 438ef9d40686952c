package org.justonce.client;

import jakarta.ws.rs.ProcessingException;

/** Thrown when a call through {@link JustonceFilter} ends without a final response. */
public abstract sealed class OutcomeException extends ProcessingException
    permits NotDoneException, OutcomeUnknownException {

  private static final long serialVersionUID = 1L;

  /** Null after deserialization. The exception message still names the idempotency key. */
  private final transient Outcome outcome;

  OutcomeException(Outcome outcome) {
    super(outcome.toString(), outcome.failure().orElse(null));
    this.outcome = outcome;
  }

  /** {@return the idempotency key and the last attempt's result; null after deserialization} */
  public Outcome outcome() {
    return outcome;
  }
}
