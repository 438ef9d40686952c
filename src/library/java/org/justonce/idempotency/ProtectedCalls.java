package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.justonce.container.NodeSingleton;
import org.justonce.http.EffectCheck;
import org.justonce.http.EffectCheck.OnFailure;
import org.justonce.http.LockedRows;
import org.justonce.http.SecondAttempt;
import org.justonce.idempotency.admission.Permits;
import org.justonce.idempotency.admission.RateLimits;
import org.justonce.idempotency.operation.OperationTimes;
import org.justonce.idempotency.operation.ProtectedOperation;
import org.justonce.idempotency.response.FinishedResponse;
import org.justonce.idempotency.store.AnsweredKeys;
import org.justonce.idempotency.store.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.store.KeyClaim;
import org.justonce.idempotency.store.Leases;
import org.justonce.idempotency.store.OperationNotWrittenException;
import org.justonce.idempotency.store.RecentAnswers;
import org.justonce.idempotency.store.RunningKeys;
import org.justonce.idempotency.store.StoredAnswer;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.ProblemException;
import org.justonce.problem.CommonProblem;
import org.justonce.throttle.FairQueue;
import org.justonce.throttle.Pace;

/**
 * The life of a protected call: claim, record and commit, end. What it holds on this node and in
 * the store is given back at its end, whatever happens between.
 */
@NodeSingleton
public class ProtectedCalls {

  /**
   * Below 500, but about the caller's access or the moment rather than the request. They roll back,
   * except in a host: see {@link HostRequest#keepWork}.
   */
  public static final Set<Integer> NOT_STORED = Set.of(401, 403, 408, 425, 429);

  @Inject private RunningKeys running;
  @Inject private RecentAnswers recent;
  @Inject private AnsweredKeys answered;
  @Inject private Permits permits;
  @Inject private RateLimits rates;
  @Inject private CallTransaction transaction;
  @Inject private Leases leases;
  @Inject private OperationTimes times;
  @Inject private Outcomes outcomes;
  @Inject private Pace pace;
  @Inject private EffectCheck effect;
  @Inject private SecondAttempts secondAttempts;

  /** Whether an answer with this status is the result of its request. */
  public static boolean isStored(int status) {
    return status < 500 && !NOT_STORED.contains(status);
  }

  /**
   * Begins a call without a key, which holds a permit and nothing else.
   *
   * @throws ProblemException 503 {@code overloaded}
   */
  void begin(HttpServletRequest request, ProtectedOperation operation) {
    ProtectedRequest.of(request).call =
        ProtectedCall.unkeyed(operation, takePermit(request, operation, LockedRows.of(request)));
    if (operation.hold() == Idempotent.Hold.LEASED) {
      EffectCheck.expect(request, OnFailure.UNKNOWN);
    }
  }

  /**
   * Begins a call whose key has just been entered among the running, and claims the key. A call
   * that does not get it is over when this returns or throws.
   *
   * @throws ProblemException 503 {@code overloaded}, {@code busy} or {@code
   *     idempotency-unavailable}
   */
  ClaimResult beginAndClaim(
      HttpServletRequest request, ProtectedOperation operation, KeyClaim claim) {
    FairQueue.Permit permit = null;
    try {
      // A replay locks no row.
      permit =
          takePermit(
              request, operation, answered.mayHave(claim.id()) ? Set.of() : LockedRows.of(request));
    } finally {
      if (permit == null) {
        running.leave(claim);
      }
    }
    ProtectedCall call = ProtectedCall.keyed(operation, claim, permit);
    ProtectedRequest.of(request).call = call;
    EffectCheck.expect(request, claim.isLeased() ? OnFailure.REPEATABLE : OnFailure.ROLLED_BACK);
    try {
      return claim(call);
    } finally {
      if (!call.isClaimed()) {
        end(request);
      }
    }
  }

