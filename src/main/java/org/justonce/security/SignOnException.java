package org.justonce.security;

import org.justonce.platform.Log;

/** A token or a login is not taken. The message is for whoever has tried. */
final class SignOnException extends Exception {
  private static final long serialVersionUID = 1L;

  private static final int LONGEST = 300;

  SignOnException(String message, Throwable cause) {
    super(Log.line(message.substring(0, Math.min(LONGEST, message.length()))), cause);
  }

  SignOnException(String message) {
    this(message, null);
  }
}
