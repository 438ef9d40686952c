package org.justonce.client;

/** Thrown when {@link JustonceFilter} gives up without any effect. It is safe to call again. */
public final class NotDoneException extends OutcomeException {

  private static final long serialVersionUID = 1L;

  NotDoneException(Outcome outcome) {
    super(outcome);
  }
}
