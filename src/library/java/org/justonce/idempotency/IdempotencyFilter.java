package org.justonce.idempotency;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.Providers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.admission.KeyConflicts;
import org.justonce.idempotency.admission.Patience;
import org.justonce.idempotency.admission.WaitingCallers;
import org.justonce.idempotency.key.Credentials;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.key.Fingerprints;
import org.justonce.idempotency.key.IdempotencyKey;
import org.justonce.idempotency.key.RecordId;
import org.justonce.idempotency.operation.ProtectedOperation;
import org.justonce.idempotency.operation.ProtectedOperations;
import org.justonce.idempotency.response.ServletOutput;
import org.justonce.idempotency.store.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.store.JpaIdempotencyStore;
import org.justonce.idempotency.store.KeyClaim;
import org.justonce.idempotency.store.RecentAnswers;
import org.justonce.idempotency.store.RunningKeys;
import org.justonce.idempotency.store.StoredAnswer;
import org.justonce.log.CallContext;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;

/**
 * The API layer: persists an {@link IdempotencyRecord} for each tenant and key, so that a request
 * takes effect once. A request with a key has one of three outcomes:
 *
 * <ul>
 *   <li><b>Claim.</b> The key is new. A transaction begins, {@link JpaIdempotencyStore} inserts the
 *       record, and the operation runs in that transaction. {@link AnswerRecorder} then stores the
 *       response and commits record and effect together, before it sends the first byte. The
 *       operation's rejections are stored too, but a 5xx rolls everything back and frees the key.
 *   <li><b>Replay.</b> The same request has completed before. It gets the stored response, and the
 *       operation does not run.
 *   <li><b>Conflict.</b> The key belongs to a different request or to other {@link Credentials}, or
 *       the first request is still running: 409.
 * </ul>
 *
 * <p>An operation that calls another system {@linkplain Idempotent.Hold#LEASED leases} its key
 * instead: its claim commits before it runs, and ends unless the node renews it.
 *
 * <p>The filter runs after the application's own filters, since any of them may authenticate or
 * reject the caller.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE - 1)
public class IdempotencyFilter implements ContainerRequestFilter {

  private static final Pattern BOUNDARY =
      Pattern.compile("(?i)multipart/.*?;\\s*boundary=\"?([^\";]+)");

  /** The scope that a host's callers share if they have neither a tenant nor a principal. */
  private static final String ANONYMOUS_SCOPE = CallerTenant.scopeOf("");

  @Context private HttpServletRequest request;
  @Context private ResourceInfo routed;
  @Context private Providers providers;

  @Inject private FailFastSwitch failFast;
  @Inject private Outcomes outcomes;
  @Inject private ProtectedOperations operations;
  @Inject private RecentAnswers cache;
  @Inject private RunningKeys running;
  @Inject private WaitingCallers waiting;
  @Inject private KeyConflicts conflicts;
  @Inject private ProtectedCalls calls;
  @Inject private UnguardedCall unguarded;
  @Inject private KeyHeader keyHeader;
  @Inject private RequestBody body;
  @Inject private Fingerprints fingerprints;

  @Override
  public void filter(ContainerRequestContext context) {
    ProtectedRequest state = ProtectedRequest.of(request);
    boolean admittedEarlier = state.operation != null;
    if (KeyHeader.isSafe(context.getMethod()) || admittedEarlier) {
      return;
    }
    ProtectedOperation operation = operations.of(routed);
    state.operation = operation;
    try {
      failFast.requireOpen();
      body.read(context, request);
      RequestBody.parseWith(providers, request);
      admit(context, operation);
    } catch (ProblemException e) {
      ApiOutcome.of(e.problem().type()).ifPresent(outcomes::count);
      throw e;
    }
    if (!state.isGuarded) {
      unguarded.endWithTheRequest(state.call);
    }
  }

  private void admit(ContainerRequestContext context, ProtectedOperation operation) {
    List<String> fields = keyHeader.fields(request);
    if (fields.isEmpty()) {
      admitWithoutKey(operation);
      return;
    }
    RecordId key =
        new RecordId(CallerTenant.keyScope(request), IdempotencyKey.require(fields).value());
    CallContext.current().tenant(key.tenant()).key(key.key());
    String path = rawPath();
    Fingerprint fingerprint = fingerprint(context, path);
    if (key.tenant().equals(ANONYMOUS_SCOPE)) {
      fingerprint = fingerprint.withCredentials(Credentials.of(request, keyHeader.names()));
    }
    KeyClaim claim = operations.claim(operation, key, fingerprint, context.getMethod(), path);
    try (Patience patience = waiting.patience(request)) {
      claimOrReplay(context, operation, claim, patience);
    } catch (ProblemException e) {
      conflicts.report(claim, e);
      throw e;
    }
  }

  /**
   * Asks the cheapest source first: cached responses, the requests that run on this node, then the
   * database. It asks again after waiting for a concurrent request, if the caller has sent {@code
   * Prefer: wait}.
   *
   * @throws ProblemException 409 for a conflict; 410 for a key that is known to have expired; 503
   *     when the node is overloaded or the key cannot be stored
   */
  private void claimOrReplay(
      ContainerRequestContext context,
      ProtectedOperation operation,
      KeyClaim claim,
      Patience patience) {
    while (true) {
      Optional<RecentAnswers.RecentAnswer> cached = cache.find(claim.id());
      if (cached.isPresent()) {
        conflicts.requireSameRequest(cached.get().fingerprint(), claim.fingerprint());
        replay(context, cached.get().answer());
        return;
      }
      Optional<RunningKeys.RunningCall> concurrent = running.enter(claim);
      if (concurrent.isPresent()) {
        awaitEnd(concurrent.get(), operation, claim, patience);
        continue;
      }
      switch (calls.beginAndClaim(request, operation, claim)) {
        case ClaimResult.Claimed _ -> {
          ProtectedRequest.of(request).servletOutput.ifPresent(ServletOutput::hold);
          return;
        }
        case ClaimResult.Completed completed -> {
          conflicts.requireSameRequest(completed.fingerprint(), claim.fingerprint());
          replay(context, completed.answer());
          return;
        }
        case ClaimResult.Running(boolean otherRequest) -> {
          if (otherRequest) {
            throw conflicts.heldByAnother(claim.fingerprint());
          }
          if (!patience.pause()) {
            throw conflicts.inProgress(operation, Duration.ZERO);
          }
        }
        case ClaimResult.Expired _ -> throw IdempotencyProblem.keyExpired();
        case ClaimResult.Abandoned _ ->
            throw new IllegalStateException("An operation's claim takes an abandoned key over");
      }
    }
  }

  /**
   * Waits for a request with the same key on this node. It is a conflict only once that request has
   * won its claim, since it may be a replay itself.
   */
  private void awaitEnd(
      RunningKeys.RunningCall concurrent,
      ProtectedOperation operation,
      KeyClaim claim,
      Patience patience) {
    if (!running.awaitDecision(concurrent)) {
      throw conflicts.inProgress(operation, concurrent.elapsed());
    }
    if (concurrent.hasEnded()) {
      return;
    }
    conflicts.requireSameRequest(concurrent.fingerprint(), claim.fingerprint());
    if (!patience.awaitEnd(concurrent)) {
      throw conflicts.inProgress(operation, concurrent.elapsed());
    }
  }

  /** Hashes method, path, query and body. A retry may choose a new multipart boundary. */
  private Fingerprint fingerprint(ContainerRequestContext context, String path) {
    byte[] received = RequestBody.received(context);
    String query = request.getQueryString();
    Fingerprint ofBytes = fingerprints.of(context.getMethod(), path, query, received);
    Matcher multipart =
        BOUNDARY.matcher(Objects.toString(context.getHeaderString("Content-Type"), ""));
    return multipart.lookingAt()
        ? ofBytes.withoutBoundary(context.getMethod(), path, query, received, multipart.group(1))
        : ofBytes;
  }

  private void replay(ContainerRequestContext context, StoredAnswer answer) {
    outcomes.count(ApiOutcome.REPLAYED);
    ProtectedRequest.of(request).replayedResponse = answer;
    context.abortWith(answer.replay());
  }

  /**
   * Takes the path from the URL, because a server may leave {@code ;jsessionid=} out of the URI.
   */
  private String rawPath() {
    String url = request.getRequestURL().toString();
    return url.substring(url.indexOf('/', url.indexOf("://") + 3));
  }

  private void admitWithoutKey(ProtectedOperation operation) {
    operations.requireKeyOptional(operation);
    calls.begin(request, operation);
    outcomes.count(ApiOutcome.UNKEYED);
  }
}
