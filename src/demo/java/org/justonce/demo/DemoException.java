package org.justonce.demo;

/** The demo cannot go on. The message is for its user. */
final class DemoException extends RuntimeException {

  DemoException(String message) {
    super(message);
  }

  DemoException(String message, Throwable cause) {
    super(message + " (" + cause + ")", cause);
  }
}
