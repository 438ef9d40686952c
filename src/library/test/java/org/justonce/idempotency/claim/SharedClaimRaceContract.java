package org.justonce.idempotency.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.CLAIM_WAIT;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.answer;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.claimAndComplete;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.fingerprint;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.inTransaction;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;

/** Tests concurrent claims of one idempotency key on a database that several nodes can share. */
public abstract class SharedClaimRaceContract extends ClaimRaceContract {

  @Test
  void aConcurrentClaimSeesTheFirstRequestAsRunningUntilItCommits() {
    database()
        .commit(
            em -> {
              KeyClaim claim = inTransaction(key(), fingerprint("first"));
              store(em).claim(claim, CLAIM_WAIT);
              assertThat(claimConcurrently("first")).isInstanceOf(ClaimResult.Running.class);
              assertThat(claimConcurrently("other")).isEqualTo(new ClaimResult.Running(false));
              store(em).complete(claim, answer(200, "x"));
              assertThat(claimConcurrently("first")).isInstanceOf(ClaimResult.Running.class);
              return null;
            });
    assertThat(claimConcurrently("first")).isInstanceOf(ClaimResult.Completed.class);
  }

  @Test
  void aConcurrentClaimSeesTheTakeoverOfAnExpiredKeyAsRunning() {
    database()
        .run(
            em ->
                claimAndComplete(em, inTransaction(key(), fingerprint("first")), answer(200, "x")));
    database().execute("UPDATE idempotency_record SET expires_at = created_at");
    database()
        .rollBack(
            em -> {
              store(em).claim(inTransaction(key(), fingerprint("first")), CLAIM_WAIT);
              assertThat(claimConcurrently("first")).isInstanceOf(ClaimResult.Running.class);
              return null;
            });
  }

  /** Claims the key on another thread (a "rival"), in a transaction that is rolled back. */
  ClaimResult claimConcurrently(String request) {
    KeyClaim claim = inTransaction(key(), fingerprint(request));
    return Rivals.result(
        rivals().start(() -> database().rollBack(em -> store(em).claim(claim, CLAIM_WAIT))));
  }

  @Test
  void waitingRetriesNeitherDeadlockNorBlockOtherKeysAfterARollback() {
    CountDownLatch connected = new CountDownLatch(3);
    Callable<ClaimResult> retry =
        () ->
            database()
                .commit(
                    em -> {
                      KeyClaim claim = inTransaction(key(), fingerprint("first"));
                      store(em).find(key());
                      connected.countDown();
                      ClaimResult result = store(em).claim(claim, Duration.ofSeconds(30));
                      if (result instanceof ClaimResult.Claimed) {
                        KeyClaim adjacentKey =
                            inTransaction(
                                new RecordId("acme", key().key() + "0"), fingerprint("first"));
                        assertThat(
                                database()
                                    .<ClaimResult>rollBack(
                                        other -> store(other).claim(adjacentKey, CLAIM_WAIT)))
                            .isEqualTo(result);
                        store(em).complete(claim, answer(200, "x"));
                      }
                      return result;
                    });
    List<Future<ClaimResult>> retries =
        database()
            .rollBack(
                em -> {
                  store(em).claim(inTransaction(key(), fingerprint("first")), CLAIM_WAIT);
                  List<Future<ClaimResult>> waiting =
                      Stream.generate(() -> rivals().start(retry)).limit(3).toList();
                  await()
                      .during(Duration.ofMillis(300))
                      .until(() -> connected.getCount() == 0 && database().someoneWaitsForALock());
                  return waiting;
                });

    assertThat(retries.stream().map(future -> Rivals.result(future).getClass().getSimpleName()))
        .containsExactlyInAnyOrder("Claimed", "Completed", "Completed");
  }

  @Test
  void tenantsThatDifferOnlyInCaseAccentOrSpaceDoNotShareKeys() {
    for (String tenant : List.of("abc", "ABC", "\u00e4bc", "abc ")) {
      KeyClaim claim = inTransaction(new RecordId(tenant, key().key()), fingerprint("first"));
      assertThat(database().<ClaimResult>commit(em -> store(em).claim(claim, CLAIM_WAIT)))
          .isInstanceOf(ClaimResult.Claimed.class);
    }
  }
}
