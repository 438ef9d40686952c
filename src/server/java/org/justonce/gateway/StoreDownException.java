package org.justonce.gateway;

/** Thrown when the gateway's store does not confirm an operation, which may still have happened. */
sealed class StoreDownException extends RuntimeException permits UnconfirmedWriteException {

  private static final long serialVersionUID = 1L;

  StoreDownException(String message) {
    super(message);
  }

  StoreDownException(Exception cause) {
    super(cause.getMessage(), cause);
  }
}
