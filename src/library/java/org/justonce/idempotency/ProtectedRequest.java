package org.justonce.idempotency;

import jakarta.servlet.ServletRequest;
import java.util.Optional;
import java.util.OptionalInt;
import org.justonce.idempotency.operation.ProtectedOperation;
import org.justonce.idempotency.response.FinishedResponse;
import org.justonce.idempotency.response.ServletOutput;
import org.justonce.idempotency.store.StoredAnswer;
import org.justonce.throttle.FairQueue;

/** The idempotency layer's state for one request, kept in an attribute. Not thread-safe. */
public final class ProtectedRequest {

  private static final String ATTRIBUTE = ProtectedRequest.class.getName();

  /** Whether the servlet filter {@link ProtectedCallGuard} ran; some deployments lack it. */
  boolean isGuarded;

  /** The {@link Idempotent} method that the request was routed to; null for other requests. */
  public ProtectedOperation operation;

  /** The running call; null before the request is admitted and after it ends. */
  ProtectedCall call;

  /** The stored response that the request gets; null unless it is a retry. */
  StoredAnswer replayedResponse;

  /** The response to send regardless of the application's filters; null for none. */
  FinishedResponse finishedResponse;

  /** What the operation puts into the servlet response; empty in Justonce's own WAR. */
  Optional<ServletOutput> servletOutput = Optional.empty();

  /** The concurrency permit of a request without idempotency protection; null for none. */
  public FairQueue.Permit unprotectedPermit;

  /** Whether the request was rejected for overload while its tenant sent far too many requests. */
  public boolean isRejectedInFlood;

  /** The time limit of the wait for another request with the key; empty if there was no wait. */
  public OptionalInt waitedSeconds = OptionalInt.empty();

  /** Whether the request holds its key, and its response is yet to be stored. */
  boolean hasClaimedKey() {
    return call != null && call.isClaimed();
  }

  public static ProtectedRequest of(ServletRequest request) {
    if (request.getAttribute(ATTRIBUTE) instanceof ProtectedRequest existing) {
      return existing;
    }
    ProtectedRequest state = new ProtectedRequest();
    request.setAttribute(ATTRIBUTE, state);
    return state;
  }
}
