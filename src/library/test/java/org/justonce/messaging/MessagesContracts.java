package org.justonce.messaging;

import org.junit.jupiter.api.Nested;
import org.justonce.messaging.maintenance.MessageCountsTest;
import org.justonce.messaging.outbox.EventOwnerTest;
import org.justonce.messaging.outbox.SkipLockedOutboxClaimsContract;

/** Runs the inbox and outbox tests on a database that the library supports but the WAR does not. */
@SuppressWarnings("ClassCanBeStatic") // JUnit runs inner classes only
abstract class MessagesContracts {

  @Nested
  class Deliveries extends InboxTest {}

  @Nested
  class Counts extends MessageCountsTest {}

  @Nested
  class Queries extends MessageQueriesTest {}

  @Nested
  class Claims extends SkipLockedOutboxClaimsContract {}

  @Nested
  class Events extends OutboxEventsTest {}

  @Nested
  class Order extends OrderedMessagesTest {}

  @Nested
  class Owners extends EventOwnerTest {}
}
