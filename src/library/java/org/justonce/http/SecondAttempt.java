package org.justonce.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import org.justonce.platform.Problem;
import org.justonce.sql.PostponedChanges;

/**
 * How an optimistic operation runs again, if its {@linkplain PostponedChanges postponed writes}
 * violate a check constraint. Its first response is then dropped, and its transaction rolled back.
 * The second attempt runs in a new transaction, with a new claim of the same key.
 *
 * <p>It is internal, and not part of the library's API.
 */
@FunctionalInterface
public interface SecondAttempt {

  /**
   * Runs the operation without postponing its writes. The response passes no filter, so it must
   * name its media type, and its entity must be a JSON value or a {@link Problem}.
   */
  Response run();

  /** Attaches the second attempt to the request. Call it before the operation returns. */
  static void offer(HttpServletRequest request, SecondAttempt attempt) {
    RequestState.of(request).secondAttempt = attempt;
  }

  /** The request's second attempt; null if its operation has offered none. */
  static SecondAttempt of(HttpServletRequest request) {
    return RequestState.of(request).secondAttempt;
  }
}
