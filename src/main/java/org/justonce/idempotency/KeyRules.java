package org.justonce.idempotency;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.platform.CallContext;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.ProblemException;

/**
 * What keys mean on this server, for a door that is no resource method and has a store of its own:
 * the gateway. No part of what the library promises to other applications.
 */
@NodeSingleton
public class KeyRules {

  @Inject private KeyHeader keyHeader;
  @Inject private Fingerprints fingerprints;
  @Inject private ProtectedOperations operations;
  @Inject private KeyConflicts conflicts;
  @Inject private WaitingCallers waiting;
  @Inject private StoredHeaders storedHeaders;
  @Inject private Tombstones tombstones;

  /**
   * A leased claim of the request's key, with a new owner.
   *
   * @param scope of the key, 1 to 64 characters
   * @param body as received
   * @param required whether a key is needed even if the setting demands none
   * @return empty for a request without a key
   * @throws ProblemException 400 {@code idempotency-key-missing} or {@code idempotency-key-invalid}
   */
  public Optional<KeyClaim> claimOf(
      HttpServletRequest request, String scope, byte[] body, boolean required) {
    return claimOf(request, scope, List.of(), Optional.of(body), required);
  }

  /**
   * The same for a request that is known by its content.
   *
   * @param contents digests, any of which tells a retry; the first is stored
   * @param body as received, for records that were stored by their bytes
   */
  public Optional<KeyClaim> claimOf(
      HttpServletRequest request,
      String scope,
      List<byte[]> contents,
      Optional<byte[]> body,
      boolean required) {
    ProtectedOperation operation =
        new ProtectedOperation(
            "gateway", Idempotent.Hold.LEASED, required, Optional.empty(), Optional.empty());
    List<String> fields = keyHeader.fields(request);
    if (fields.isEmpty()) {
      operations.requireKeyOptional(operation);
      return Optional.empty();
    }
    RecordId key = new RecordId(scope, IdempotencyKey.require(fields).value());
    CallContext.current().tenant(key.tenant()).key(key.key());
    String method = request.getMethod();
    String path = request.getRequestURI();
    String query = request.getQueryString();
    List<String> values = new ArrayList<>();
    contents.forEach(content -> values.add(Fingerprint.ofContent(method, path, query, content)));
    body.ifPresent(bytes -> values.addAll(fingerprints.of(method, path, query, bytes).values()));
    return Optional.of(
        operations.claim(operation, key, new Fingerprint(List.copyOf(values)), method, path));
  }

  /** Tells operators of a refusal, if it is about what the key was used for before. */
  public void note(KeyClaim claim, ProblemException refusal) {
    conflicts.report(claim, refusal);
  }

  /**
   * Returns if both are of the same request.
   *
   * @throws ProblemException {@link #reused}; 503 if another release has stored the known one
   */
  public void requireSame(Fingerprint known, Fingerprint request) {
    conflicts.requireSameRequest(known, request);
  }

  /** {@code idempotency-key-reused}, with the status that the setting gives it. */
  public ProblemException reused() {
    return conflicts.reused();
  }

  /** How long the sender waits for a running twin. The caller closes it. */
  public Patience patience(HttpServletRequest request) {
    return waiting.patience(request);
  }

  /** Whether an answer with this status is the result of its request. */
  public boolean isStored(int status) {
    return ProtectedCalls.isStored(status);
  }

  /** The answer with only those headers that a record keeps. */
  public StoredAnswer toStore(StoredAnswer answer) {
    return new StoredAnswer(
        answer.status(),
        answer.headers().stream()
            .filter(one -> storedHeaders.names().contains(one.name()))
            .toList(),
        answer.body());
  }

  /** For how long after its retention an answered key is refused; empty if it is new then. */
  public Optional<Duration> tombstones() {
    return tombstones.lifetime();
  }
}
