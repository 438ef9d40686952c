package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;

/** Sets idempotency options on a request of the host, the application that embeds the library. */
public final class HostRequest {

  private HostRequest() {}

  /** Sets the key namespace that version 1.0.0 used for this caller, if it has changed since. */
  public static void setFormerScope(HttpServletRequest request, String scope) {
    ProtectedRequest.of(request).formerScope = scope;
  }

  /** Whether a response with this status commits and is stored for replay by default. */
  public static boolean isStored(int status) {
    return ProtectedCalls.isStored(status);
  }

  /** Makes any 4xx response commit and be stored, even if its status normally frees the key. */
  public static void storeEachRejection(HttpServletRequest request) {
    ProtectedCall.of(request).storeEachRejection();
  }
}
