package org.justonce.client;

import jakarta.ws.rs.ProcessingException;

/** Thrown when a call through {@link JustonceFilter} ends without a final response. */
public abstract sealed class OutcomeException extends ProcessingException
    permits NotDoneException, OutcomeUnknownException {

  private static final long serialVersionUID = 1L;

  /** Null after deserialization. The message keeps the key. */
  private final transient Outcome outcome;

  OutcomeException(Outcome outcome) {
    super(outcome.toString(), outcome.failure().orElse(null));
    this.outcome = outcome;
  }

  /** {@return the key, and how the last attempt ended; null if this exception was deserialized} */
  public Outcome outcome() {
    return outcome;
  }
}
