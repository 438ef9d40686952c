package org.justonce.idempotency;

import org.junit.jupiter.api.Nested;

/** Runs all idempotency store tests on a database that only the library supports. */
@SuppressWarnings("ClassCanBeStatic") // JUnit runs inner classes only
abstract class KeysContracts {

  @Nested
  class Races extends SharedClaimRaceContract {}

  @Nested
  class Switch extends FailFastSwitchTest {}

  @Nested
  class Lists extends IdempotencyRecordsTest {}

  @Nested
  class Store extends IdempotencyStoreTest {}

  @Nested
  class Renewals extends SkippingLeaseContract {}

  @Nested
  class Purges extends RecordPurgeContract {}
}
