package org.justonce.client;

/**
 * The request may have taken effect. Call again with the same content and with {@link #key()} in
 * the key header, or look up what happened. A call without that key could do it twice.
 */
public final class OutcomeUnknownException extends OutcomeException {

  private static final long serialVersionUID = 1L;

  /** The key of all tries. */
  private final String key;

  OutcomeUnknownException(Outcome outcome) {
    super(outcome);
    this.key = outcome.key().orElseThrow();
  }

  /** {@return the key of all tries} */
  public String key() {
    return key;
  }
}
