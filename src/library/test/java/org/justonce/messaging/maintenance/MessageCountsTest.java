package org.justonce.messaging.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.maintenance.MessageCounts.Counted;
import org.justonce.messaging.outbox.OutboxRows;

/** What the figures of the outbox count, on any database. */
@OnEachDatabase
public class MessageCountsTest {

  private TestDatabase database;
  private OutboxRows outbox;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM outbox");
    outbox = new OutboxRows(database);
  }

  private Counted count() {
    return database.commit(em -> new MessageCounts(em).count());
  }

  private void appendLongAgo(String id, String stream, int sequence) {
    outbox.append(id, stream, sequence);
    database.execute(
        "UPDATE outbox SET created_at = '2026-01-01 00:00:00' WHERE id = '%s'".formatted(id));
  }

  @Test
  void anEmptyOutboxHasNothingThatWaitsOrIsParked() {
    Counted counted = count();
    assertThat(counted.waitingEvents()).isZero();
    assertThat(counted.parkedEvents()).isZero();
    assertThat(counted.oldestWaitingSeconds()).isZero();
  }

  @Test
  void parkedEventsAndTheirSuccessorsCountAsParkedAndDoNotAge() {
    appendLongAgo("e1", "a", 1);
    appendLongAgo("e2", "a", 2);
    appendLongAgo("e3", "a", 3);
    appendLongAgo("e4", "b", 1);
    outbox.append("e5", "c", 1);
    assertThat(count().waitingEvents()).isEqualTo(5);
    outbox.park("e1");
    outbox.park("e3");
    outbox.park("e4");
    Counted counted = count();
    assertThat(counted.parkedEvents()).isEqualTo(4);
    assertThat(counted.waitingEvents()).isEqualTo(1);
    assertThat(counted.oldestWaitingSeconds()).isLessThan(86_400);

    outbox.retry("e1");
    counted = count();
    assertThat(counted.parkedEvents()).isEqualTo(2);
    assertThat(counted.waitingEvents()).isEqualTo(3);
    assertThat(counted.oldestWaitingSeconds()).isGreaterThan(86_400);
  }

  @Test
  void whatIsSentIsNeither() {
    outbox.append("e1", "a", 1);
    outbox.markSent(List.of(new WaitingEvent("e1", "a", 1, "test", "", null)));
    assertThat(count().waitingEvents()).isZero();
  }
}
