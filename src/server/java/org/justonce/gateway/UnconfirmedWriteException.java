package org.justonce.gateway;

/** Thrown when Redis has made a change, but could forget it in a crash or a failover. */
final class UnconfirmedWriteException extends StoreDownException {

  private static final long serialVersionUID = 1L;

  UnconfirmedWriteException(String message) {
    super(message);
  }

  UnconfirmedWriteException(Exception cause) {
    super(cause);
  }
}
