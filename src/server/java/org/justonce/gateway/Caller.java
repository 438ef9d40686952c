package org.justonce.gateway;

import jakarta.servlet.http.HttpServletRequest;

/**
 * The identity of a client of the gateway.
 *
 * @param name null on a path that needs no login
 * @param tenant null if the client has no tenant
 * @param scope the namespace of the client's idempotency keys, 1 to 64 characters
 */
record Caller(String name, String tenant, String scope) {

  /** Whose share of the gateway's permits the request takes. */
  String share(HttpServletRequest request) {
    return name == null ? anonymousShare(request) : scope;
  }

  /** A caller without a login has the share of its address. */
  static String anonymousShare(HttpServletRequest request) {
    return "address " + request.getRemoteAddr();
  }
}
