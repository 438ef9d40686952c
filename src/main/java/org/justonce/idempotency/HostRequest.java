package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;

/** Lets {@code justonce-layers} tell the API layer what it has learned about a request. */
public final class HostRequest {

  private HostRequest() {}

  /**
   * Names the scope that version 1.0.0 would have given to the caller's key, if it is another one.
   */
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
