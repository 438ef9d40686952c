package org.justonce.security;

import org.justonce.platform.Log;

/** Thrown when single sign-on rejects a token or login. The message is shown to the user. */
final class SignOnException extends Exception {
  private static final long serialVersionUID = 1L;

  private static final int MAX_MESSAGE_LENGTH = 500;

  private final ApiClient account;

  private SignOnException(ApiClient account, String message, Throwable cause) {
    super(Log.line(message.substring(0, Math.min(MAX_MESSAGE_LENGTH, message.length()))), cause);
    this.account = account;
  }

  SignOnException(ApiClient account, String message) {
    this(account, message, null);
  }

  SignOnException(String message, Throwable cause) {
    this(null, message, cause);
  }

  SignOnException(String message) {
    this(null, message, null);
  }

  /** An OAuth error response; the description may be null. */
  static SignOnException ofProvider(String error, String description) {
    return new SignOnException(
        "The identity provider rejected the login: "
            + error
            + (description == null ? "." : ": " + description));
  }

  /** The rejected account; null unless a valid token identified it. */
  ApiClient account() {
    return account;
  }
}
