package org.justonce.idempotency.claim;

import jakarta.persistence.PersistenceException;

/**
 * Thrown when the batch that writes both an operation's postponed changes and its stored response
 * fails. The driver does not say which statement failed, but it was probably the operation's:
 * {@code KeyedRequest} may then run a second attempt.
 */
public final class PostponedWritesFailedException extends PersistenceException {

  private static final long serialVersionUID = 1L;

  public PostponedWritesFailedException(PersistenceException cause) {
    super(cause);
  }
}
