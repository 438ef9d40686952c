package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;

/** Passes facts about a host application's request from the library to the idempotency layer. */
public final class HostRequest {

  private HostRequest() {}

  /** Sets the scope that version 1.0.0 used for the caller's keys, if it differs from today's. */
  public static void setFormerScope(HttpServletRequest request, String scope) {
    ProtectedRequest.of(request).formerScope = scope;
  }

  /** Whether a response with this status is usually committed and stored. */
  public static boolean isStored(int status) {
    return ProtectedCalls.isStored(status);
  }

  /** Commits and stores the response with any 4xx, also one that usually leaves its key unused. */
  public static void storeEachRejection(HttpServletRequest request) {
    ProtectedCall.of(request).storeEachRejection();
  }
}
