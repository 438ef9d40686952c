package org.justonce.idempotency.admission;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.container.NodeSingleton;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.claim.Tombstones;
import org.justonce.idempotency.key.Credentials;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.key.Fingerprints;
import org.justonce.idempotency.key.IdempotencyKey;
import org.justonce.idempotency.operation.OperationPolicies;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.idempotency.replay.StoredStatus;
import org.justonce.log.CallContext;
import org.justonce.platform.ProblemException;

/**
 * Exposes this server's rules for idempotency keys to the gateway, a reverse proxy that adds
 * idempotency to other services. This type is not part of the library's supported API.
 */
@NodeSingleton
public class KeyRules {

  @Inject private KeyHeader keyHeader;
  @Inject private Fingerprints fingerprints;
  @Inject private OperationPolicies operations;
  @Inject private KeyConflicts conflicts;
  @Inject private WaitingCallers waitingCallers;
  @Inject private Tombstones tombstones;

  /**
   * Builds a claim that reserves the request's key for a limited time, under a new owner token.
   *
   * @param scope the namespace of the key, 1 to 64 characters
   * @param contentDigests a match of any digest identifies a retry; the first digest is stored
   * @param coversCredentials whether the first digest includes the {@link #credentials}
   * @param body the raw request body, for records that have a fingerprint of the raw bytes
   * @param required whether a key is needed even if keys are configured as optional
   * @return empty for a request without a key
   * @throws ProblemException 400 {@code idempotency-key-missing} or {@code idempotency-key-invalid}
   */
  public Optional<KeyClaim> claimOf(
      HttpServletRequest request,
      String scope,
      List<byte[]> contentDigests,
      boolean coversCredentials,
      Optional<byte[]> body,
      boolean required) {
    OperationPolicy operation =
        new OperationPolicy(
            "gateway", Idempotent.Hold.LEASED, required, Optional.empty(), Optional.empty());
    List<String> keyHeaderValues = keyHeader.fields(request);
    if (keyHeaderValues.isEmpty()) {
      operations.requireKeyOptional(operation);
      return Optional.empty();
    }
    RecordId key = new RecordId(scope, IdempotencyKey.require(keyHeaderValues).value());
    CallContext.current().tenant(key.tenant()).key(key.key());
    String method = request.getMethod();
    String path = request.getRequestURI();
    String query = request.getQueryString();
    List<String> hashes = new ArrayList<>();
    contentDigests.forEach(
        content -> hashes.add(Fingerprint.ofContent(method, path, query, content)));
    body.ifPresent(bytes -> hashes.addAll(fingerprints.of(method, path, query, bytes).values()));
    Fingerprint fingerprint = new Fingerprint(List.copyOf(hashes), coversCredentials);
    return Optional.of(operations.claim(operation, key, fingerprint, method, path));
  }

  /** Returns the headers that an anonymous caller's retry must repeat, by lower-case name. */
  public Map<String, List<String>> credentials(HttpServletRequest request) {
    return Credentials.of(request, keyHeader.names());
  }

  /** Reports a rejection to operators, if an earlier use of the key caused it. */
  public void note(KeyClaim claim, ProblemException rejection) {
    conflicts.report(claim, rejection);
  }

  /**
   * Checks that both fingerprints belong to the same request.
   *
   * @throws ProblemException {@link #reused}; 503 if another release made the stored fingerprint
   */
  public void requireSame(Fingerprint stored, Fingerprint request) {
    conflicts.requireSameRequest(stored, request);
  }

  /**
   * Returns the problem for a claim whose key another request holds: {@code idempotency-key-taken}
   * if the credentials count, and else {@code idempotency-key-reused}.
   */
  public ProblemException reused(KeyClaim claim) {
    return conflicts.heldByAnother(claim.fingerprint());
  }

  /** Returns the time budget to wait for another request with the key. The caller closes it. */
  public Patience patience(HttpServletRequest request) {
    return waitingCallers.patience(request);
  }

  /** Whether a response with this status is stored and replayed. */
  public boolean isStored(int status) {
    return StoredStatus.isStored(status);
  }

  /** How long a completed key is rejected after its retention; empty if it may be reused. */
  public Optional<Duration> tombstones() {
    return tombstones.lifetime();
  }
}
