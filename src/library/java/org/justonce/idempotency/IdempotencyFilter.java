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
import org.justonce.http.LockedRows;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.admission.Admission;
import org.justonce.idempotency.admission.KeyConflicts;
import org.justonce.idempotency.admission.Patience;
import org.justonce.idempotency.admission.WaitingCallers;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.claim.RunningKeys;
import org.justonce.idempotency.key.Credentials;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.key.Fingerprints;
import org.justonce.idempotency.key.IdempotencyKey;
import org.justonce.idempotency.operation.ApiOutcome;
import org.justonce.idempotency.operation.OperationPolicies;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.idempotency.replay.RecentResponses;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.servlet.RequestEnd;
import org.justonce.idempotency.servlet.ServletOutput;
import org.justonce.idempotency.transaction.KeyedRequest;
import org.justonce.idempotency.transaction.NodeServices;
import org.justonce.log.CallContext;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.ProblemException;
import org.justonce.throttle.FairQueue;

/**
 * The API layer: persists an {@link IdempotencyRecord} for each tenant and key, so that a request
 * takes effect once. A request with a key has one of three outcomes:
 *
 * <ul>
 *   <li><b>Claim.</b> The key is new. {@link KeyedRequest#claim} begins a transaction and inserts
 *       the record, and the operation runs in that transaction. {@link KeyedRequest#complete} then
 *       stores the response, and commits record and effect together before the first byte is sent.
 *       The operation's rejections are stored too, but a 5xx rolls everything back and frees the
 *       key.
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
  @Inject private OperationPolicies operations;
  @Inject private RecentResponses cache;
  @Inject private RunningKeys running;
  @Inject private WaitingCallers waiting;
  @Inject private KeyConflicts conflicts;
  @Inject private Admission admission;
  @Inject private NodeServices node;
  @Inject private RequestEnd endOfRequestScope;
  @Inject private KeyHeader keyHeader;
  @Inject private RequestBody body;
  @Inject private Fingerprints fingerprints;

  @Override
  public void filter(ContainerRequestContext context) {
    boolean admittedEarlier = OperationPolicies.attachedTo(request).isPresent();
    if (KeyHeader.isSafe(context.getMethod()) || admittedEarlier) {
      return;
    }
    OperationPolicy operation = operations.attach(request, routed);
    try {
      failFast.requireOpen();
      body.read(context, request);
      RequestBody.parseWith(providers, request);
      admit(context, operation);
    } catch (ProblemException e) {
      ApiOutcome.of(e.problem().type()).ifPresent(outcomes::count);
      throw e;
    }
  }

  private void admit(ContainerRequestContext context, OperationPolicy operation) {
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
      OperationPolicy operation,
      KeyClaim claim,
      Patience patience) {
    while (true) {
      Optional<RecentResponses.Entry> cached = cache.find(claim.id());
      if (cached.isPresent()) {
        conflicts.requireSameRequest(cached.get().fingerprint(), claim.fingerprint());
        replay(context, cached.get().response());
        return;
      }
      Optional<RunningKeys.RunningCall> concurrent = running.enter(claim);
      if (concurrent.isPresent()) {
        awaitEnd(concurrent.get(), operation, claim, patience);
        continue;
      }
      KeyedRequest keyed = new KeyedRequest(node, request, operation, claim);
      switch (keyed.claim()) {
        case ClaimResult.Claimed _ -> {
          requestEnd().releaseBy(keyed::release);
          ServletOutput.of(request).ifPresent(ServletOutput::hold);
          return;
        }
        case ClaimResult.Completed completed -> {
          conflicts.requireSameRequest(completed.fingerprint(), claim.fingerprint());
          replay(context, completed.response());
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
      OperationPolicy operation,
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

  private void replay(ContainerRequestContext context, StoredResponse stored) {
    outcomes.count(ApiOutcome.REPLAYED);
    ResponseRecorder.protectReplay(request, stored);
    context.abortWith(stored.replay());
  }

  /**
   * Takes the path from the URL, because a server may leave {@code ;jsessionid=} out of the URI.
   */
  private String rawPath() {
    String url = request.getRequestURL().toString();
    return url.substring(url.indexOf('/', url.indexOf("://") + 3));
  }

  /** A request without a key holds only a permit. Its operation begins its own transaction. */
  private void admitWithoutKey(OperationPolicy operation) {
    operations.requireKeyOptional(operation);
    FairQueue.Permit permit = admission.admit(request, operation, LockedRows.of(request));
    requestEnd().releaseBy(permit::close);
    if (operation.hold() == Idempotent.Hold.LEASED) {
      EffectCheck.expect(request, EffectCheck.OnFailure.UNKNOWN);
    }
    outcomes.count(ApiOutcome.UNKEYED);
  }

  private RequestEnd requestEnd() {
    return RequestEnd.ofServletFilter(request).orElse(endOfRequestScope);
  }
}
