package org.justonce.messaging;

import org.junit.jupiter.api.Nested;

/** All contracts of this layer, for a database that only the library supports. */
@SuppressWarnings("ClassCanBeStatic") // JUnit runs inner classes only
abstract class MessagesContracts {

  @Nested
  class Deliveries extends InboxContract {}

  @Nested
  class Counts extends MessageCountsContract {}

  @Nested
  class Queries extends MessageQueriesContract {}

  @Nested
  class Claims extends SkippingOutboxClaimsContract {}

  @Nested
  class Events extends OutboxEventsContract {}

  @Nested
  class Owners extends EventOwnerContract {}
}
