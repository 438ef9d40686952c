package org.justonce.idempotency;

import jakarta.servlet.ServletRequest;
import java.util.OptionalInt;

/** All that the API layer knows of one request, in one attribute. One thread at a time uses it. */
final class ProtectedRequest {

  private static final String ATTRIBUTE = ProtectedRequest.class.getName();

  /**
   * Whether it has passed {@link ProtectedCallGuard}, which a server does not find in each archive.
   */
  boolean isGuarded;

  /** Null unless it was routed to a protected operation. */
  ProtectedOperation operation;

  /** Null before its admission, and after its end. */
  ProtectedCall call;

  /** The stored response that the request gets; null unless it is a retry. */
  StoredAnswer replayed;

  /** What is sent whatever the application's filters do; null for nothing. */
  FinishedResponse finished;

  /** The scope in which 1.0.0 has stored this caller's keys; null unless that is another scope. */
  String formerScope;

  /** Null unless it has its turn among the {@link UnprotectedCalls}. */
  FairQueue.Permit unprotected;

  /** Whether it got no permit, and its tenant goes on sending all the same. */
  boolean isRejectedInFlood;

  /** The longest that it was made to wait for a concurrent request; empty if it has not waited. */
  OptionalInt waitedSeconds = OptionalInt.empty();

  static ProtectedRequest of(ServletRequest request) {
    if (request.getAttribute(ATTRIBUTE) instanceof ProtectedRequest known) {
      return known;
    }
    ProtectedRequest state = new ProtectedRequest();
    request.setAttribute(ATTRIBUTE, state);
    return state;
  }
}
