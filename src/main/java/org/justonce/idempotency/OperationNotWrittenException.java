package org.justonce.idempotency;

import jakarta.persistence.PersistenceException;

/**
 * The round trip that had the operation's own statements beside its answer has failed. The driver
 * does not say which one.
 */
final class OperationNotWrittenException extends PersistenceException {

  private static final long serialVersionUID = 1L;

  OperationNotWrittenException(PersistenceException cause) {
    super(cause);
  }
}
