package org.justonce.idempotency.response;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerResponseContext;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.ShownOnce;
import org.justonce.idempotency.replay.StoredStatus;
import org.justonce.idempotency.servlet.ServletOutput;
import org.justonce.platform.Problem;

/**
 * The response of a keyed request on its way through the response filters. It decides whether the
 * request's transaction may commit, and whether the key is used up then.
 *
 * <p>By default, only a response that is {@linkplain StoredStatus stored} commits. That suffices
 * for a {@code @DelegatingResource}. Any other operation has interceptors, which call {@link
 * #keepWork} if the container would have committed its work without a key.
 */
public final class PendingResponse {

  private OperationResponse ofOperation;
  private ContainerResponseContext filtered;
  private int filteredStatus;
  private boolean keepsWork;
  private boolean freesKey;

  /**
   * Lets the operation's work commit with any status below 500, as it does without a key. A
   * rejection that usually frees the key, such as 403, is stored if the operation has written,
   * because a retry would repeat the writes.
   *
   * @param status of the operation's response, before any filter
   * @param mayHaveWritten is called only for such a rejection
   */
  public void keepWork(HttpServletRequest request, int status, BooleanSupplier mayHaveWritten) {
    int sent = ServletOutput.of(request).map(output -> output.statusWith(status)).orElse(status);
    freesKey = StoredStatus.NOT_STORED.contains(sent) && !mayHaveWritten.getAsBoolean();
    keepsWork = true;
  }

  /** Notes the response before the application's usual response filters. */
  public void beforeFilters(ContainerResponseContext response) {
    ofOperation = OperationResponse.of(response);
  }

  /** Notes the response after all response filters, before its body is written. */
  public void afterFilters(ContainerResponseContext response) {
    filtered = response;
    filteredStatus = response.getStatus();
    if (ofOperation == null) {
      beforeFilters(response);
    }
  }

  /**
   * Whether the statuses before and after the filters both allow a commit. Both are those of
   * Jakarta REST: they show whether the operation has failed, whatever it has put into the servlet
   * response.
   */
  public boolean allowsCommit() {
    return allowsCommitWith(filteredStatus) && allowsCommitWith(ofOperation.status());
  }

  public boolean allowsCommitWith(int status) {
    return keepsWork ? status < 500 : StoredStatus.isStored(status) && !isKeyOfAnotherRequest();
  }

  /**
   * A {@code @DelegatingResource} may store the key in its own tables too, and so reject a
   * different request under that key after the record has expired. That rejection must not be
   * stored, because a late retry of the real request would then get a conflict, and take a new key.
   */
  private boolean isKeyOfAnotherRequest() {
    return ofOperation != null
        && ofOperation.entity() instanceof Problem problem
        && problem.type() == IdempotencyProblem.KEY_REUSED;
  }

  /** Whether the transaction commits without a stored response, so that a retry runs again. */
  public boolean freesKey() {
    return freesKey;
  }

  public boolean isStoredWith(int status) {
    return allowsCommitWith(status) && !freesKey;
  }

  public OperationResponse ofOperation() {
    return ofOperation;
  }

  /** The response that is about to be written. */
  public ContainerResponseContext filtered() {
    return filtered;
  }

  /** Whether a filter or interceptor compresses the body, and not the operation itself. */
  public boolean hasNegotiatedGzip() {
    return ofOperation.contentEncoding() == null && GzipCoding.isDeclaredIn(filtered.getHeaders());
  }

  /** The entity with secrets, also if a filter has replaced it. */
  public Optional<ShownOnce> secrets() {
    Object entity =
        ofOperation.entity() instanceof ShownOnce ? ofOperation.entity() : filtered.getEntity();
    return entity instanceof ShownOnce once ? Optional.of(once) : Optional.empty();
  }

  /** Leaves only the headers that filters have added, such as those of CORS. */
  public void removeOperationHeaders() {
    ofOperation.headerNames().forEach(filtered.getHeaders()::remove);
  }
}
