package org.justonce.idempotency.claim;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.justonce.commitwatch.CommitGuard;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.dialect.SqlFailures;
import org.justonce.dialect.StoreFailure;
import org.justonce.idempotency.Once.KeyInUseException;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.sql.LayersUnit;

/**
 * Keeps the results of {@link org.justonce.idempotency.Once} as idempotency records. A record's
 * tenant is {@code once:} and the scope, and its response's body is the result.
 */
@ApplicationScoped
public class StoredResults {

  /** What the prefix leaves of a tenant's 64 characters. */
  public static final int MAX_SCOPE_LENGTH = 59;

  private static final String TENANT_PREFIX = "once:";
  private static final int OK = 200;

  /** No HTTP request has it, so none is given a result, even if its tenant has the same name. */
  private static final Fingerprint FINGERPRINT = Fingerprint.of("", "once", null, new byte[0]);

  @Inject private EffectTransaction transaction;
  @Resource private TransactionSynchronizationRegistry registry;

  private IdempotencyStore store;
  private Duration wait = Duration.ofSeconds(5);

  /** For the container. */
  StoredResults() {}

  /** For tests without a container, which begin and end the transaction themselves. */
  public StoredResults(
      EntityManager entityManager, TransactionSynchronizationRegistry registry, Duration wait) {
    this.transaction = new EffectTransaction();
    this.registry = registry;
    this.wait = wait;
    useRecordsOf(entityManager, new RecordMapping());
  }

  /** The store has no tombstones, because the caller says how long a key counts. */
  @Inject
  private void useRecordsOf(@LayersUnit EntityManager entityManager, RecordMapping mapping) {
    store = new JpaIdempotencyStore(entityManager, mapping.isAvailable(), Optional.empty());
  }

  /**
   * Returns the key's result. If it has none, runs the effect, and stores what that returns.
   *
   * <p>Transaction: required. Whatever this throws rolls it back.
   *
   * @throws KeyInUseException when another transaction holds the key for too long
   */
  public byte[] findOrStore(String scope, String key, Duration retention, Supplier<byte[]> effect) {
    KeyClaim claim =
        KeyClaim.of(new RecordId(TENANT_PREFIX + scope, key), FINGERPRINT, null, retention);
    CommitGuard guard = new CommitGuard(registry);
    AtomicReference<byte[]> result = new AtomicReference<>();
    transaction.runAndCommit(
        guard,
        () ->
            result.set(
                switch (claim(claim)) {
                  case ClaimResult.Claimed _ -> runAndStore(claim, effect, guard);
                  case ClaimResult.Completed done -> resultIn(done, claim);
                  default -> throw new KeyInUseException(scope);
                }));
    guard.requireCommitted();
    return result.get();
  }

  private ClaimResult claim(KeyClaim claim) {
    try {
      return store.claim(claim, wait);
    } catch (PersistenceException e) {
      // Derby has no short wait, and reports a held key at its lock timeout.
      if (SqlFailures.classify(e) == StoreFailure.BUSY) {
        return new ClaimResult.Running(false);
      }
      throw e;
    }
  }

  private byte[] runAndStore(KeyClaim claim, Supplier<byte[]> effect, CommitGuard guard) {
    guard.beforeEffect();
    byte[] result = effect.get();
    guard.afterEffect();
    // After an SQL error that the effect has caught, the database may have rolled the claim back.
    if (!store.complete(claim, new StoredResponse(OK, List.of(), result))) {
      throw CommitGuard.rollbackException();
    }
    return result;
  }

  private static byte[] resultIn(ClaimResult.Completed record, KeyClaim claim) {
    if (!record.fingerprint().isSameAs(FINGERPRINT)) {
      throw new IllegalStateException(
          "An HTTP request has used this key. Name no caller's tenant "
              + claim.id().tenant()
              + ".");
    }
    return record.response().body();
  }
}
