package org.justonce.platform;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;

/**
 * Names the rows that a request will lock, so that admission control can keep requests for one hot
 * row from taking all permits. It is only a hint: no result depends on it.
 */
@FunctionalInterface
public interface LockedRows {

  /** The row names. Called only for a request that will run, after its body was read. */
  Set<String> names();

  /** Attaches the hint to the request. Call it before the request is admitted. */
  static void announce(HttpServletRequest request, LockedRows rows) {
    RequestState.of(request).lockedRows = rows;
  }

  /** The row names announced for the request; empty if there are none. */
  static Set<String> of(HttpServletRequest request) {
    LockedRows rows = RequestState.of(request).lockedRows;
    return rows == null ? Set.of() : rows.names();
  }
}
