package org.justonce.idempotency;

import org.junit.jupiter.api.Nested;

/** Groups all idempotency store tests, for databases that the library supports but not the WAR. */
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
  class Purges extends RecordPurgeContract {}
}
