package org.justonce.idempotency;

/** Another call of {@link Once} with the same key is still running. Nothing was run or stored. */
public class KeyInUseException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** For a key of the given scope. The key itself is left out, as it may name a person. */
  public KeyInUseException(String scope) {
    super("A call with this key is still running in the scope " + scope + ". Try again later.");
  }
}
