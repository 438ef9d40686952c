package org.justonce.gateway;

import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** A service gave no whole answer. */
final class NoAnswerException extends Exception {

  private static final long serialVersionUID = 1L;

  /** How far the request came. */
  enum Kind {
    /** No byte of it was sent. */
    UNREACHABLE,
    /** The connection broke. */
    BROKEN,
    /** The route's timeout is over. */
    TIMEOUT
  }

  private final Kind kind;

  NoAnswerException(Kind kind, Exception cause) {
    super(kind + ": " + cause, cause);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }

  /** What the caller is told. */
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
