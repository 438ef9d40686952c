package org.justonce.security;

import org.justonce.platform.Log;

/** A token or a login is not taken. The message is for whoever has tried. */
final class SignOnException extends Exception {
  private static final long serialVersionUID = 1L;

  private static final int LONGEST = 500;

  private final ApiClient account;

  private SignOnException(ApiClient account, String message, Throwable cause) {
    super(Log.line(message.substring(0, Math.min(LONGEST, message.length()))), cause);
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

  /** Who was rejected; null unless a valid token named them. */
  ApiClient account() {
    return account;
  }
}
