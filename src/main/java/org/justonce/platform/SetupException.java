package org.justonce.platform;

/**
 * The application or its server is set up so that an effect could be lost or doubled. Its message
 * says what to change; it has no stack.
 */
public final class SetupException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  public SetupException(String message) {
    super(message);
    setStackTrace(new StackTraceElement[0]);
  }
}
