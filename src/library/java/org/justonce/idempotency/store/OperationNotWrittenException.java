package org.justonce.idempotency.store;

import jakarta.persistence.PersistenceException;

/**
 * Thrown when the batch that writes both an operation's changes and its stored response fails. The
 * driver does not say which statement failed.
 */
public final class OperationNotWrittenException extends PersistenceException {

  private static final long serialVersionUID = 1L;

  public OperationNotWrittenException(PersistenceException cause) {
    super(cause);
  }
}
