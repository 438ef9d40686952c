package org.justonce.idempotency.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.CLAIM_WAIT;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.fingerprint;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.inTransaction;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.store;

import org.junit.jupiter.api.Test;
import org.justonce.dialect.StoreFailure;
import org.justonce.fixture.OnPostgres;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.platform.Database;

@OnPostgres
class ClaimRacePostgresTest extends SharedClaimRaceContract {

  /** As while an index is built. Nobody has the key, so nobody may be told that it runs. */
  @Test
  void aTableThatIsLockedIsNoRival() {
    database()
        .rollBack(
            em -> {
              em.createNativeQuery("LOCK TABLE idempotency_record IN SHARE MODE").executeUpdate();
              assertThatThrownBy(() -> claimConcurrently("first"))
                  .satisfies(
                      e -> assertThat(new Database(em).classify(e)).isEqualTo(StoreFailure.BUSY));
              return null;
            });
    assertThat(claimConcurrently("first")).isInstanceOf(ClaimResult.Claimed.class);
  }

  /** The short wait is for the claim alone: business work waits longer for its locks. */
  @Test
  void theClaimLeavesTheLockTimeoutOfTheTransactionAsItWas() {
    database()
        .rollBack(
            em -> {
              store(em).claim(inTransaction(key(), fingerprint("first")), CLAIM_WAIT);
              assertThat(em.createNativeQuery("SHOW lock_timeout").getSingleResult())
                  .isEqualTo("30s");
              assertThat(store(em).claim(inTransaction(key(), fingerprint("first")), CLAIM_WAIT))
                  .isInstanceOf(ClaimResult.Running.class);
              assertThat(em.createNativeQuery("SHOW lock_timeout").getSingleResult())
                  .isEqualTo("30s");
              return null;
            });
  }
}
