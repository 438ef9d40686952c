package org.justonce.client;

/** The filter gave up, and no try can have had an effect. It is safe to call again. */
public final class NotDoneException extends OutcomeException {

  private static final long serialVersionUID = 1L;

  NotDoneException(Outcome outcome) {
    super(outcome);
  }
}
