package org.justonce.client;

import jakarta.ws.rs.ProcessingException;

/** A call through {@link JustonceFilter} ended without an answer that decides it. */
public abstract sealed class OutcomeException extends ProcessingException
    permits NotDoneException, OutcomeUnknownException {

  private static final long serialVersionUID = 1L;

  /** Null after deserialization. The message keeps the key. */
  private final transient Outcome outcome;

  OutcomeException(Outcome outcome) {
    super(outcome.toString(), outcome.failure().orElse(null));
    this.outcome = outcome;
  }

  /** {@return the key, and how the last try ended; null if this exception was deserialized} */
  public Outcome outcome() {
    return outcome;
  }
}