  private FairQueue.Permit takePermit(
      HttpServletRequest request, ProtectedOperation operation, Set<String> rows) {
    String tenant = Permits.tenantOf(request);
    rates.acquire(tenant, System.nanoTime());
    FairQueue.Permit permit =
        permits.take(operation.hold(), tenant, rows).orElseThrow(() -> permits.rejection(request));
    if (permit.isForBusiestTenant()) {
      pace.await();
    }
    return permit;
  }

  private ClaimResult claim(ProtectedCall call) {
    long asked = System.nanoTime();
    ClaimResult result = transaction.claim(call.claim(), answered.mayHave(call.key()));
    switch (result) {
      case ClaimResult.Claimed _ -> {
        call.claimed();
        running.claimed(call.claim());
        if (call.claim().isLeased()) {
          leases.keep(call.claim());
        }
      }
      case ClaimResult.Completed(var fingerprint, var answer, var remaining) -> {
        answered.saw(call.key());
        recent.remember(
            call.key(),
            fingerprint,
            answer,
            remaining,
            Duration.ofNanos(System.nanoTime() - asked));
      }
      case ClaimResult.Running _, ClaimResult.Expired _, ClaimResult.Abandoned _ -> {}
    }
    return result;
  }

  /**
   * Rolls a failed operation back, so that what later response filters write is not lost with it.
   */
  void rollBackIfFailed(HttpServletRequest request) {
    ProtectedCall call = ProtectedCall.of(request);
    if (!call.commits(call.operationStatus())) {
      outcomes.count(ApiOutcome.NOT_STORED);
      end(request);
    } else if (!transaction.isActive()) {
      transaction.rollBack();
    }
  }

  /**
   * Completes a claimed call with the operation's answer: records it and commits, or rolls back
   * when such an answer is not stored. Nothing of the answer may have left the server yet.
   *
   * <p>If the operation has marked the transaction for rollback, a refusal is recorded in a second
   * one, and so is a {@link SecondAttempt}; if a twin has answered meanwhile, its answer stands.
   *
   * @return the response to send instead, if the key now has another
   * @throws ProblemException 503 {@code outcome-unknown}, {@code busy}, {@code
   *     idempotency-unavailable}, {@code store-unavailable}; 500 {@code internal-error} when a
   *     success was rolled back or could not be written; 409 {@code
   *     idempotency-request-in-progress} when another call holds the key now; in place of them 503
   *     {@code effect-unknown} when the operation has committed something by itself
   */
  Optional<FinishedResponse> complete(HttpServletRequest request, StoredAnswer answer) {
    ProtectedCall call = ProtectedCall.of(request);
    boolean repeatable = effect.isRepeatable(request);
    try {
      // A status that the operation has put into the servlet response causes no rollback.
      if (!call.commits(call.filteredStatus())
          || !call.commits(call.operationStatus())
          || ((call.freesKey() || !isStored(answer.status())) && !transaction.isActive())) {
        outcomes.count(ApiOutcome.NOT_STORED);
        return Optional.empty();
      }
      if (call.freesKey()) {
        // Observers of the transaction may still write, and only a commit calls them.
        transaction.releaseAndCommit(call.claim());
        call.settled();
        outcomes.count(ApiOutcome.NOT_STORED);
        return Optional.empty();
      }
      Optional<FinishedResponse> other = settle(request, call, answer);
      EffectCheck.expect(request, OnFailure.REPEATABLE);
      return other;
    } catch (ProblemException e) {
      outcomes.count(ApiOutcome.of(e.problem().type()).orElse(ApiOutcome.NOT_STORED));
      throw repeatable ? e : effectUnknown();
    } finally {
      end(request);
    }
  }

