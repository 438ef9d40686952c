package org.justonce.platform;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;

/**
 * Names the rows that a request will lock, so that many requests for one row leave permits to
 * others. A hint: no result depends on it.
 */
@FunctionalInterface
public interface LockedRows {

  /** Asked only if the request is to run, once its body was read. */
  Set<String> names();

  /** Call it before the request is admitted. */
  static void announce(HttpServletRequest request, LockedRows rows) {
    RequestState.of(request).lockedRows = rows;
  }

  /** Empty if none were announced. */
  static Set<String> of(HttpServletRequest request) {
    LockedRows rows = RequestState.of(request).lockedRows;
    return rows == null ? Set.of() : rows.names();
  }
}
