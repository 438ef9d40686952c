package org.justonce.demo;

/** Thrown when the demo cannot continue. The message is shown to the user. */
final class DemoException extends RuntimeException {

  DemoException(String message) {
    super(message);
  }

  DemoException(String message, Throwable cause) {
    super(message + " (" + cause + ")", cause);
  }
}