  private Optional<FinishedResponse> settle(
      HttpServletRequest request, ProtectedCall call, StoredAnswer answer) {
    if (transaction.isActive()) {
      try {
        record(call, answer, SecondAttempt.of(request) != null);
        return Optional.empty();
      } catch (OperationNotWrittenException e) {
        transaction.rollBack();
        return Optional.of(claimAgain(call).orElseGet(() -> runAgain(request, call)));
      }
    }
    transaction.rollBack();
    if (answer.status() < 400 && call.operationStatus() < 400) {
      throw new ProblemException(
          CommonProblem.INTERNAL_ERROR, "The transaction of the operation was rolled back.");
    }
    Optional<FinishedResponse> ofTwin = claimAgain(call);
    if (ofTwin.isEmpty()) {
      record(call, answer, false);
    }
    return ofTwin;
  }

  private FinishedResponse runAgain(HttpServletRequest request, ProtectedCall call) {
    StoredAnswer answer = secondAttempts.run(request);
    record(call, answer, false);
    return FinishedResponse.first(answer);
  }

  private void record(ProtectedCall call, StoredAnswer answer, boolean isOptimistic) {
    long asked = System.nanoTime();
    boolean held = transaction.complete(call.claim(), answer, isOptimistic);
    call.settled();
    if (!held) {
      throw takenOver();
    }
    answered.saw(call.key());
    recent.remember(
        call.key(),
        call.claim().fingerprint(),
        answer,
        call.claim().retention().minus(call.elapsed()),
        Duration.ofNanos(System.nanoTime() - asked));
    times.took(call.operation(), call.elapsed());
    outcomes.count(ApiOutcome.FIRST);
  }

  /**
   * Begins a new transaction after a rollback. A leased key is still held; another one went with
   * the transaction and is claimed anew.
   *
   * @return the replay of a twin that has answered meanwhile; empty if the call holds the key
   */
  private Optional<FinishedResponse> claimAgain(ProtectedCall call) {
    if (call.claim().isLeased()) {
      transaction.begin();
      return Optional.empty();
    }
    return switch (transaction.claim(call.claim(), false)) {
      case ClaimResult.Claimed _ -> Optional.empty();
      case ClaimResult.Completed completed
          when completed.fingerprint().isSameAs(call.claim().fingerprint()) -> {
        outcomes.count(ApiOutcome.REPLAYED);
        yield Optional.of(FinishedResponse.replaying(completed.answer(), true));
      }
      case ClaimResult.Completed _,
          ClaimResult.Running _,
          ClaimResult.Expired _,
          ClaimResult.Abandoned _ ->
          throw takenOver();
    };
  }

  private static ProblemException takenOver() {
    return new ProblemException(
        IdempotencyProblem.REQUEST_IN_PROGRESS, "Another request is using the key now.");
  }

  /**
   * Ends a call whose answer is too large to be stored.
   *
   * @return what to tell its caller
   */
  ProblemException refuse(HttpServletRequest request, ProblemException tooLarge) {
    end(request);
    return effect.isRepeatable(request) ? tooLarge : effectUnknown();
  }

  private static ProblemException effectUnknown() {
    return new ProblemException(
        CommonProblem.EFFECT_UNKNOWN,
        "The operation was rolled back, but had saved something by itself before.");
  }

  /**
   * Ends the request's call, whatever has become of it: rolls back a transaction that is still
   * open, gives a leased key back that has no answer, forgets the running key, gives the permit
   * back. Does nothing the second time.
   */
  void end(HttpServletRequest request) {
    ProtectedCall call = ProtectedCall.of(request);
    if (call != null) {
      ProtectedRequest.of(request).call = null;
      end(call);
    }
  }

  /** As {@link #end(HttpServletRequest)}. */
  void end(ProtectedCall call) {
    if (!call.endsNow()) {
      return;
    }
    try {
      if (call.isKeyed()) {
        giveKeyBack(call);
      }
    } finally {
      if (call.isKeyed()) {
        running.leave(call.claim());
      }
      call.permit().close();
    }
  }

  private void giveKeyBack(ProtectedCall call) {
    transaction.rollBack();
    if (call.claim().isLeased()) {
      leases.drop(call.claim());
    }
    if (call.holdsLease()) {
      transaction.release(call.claim());
    }
  }
}
