package org.justonce.gateway;

/** Thrown when the gateway's store does not confirm an operation, which may still have happened. */
final class StoreDownException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  StoreDownException(String message) {
    super(message);
  }

  StoreDownException(Exception cause) {
    super(cause.getMessage(), cause);
  }
}
