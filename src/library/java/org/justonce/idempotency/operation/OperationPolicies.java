package org.justonce.idempotency.operation;

import jakarta.inject.Inject;
import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.container.ResourceInfo;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.platform.ProblemException;

/** The policies of this application's operations, and the settings where they leave a choice. */
@NodeSingleton
public class OperationPolicies {

  private static final String ATTRIBUTE = OperationPolicy.class.getName();

  @Inject
  @ConfigProperty(name = "justonce.idempotency.key-required", defaultValue = "false")
  private boolean keyRequired;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.lease", defaultValue = "PT30S")
  private Duration lease;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.retention", defaultValue = "PT24H")
  private Duration retention;

  /** Whether a record keeps its request's method and path. A host's table may lack that column. */
  @Inject
  @ConfigProperty(name = "justonce.idempotency.keep-requests", defaultValue = "false")
  private boolean keepsRequests;

  private final ConcurrentMap<Method, OperationPolicy> known = new ConcurrentHashMap<>();

  /**
   * Finds the policy of the method that the request was routed to, and keeps it with the request.
   */
  public OperationPolicy attach(ServletRequest request, ResourceInfo routed) {
    OperationPolicy policy =
        known.computeIfAbsent(
            routed.getResourceMethod(),
            method -> OperationPolicy.of(routed.getResourceClass(), method));
    request.setAttribute(ATTRIBUTE, policy);
    return policy;
  }

  /** Returns empty unless the request has reached the idempotency filter. */
  public static Optional<OperationPolicy> attachedTo(ServletRequest request) {
    return Optional.ofNullable((OperationPolicy) request.getAttribute(ATTRIBUTE));
  }

  public boolean demandsKey(OperationPolicy operation) {
    return keyRequired || operation.keyRequired();
  }

  /**
   * Returns if a request without a key may run.
   *
   * @throws ProblemException 400 {@code idempotency-key-missing}
   */
  public void requireKeyOptional(OperationPolicy operation) {
    if (demandsKey(operation)) {
      throw new ProblemException(
          IdempotencyProblem.KEY_MISSING, "Send an Idempotency-Key header with this request.");
    }
  }

  public Duration lease(OperationPolicy operation) {
    return operation.lease().orElse(lease);
  }

  public Duration retention(OperationPolicy operation) {
    return operation.retention().orElse(retention);
  }

  /** A claim of the key for a request to the operation, with a new owner. */
  public KeyClaim claim(
      OperationPolicy operation,
      RecordId key,
      Fingerprint fingerprint,
      String method,
      String rawPath) {
    KeyClaim claim =
        KeyClaim.of(
            key,
            fingerprint,
            operation.hold() == Idempotent.Hold.LEASED ? lease(operation) : null,
            retention(operation));
    return keepsRequests ? claim.naming(method, rawPath) : claim;
  }
}
