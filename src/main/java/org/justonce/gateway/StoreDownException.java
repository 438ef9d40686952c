package org.justonce.gateway;

/** The gateway's store did not confirm a step. */
final class StoreDownException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  StoreDownException(String message) {
    super(message);
  }

  StoreDownException(Exception cause) {
    super(cause.getMessage(), cause);
  }
}
