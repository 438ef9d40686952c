package org.justonce.idempotency.claim;

import java.time.Duration;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.platform.Log;
import org.justonce.sql.Identifiers;

/**
 * One attempt to hold a key. Whatever completes, renews or releases a claim names its owner, so
 * that a claim that was taken over can do nothing more.
 *
 * @param id what is claimed
 * @param fingerprint of the request that claims it
 * @param owner a token of its own, 36 characters
 * @param lease how long the claim holds without renewal, whole seconds; null when it lives and dies
 *     with its transaction
 * @param retention how long the record counts: from its claim on, a leased one's from its answer
 *     on; whole seconds
 * @param takesOver whether it gets a key whose lease has ended without an answer, so that the
 *     request runs again
 * @param request its method and path, up to 255 characters, for operators; null where the store
 *     keeps none
 */
public record KeyClaim(
    RecordId id,
    Fingerprint fingerprint,
    String owner,
    Duration lease,
    Duration retention,
    boolean takesOver,
    String request) {

  private static final int MAX_REQUEST = 255;

  /** One that takes over, and names no request. */
  public KeyClaim(
      RecordId id, Fingerprint fingerprint, String owner, Duration lease, Duration retention) {
    this(id, fingerprint, owner, lease, retention, true, null);
  }

  /** A claim with a new owner. */
  public static KeyClaim of(
      RecordId id, Fingerprint fingerprint, Duration lease, Duration retention) {
    return new KeyClaim(id, fingerprint, Identifiers.next(), lease, retention);
  }

  /** The same, naming its request; of a long path, the beginning. */
  public KeyClaim naming(String method, String rawPath) {
    String named = Log.line(method + " " + rawPath);
    return new KeyClaim(
        id,
        fingerprint,
        owner,
        lease,
        retention,
        takesOver,
        named.substring(0, Math.min(named.length(), MAX_REQUEST)));
  }

  /** The same, for a request that must not run again. */
  public KeyClaim takingNothingOver() {
    return new KeyClaim(id, fingerprint, owner, lease, retention, false, request);
  }

  /** The same with a lease of no length: renewing it ends the lease. */
  public KeyClaim ending() {
    return new KeyClaim(id, fingerprint, owner, Duration.ZERO, retention, takesOver, request);
  }

  public boolean isLeased() {
    return lease != null;
  }
}
