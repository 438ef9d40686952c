package org.justonce.gateway;

import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Thrown when a service behind the gateway sends no complete response. */
final class NoResponseException extends Exception {

  private static final long serialVersionUID = 1L;

  enum Kind {
    /** No byte of the request was sent. */
    UNREACHABLE,
    /** The connection broke. */
    BROKEN,
    /** The route's timeout elapsed. */
    TIMEOUT
  }

  private final Kind kind;

  NoResponseException(Kind kind, Exception cause) {
    super(kind + ": " + cause, cause);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }

  /** Returns the caller's error; "effect unknown" if a sent request may not be repeated. */
  ProblemException asProblem(boolean mayBeRepeated) {
    if (kind == Kind.UNREACHABLE) {
      return new ProblemException(
          GatewayProblem.SERVICE_UNREACHABLE, "The gateway cannot connect to the service.");
    }
    if (!mayBeRepeated) {
      return effectUnknown();
    }
    return kind == Kind.TIMEOUT
        ? new ProblemException(
            GatewayProblem.SERVICE_TIMEOUT, "The service did not answer in time.")
        : new ProblemException(GatewayProblem.SERVICE_FAILED, "The service gave no whole answer.");
  }

  static ProblemException effectUnknown() {
    return new ProblemException(
        CommonProblem.EFFECT_UNKNOWN,
        "The service may have processed this request, but gave no result. Ask the service what it did.");
  }
}
