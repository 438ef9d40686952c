package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;

/** What operators find of messages, on any database. */
@OnEachDatabase
class MessageQueriesTest {

  private static final MessageFilter ALL = new MessageFilter(null, null, null, null);

  private TestDatabase database;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM inbox");
    database.execute("DELETE FROM message_failure");
  }

  private void take(String consumer, String messageId, String day) {
    database.execute(
        """
        INSERT INTO inbox (consumer, message_id, body_hash, received_at)
        VALUES ('%s', '%s', 'hash', '%s 10:00:00')"""
            .formatted(consumer, messageId, day));
  }

  private void fail(String consumer, String messageId, String bodyHash, String day) {
    database.execute(
        """
        INSERT INTO message_failure
        (consumer, message_id, body_hash, delivery_count, reason, failed_at)
        VALUES ('%s', '%s', '%s', 3, 'broken', '%s 10:00:00')"""
            .formatted(consumer, messageId, bodyHash, day));
  }

  private List<String> taken(MessageFilter filter) {
    return database.commit(
        em ->
            new MessageQueries(em)
                .taken(filter, null, 10).stream()
                    .map(message -> message.consumer() + " " + message.messageId())
                    .toList());
  }

  private List<String> failed(MessageFilter filter) {
    return database.commit(
        em ->
            new MessageQueries(em)
                .failed(filter, null, 10).stream()
                    .map(
                        message ->
                            "%s %s %s"
                                .formatted(
                                    message.consumer(), message.messageId(), message.bodyHash()))
                    .toList());
  }

  @Test
  void messagesThatHaveTakenEffectAreFoundByConsumerIdAndTimeTheNewestFirst() {
    take("queue", "m1", "2026-01-01");
    take("hook", "m1", "2026-01-02");
    take("queue", "m2", "2026-01-03");
    assertThat(taken(ALL)).containsExactly("queue m2", "hook m1", "queue m1");
    assertThat(taken(new MessageFilter("queue", null, null, null)))
        .containsExactly("queue m2", "queue m1");
    assertThat(taken(new MessageFilter(null, "m1", null, null)))
        .containsExactly("hook m1", "queue m1");
    assertThat(taken(new MessageFilter("queue", "m1", null, null))).containsExactly("queue m1");
    assertThat(
            taken(
                new MessageFilter(
                    null,
                    null,
                    Instant.parse("2026-01-01T10:00:00Z"),
                    Instant.parse("2026-01-03T10:00:00Z"))))
        .containsExactly("hook m1");
  }

  @Test
  void failuresAreFoundWithTheirReasonThoseThatFailedLastFirst() {
    fail("queue", "m1", "", "2026-01-01");
    fail("queue", "m1", "other", "2026-01-02");
    fail("hook", "m2", "hash", "2026-01-03");
    assertThat(failed(ALL)).containsExactly("hook m2 hash", "queue m1 other", "queue m1 ");
    assertThat(failed(new MessageFilter("queue", "m1", null, null)))
        .containsExactly("queue m1 other", "queue m1 ");
    assertThat(failed(new MessageFilter(null, null, null, Instant.parse("2026-01-02T10:00:00Z"))))
        .containsExactly("queue m1 ");
    FailedMessage last = database.commit(em -> new MessageQueries(em).failed(ALL, null, 1)).get(0);
    assertThat(last)
        .isEqualTo(
            new FailedMessage(
                "hook", "m2", "hash", 3, "broken", Instant.parse("2026-01-03T10:00:00Z")));
  }

  /** Those of one instant are told apart by their names. */
  @Test
  void pagesLeadThroughAllOnce() {
    for (String consumer : List.of("a", "b")) {
      for (String messageId : List.of("m1", "m2")) {
        for (String hash : List.of("", "h")) {
          fail(consumer, messageId, hash, "2026-01-02");
        }
        take(consumer, messageId, "2026-01-02");
      }
    }
    fail("a", "m0", "", "2026-01-03");
    fail("b", "m0", "", "2026-01-01");
    take("z", "m0", "2026-01-03");
    take("a", "m0", "2026-01-01");
    List<MessageCursor> failures = new ArrayList<>();
    List<MessageCursor> entries = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      MessageCursor afterFailure = last(failures);
      MessageCursor afterEntry = last(entries);
      database.run(
          em -> {
            MessageQueries messages = new MessageQueries(em);
            messages.failed(ALL, afterFailure, 1).forEach(one -> failures.add(one.cursor()));
            messages.taken(ALL, afterEntry, 1).forEach(one -> entries.add(one.cursor()));
          });
    }
    assertThat(failures).hasSize(10).doesNotHaveDuplicates();
    assertThat(failures).isEqualTo(all(em -> em.failed(ALL, null, 20), FailedMessage::cursor));
    assertThat(entries).hasSize(6).doesNotHaveDuplicates();
    assertThat(entries).isEqualTo(all(em -> em.taken(ALL, null, 20), TakenMessage::cursor));
  }

  private static MessageCursor last(List<MessageCursor> seen) {
    if (seen.isEmpty()) {
      return null;
    }
    MessageCursor last = seen.get(seen.size() - 1);
    return MessageCursor.decode(last.encode()).orElseThrow();
  }

  private <T> List<MessageCursor> all(
      java.util.function.Function<MessageQueries, List<T>> query,
      java.util.function.Function<T, MessageCursor> cursor) {
    return database.commit(em -> query.apply(new MessageQueries(em))).stream().map(cursor).toList();
  }
}
