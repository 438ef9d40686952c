package org.justonce.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.justonce.platform.Problem;
import org.justonce.sql.PostponedChanges;

/**
 * How an optimistic operation runs again, if its {@linkplain PostponedChanges postponed writes}
 * violate a check constraint. Its first response is then dropped, and its transaction rolled back.
 * {@code KeyedRequest.complete} then runs the second attempt in a new transaction, with a new claim
 * of the same key.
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
    request.setAttribute(SecondAttempt.class.getName(), attempt);
  }

  /** The request's second attempt; empty if its operation has offered none. */
  static Optional<SecondAttempt> of(HttpServletRequest request) {
    return Optional.ofNullable((SecondAttempt) request.getAttribute(SecondAttempt.class.getName()));
  }
}
