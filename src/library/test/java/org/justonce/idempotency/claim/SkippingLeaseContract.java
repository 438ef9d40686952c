package org.justonce.idempotency.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.CLAIM_WAIT;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.answer;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.fingerprint;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.leased;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.store;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.RecordId;

/** Tests renewing leases (timed claims of idempotency keys) on databases with SKIP LOCKED. */
public abstract class SkippingLeaseContract extends LeaseContract {

  /** The node that was completing the locked record may have died during its commit. */
  @Test
  void aLockedRecordIsNotLostAndKeepsNoOtherLeaseFromBeingRenewed(TestDatabase database) {
    KeyClaim locked = leased(new RecordId("a", UUID.randomUUID().toString()), fingerprint("1"));
    KeyClaim other = leased(new RecordId("b", UUID.randomUUID().toString()), fingerprint("2"));
    database.run(em -> store(em).claim(locked, CLAIM_WAIT));
    database.run(em -> store(em).claim(other, CLAIM_WAIT));
    database.execute("UPDATE idempotency_record SET lease_until = created_at");
    database.rollBack(
        em -> {
          assertThat(store(em).complete(locked, answer(200, "x"))).isTrue();
          List<KeyClaim> lostClaims =
              database.commit(otherEm -> store(otherEm).renew(List.of(locked, other)));
          assertThat(lostClaims).isEmpty();
          return null;
        });
    assertThat(
            database.number(
                "SELECT count(*) FROM idempotency_record WHERE lease_until > created_at"
                    + " AND idempotency_key = '"
                    + other.id().key()
                    + "'"))
        .isOne();
  }
}
