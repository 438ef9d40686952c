package org.justonce.idempotency.claim;

import jakarta.persistence.PersistenceException;

/**
 * Thrown when the batch that writes both an operation's postponed changes and its stored response
 * fails. It has its own type because the cause is probably the operation's, not the store's: {@code
 * KeyedRequest} may then run a second attempt.
 */
public final class PostponedWritesFailedException extends PersistenceException {

  private static final long serialVersionUID = 1L;

  public PostponedWritesFailedException(PersistenceException cause) {
    super(cause);
  }
}
