package org.justonce.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.justonce.platform.Problem;
import org.justonce.sql.PostponedChanges;

/**
 * A second run of an operation whose first run has lost a race.
 *
 * <p>An operation may read without locks, and {@linkplain PostponedChanges postpone its writes}
 * until its response is stored. If a concurrent request has changed what it read, such as a
 * product's stock, those writes violate a check constraint. {@code KeyedRequest.complete} then
 * drops the first response, rolls back, claims the key again, and runs this attempt, which reads
 * under a lock.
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
