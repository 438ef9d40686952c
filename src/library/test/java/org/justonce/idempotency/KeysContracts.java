package org.justonce.idempotency;

import org.junit.jupiter.api.Nested;
import org.justonce.idempotency.administration.IdempotencyRecordsTest;
import org.justonce.idempotency.claim.IdempotencyStoreTest;
import org.justonce.idempotency.claim.RecordPurgeContract;
import org.justonce.idempotency.claim.SharedClaimRaceContract;
import org.justonce.idempotency.claim.SkippingLeaseContract;

/** Groups the idempotency store tests, to run them on databases that only the library supports. */
@SuppressWarnings("ClassCanBeStatic") // JUnit runs inner classes only
abstract class KeysContracts {

  @Nested
  class ConcurrentClaims extends SharedClaimRaceContract {}

  @Nested
  class FailFastSwitching extends FailFastSwitchTest {}

  @Nested
  class RecordQueries extends IdempotencyRecordsTest {}

  @Nested
  class Store extends IdempotencyStoreTest {}

  @Nested
  class LeaseRenewals extends SkippingLeaseContract {}

  @Nested
  class Results extends OnceTest {}

  @Nested
  class Purges extends RecordPurgeContract {}
}
