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
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.platform.CallContext;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Outcomes;
import org.justonce.platform.ProblemException;
import org.justonce.platform.RequestBody;

/**
 * The way into a protected operation: looks at the fail-fast switch, reads the body and the key,
 * claims it, and lets the operation run or answers in its place. Runs after the application's own
 * filters, since any of them may authenticate or reject the caller.
 */
@Idempotent
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE - 1)
public class IdempotencyFilter implements ContainerRequestFilter {

  private static final Pattern BOUNDARY =
      Pattern.compile("(?i)multipart/.*?;\\s*boundary=\"?([^\";]+)");

  @Context private HttpServletRequest request;
  @Context private ResourceInfo routed;
  @Context private Providers providers;

  @Inject private FailFastSwitch failFast;
  @Inject private Outcomes outcomes;
  @Inject private ProtectedOperations operations;
  @Inject private Admission admission;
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
    admission
        .admit(
            request,
            operation,
            operations.claim(operation, key, fingerprint, context.getMethod(), path))
        .ifPresent(answer -> replay(context, answer));
  }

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
    ProtectedRequest.of(request).replayed = answer;
    context.abortWith(answer.replay());
  }

  /** Of the URL: a server may leave {@code ;jsessionid=} out of the URI. */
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
