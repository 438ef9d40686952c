package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.platform.Identifiers;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.TestDatabase;
import org.justonce.platform.Transactions;

/** Nodes detect together that both brokers of a pair are active (a split brain). */
@OnEachDatabase
class SplitDetectorTest {

  private static final List<String> BOTH = List.of("mq1", "mq2");
  private static final Duration HOUR = Duration.ofHours(1);

  private final Set<String> active = new HashSet<>();
  private final List<Instant> resentFrom = new ArrayList<>();
  private final List<SplitDetector> nodes = new ArrayList<>();
  private Instant now = Instant.parse("2020-01-01T00:00:00Z");
  private Transactions transactions;
  private BrokerTerms terms;

  @BeforeEach
  void use(TestDatabase database) {
    database.execute("DELETE FROM broker_term");
    database.execute("DELETE FROM outbox");
    transactions = new Transactions(database);
    Consumer<EventsInDoubt> resend = events -> resentFrom.add(events.from());
    terms = transactions.managed(BrokerTerms.class, new BrokerTerms(transactions.database, resend));
  }

  @Test
  void failoversAreNoSplitHoweverFastTheyCome() {
    startNode(BOTH);
    startNode(BOTH);
    for (int checks : List.of(3, 1, 1, 2, 20, 20)) {
      runChecks(checks, active.contains("mq1") ? "mq2" : "mq1");
      send(now);
      assertThat(nodes).allMatch(node -> node.split().isEmpty());
    }

    assertThat(resentFrom).isEmpty();
  }

  @Test
  void theEventsOfTheStoppedBrokersTermAreResentOnce() {
    startNode(BOTH);
    startNode(BOTH);
    runChecks(3, "mq1");
    send(now);
    now = now.plus(HOUR);
    runChecks(20, "mq2");
    Instant waitedForLong = now.minus(HOUR.dividedBy(2));
    send(waitedForLong);
    now = now.plus(HOUR);

    runChecks(4, "mq1", "mq2");
    assertThat(nodes).allMatch(node -> node.split().orElseThrow().newer().equals("mq1"));
    runChecks(20, "mq1", "mq2");
    assertThat(resentFrom).isEmpty();
    runChecks(20, "mq1");

    assertThat(resentFrom).containsExactly(waitedForLong);
    assertThat(nodes).allMatch(node -> node.split().isEmpty());
  }

  @Test
  void aPrimaryThatReturnsSoonCountsAsNewerAndItsEarlierEventsAreNotResent() {
    startNode(BOTH);
    runChecks(3, "mq1");
    send(now);
    now = now.plus(HOUR);
    runChecks(1, "mq1");
    runChecks(1, "mq2");
    runChecks(4, "mq1", "mq2");
    Instant created = now;
    send(created);
    assertThat(nodes.get(0).split().orElseThrow().newer()).isEqualTo("mq1");

    runChecks(20, "mq2");

    assertThat(resentFrom).containsExactly(created);
  }

  @Test
  void aSplitIsFoundThoughEachNodeReachesOnlyOneBroker() {
    startNode(List.of("mq1"));
    startNode(List.of("mq2"));
    runChecks(3, "mq1");
    runChecks(20, "mq1", "mq2");
    Instant created = now;
    send(created);
    assertThat(nodes).allMatch(node -> node.split().isPresent());
    assertThat(resentFrom).isEmpty();

    runChecks(20, "mq1");

    assertThat(resentFrom).containsExactly(created);
  }

  @Test
  void theNextNodeResendsAfterASplitThatEndedWhileNoNodeRan() {
    startNode(BOTH);
    runChecks(4, "mq1", "mq2");
    Instant created = now;
    send(created);
    nodes.clear();
    now = now.plus(HOUR);

    startNode(BOTH);
    runChecks(20, "mq2");

    assertThat(resentFrom).containsExactly(created);
  }

  @Test
  void anOutageOfTheDatabaseDoesNotEndASplit() {
    startNode(List.of("mq1"));
    startNode(List.of("mq2"));
    runChecks(4, "mq1", "mq2");
    send(now);
    now = now.plus(HOUR);

    runChecks(4, "mq1", "mq2");

    assertThat(resentFrom).isEmpty();
  }

  private void startNode(List<String> reachable) {
    nodes.add(
        new SplitDetector(
            BOTH,
            broker -> reachable.contains(broker) && active.contains(broker),
            terms,
            () -> now));
  }

  /** Lets each node check this many times while exactly these brokers are active. */
  private void runChecks(int checks, String... brokers) {
    active.clear();
    active.addAll(List.of(brokers));
    for (int i = 0; i < checks; i++) {
      for (SplitDetector node : nodes) {
        now = now.plusSeconds(2);
        node.check();
      }
    }
  }

  private void send(Instant createdAt) {
    transactions.commit(
        () ->
            transactions.database.execute(
                """
                INSERT INTO outbox (id, stream, sequence, type, payload, created_at, sent_at)
                VALUES (?, ?, 1, 'order.placed', '{}', ?, ?)""",
                Identifiers.next(),
                Identifiers.next(),
                Timestamp.from(createdAt),
                Timestamp.from(now)));
  }
}
