package org.justonce.client;

/**
 * Thrown when a request may have taken effect. Call again with the same content and with {@link
 * #key()} in the key header, or look up what happened. A call without that key could repeat the
 * effect.
 */
public final class OutcomeUnknownException extends OutcomeException {

  private static final long serialVersionUID = 1L;

  private final String key;

  OutcomeUnknownException(Outcome outcome) {
    super(outcome);
    this.key = outcome.key().orElseThrow();
  }

  /** {@return the idempotency key of all attempts} */
  public String key() {
    return key;
  }
}
