package org.justonce.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerResponseContext;
import java.time.Duration;
import java.util.Optional;
import org.justonce.idempotency.key.RecordId;
import org.justonce.idempotency.operation.ProtectedOperation;
import org.justonce.idempotency.response.OperationResponse;
import org.justonce.idempotency.store.KeyClaim;
import org.justonce.platform.Problem;
import org.justonce.throttle.FairQueue;

/**
 * One call of a protected operation on this node: what it holds, and how far it is. Used by the
 * request's thread alone.
 */
final class ProtectedCall {

  private final ProtectedOperation operation;
  private final KeyClaim claim;
  private final FairQueue.Permit permit;
  private final long begin = System.nanoTime();
  private boolean claimed;
  private boolean settled;
  private boolean ended;
  private boolean keepsWork;
  private boolean freesKey;
  private OperationResponse ofOperation;
  private ContainerResponseContext response;
  private int filteredStatus;

  private ProtectedCall(ProtectedOperation operation, KeyClaim claim, FairQueue.Permit permit) {
    this.permit = permit;
    this.operation = operation;
    this.claim = claim;
  }

  /** A call without a key holds a permit only. */
  static ProtectedCall unkeyed(ProtectedOperation operation, FairQueue.Permit permit) {
    return new ProtectedCall(operation, null, permit);
  }

  static ProtectedCall keyed(
      ProtectedOperation operation, KeyClaim claim, FairQueue.Permit permit) {
    return new ProtectedCall(operation, claim, permit);
  }

  /** The call of this request, or null. */
  static ProtectedCall of(HttpServletRequest request) {
    return ProtectedRequest.of(request).call;
  }

  ProtectedOperation operation() {
    return operation;
  }

  KeyClaim claim() {
    return claim;
  }

  FairQueue.Permit permit() {
    return permit;
  }

  RecordId key() {
    return claim.id();
  }

  boolean isKeyed() {
    return claim != null;
  }

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /** Whether the key is held and the operation's answer is to be recorded. */
  boolean isClaimed() {
    return claimed;
  }

  void claimed() {
    claimed = true;
  }

  /** Whether a committed lease may still be there to be given back. */
  boolean holdsLease() {
    return claimed && claim.isLeased() && !settled;
  }

  /** The claim is over in the store: its answer is recorded, or it was lost. */
  void settled() {
    settled = true;
  }

  /** Notes its end, and says whether that is news. */
  boolean endsNow() {
    boolean first = !ended;
    ended = true;
    return first;
  }

  /**
   * Lets the call commit with any status below 500.
   *
   * @param freesKey whether it then stores no response, so that a retry runs again
   */
  void keepWork(boolean freesKey) {
    this.keepsWork = true;
    this.freesKey = freesKey;
  }

  boolean freesKey() {
    return freesKey;
  }

  /** Whether the call's transaction may commit with a response of this status. */
  boolean commits(int status) {
    return keepsWork ? status < 500 : ProtectedCalls.isStored(status) && !isKeyOfAnotherRequest();
  }

  /**
   * An operation may know a key for longer than its record lasts. If its rejection of another
   * request were stored, the key's own request would be rejected, and told to take a new key.
   */
  private boolean isKeyOfAnotherRequest() {
    return ofOperation != null
        && ofOperation.entity() instanceof Problem problem
        && problem.type() == IdempotencyProblem.KEY_REUSED;
  }

  /** Whether a response with this status is the result of the call. */
  boolean isStored(int status) {
    return commits(status) && !freesKey;
  }

  /** Notes the response before the application's usual response filters. */
  void operationResponded(ContainerResponseContext unfiltered) {
    ofOperation = OperationResponse.of(unfiltered);
  }

  /** Notes the response after all response filters, before its body is written. */
  void answering(ContainerResponseContext filtered) {
    response = filtered;
    filteredStatus = filtered.getStatus();
    if (ofOperation == null) {
      operationResponded(filtered);
    }
  }

  int operationStatus() {
    return ofOperation.status();
  }

  /** The status after the response filters. One in the servlet response does not count. */
  int filteredStatus() {
    return filteredStatus;
  }

  OperationResponse ofOperation() {
    return ofOperation;
  }

  ContainerResponseContext response() {
    return response;
  }

  /** The entity with secrets, also if a filter has replaced it. */
  Optional<ShownOnce> secrets() {
    Object entity =
        ofOperation.entity() instanceof ShownOnce ? ofOperation.entity() : response.getEntity();
    return entity instanceof ShownOnce once ? Optional.of(once) : Optional.empty();
  }

  /** Leaves only the headers that filters have added, such as those of CORS. */
  void removeOperationHeaders() {
    ofOperation.headerNames().forEach(response.getHeaders()::remove);
  }
}
