package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;

/** Sets idempotency options on a request of the host, the application that embeds the library. */
public final class HostRequest {

  private HostRequest() {}

  /** Makes any 4xx response commit and be stored, even if its status normally frees the key. */
  public static void storeEachRejection(HttpServletRequest request) {
    ProtectedCall.of(request).storeEachRejection();
  }
}
