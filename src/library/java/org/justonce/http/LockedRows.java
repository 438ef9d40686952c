package org.justonce.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;

/**
 * Names the database rows that a request will lock, so that requests that wait for one contended
 * row cannot use up the limit on concurrent requests. It is only a hint: no result depends on it.
 */
@FunctionalInterface
public interface LockedRows {

  /** The row names. Called only for a request that will run, after its body was read. */
  Set<String> names();

  /** Attaches the hint to the request. Call it before the concurrency limit is applied. */
  static void announce(HttpServletRequest request, LockedRows rows) {
    request.setAttribute(LockedRows.class.getName(), rows);
  }

  /** The row names announced for the request; empty if there are none. */
  static Set<String> of(HttpServletRequest request) {
    return request.getAttribute(LockedRows.class.getName()) instanceof LockedRows rows
        ? rows.names()
        : Set.of();
  }
}
