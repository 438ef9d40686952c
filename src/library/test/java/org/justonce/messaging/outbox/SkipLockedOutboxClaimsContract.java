package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.TestDatabase;

/** Tests how relays claim (lease) outbox events for sending on a database with SKIP LOCKED. */
public abstract class SkipLockedOutboxClaimsContract extends OutboxClaimsContract {

  /** An event's row stays locked when a relay's node pauses or dies while claiming the event. */
  @Test
  void aLockedFirstEventDoesNotBlockClaimsOfUnrelatedEvents(TestDatabase database) {
    OutboxRows outbox = new OutboxRows(database);
    outbox.append("e1", "a", 1);
    outbox.append("e2", "b", 1);
    database.rollBack(
        em -> {
          Duration lease = Duration.ofMinutes(10);
          assertThat(new OutboxClaims(em).claim("paused", lease, OutboxClaims.START, 1).streams())
              .hasSize(1);
          assertThat(outbox.claimed("other", lease, 100)).containsExactly(List.of("e2"));
          return null;
        });
    assertThat(outbox.claimed("other", Duration.ofMinutes(10), 100)).containsExactly(List.of("e1"));
  }
}
