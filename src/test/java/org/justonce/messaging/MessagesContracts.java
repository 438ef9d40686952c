package org.justonce.messaging;

import org.junit.jupiter.api.Nested;

/** Runs all inbox and outbox store tests on a database that only the library supports. */
@SuppressWarnings("ClassCanBeStatic") // JUnit runs inner classes only
abstract class MessagesContracts {

  @Nested
  class Deliveries extends InboxTest {}

  @Nested
  class Counts extends MessageCountsTest {}

  @Nested
  class Queries extends MessageQueriesTest {}

  @Nested
  class Claims extends SkippingOutboxClaimsContract {}

  @Nested
  class Events extends OutboxEventsTest {}

  @Nested
  class Owners extends EventOwnerTest {}
}
