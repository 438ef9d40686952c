package org.justonce.container;

/**
 * Thrown when the setup of the application or server could lose or duplicate an effect. The message
 * says what to change. There is no stack trace.
 */
public final class SetupException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  public SetupException(String message) {
    super(message);
    setStackTrace(new StackTraceElement[0]);
  }
}
