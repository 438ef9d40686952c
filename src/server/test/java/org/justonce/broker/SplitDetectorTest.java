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
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.sql.Identifiers;

/**
 * Tests that nodes detect a split brain, in which both brokers of a pair are active. A broker's
 * term is the period during which it is active.
 */
@OnEachDatabase
class SplitDetectorTest {

  private static final List<String> BOTH_BROKERS = List.of("mq1", "mq2");
  private static final Duration HOUR = Duration.ofHours(1);

  private final Set<String> activeBrokers = new HashSet<>();
  private final List<Instant> resendStartTimes = new ArrayList<>();
  private final List<SplitDetector> nodes = new ArrayList<>();
  private Instant now = Instant.parse("2020-01-01T00:00:00Z");
  private Transactions transactions;
  private BrokerTerms terms;

  @BeforeEach
  void setUp(TestDatabase database) {
    database.execute("DELETE FROM broker_term");
    database.execute("DELETE FROM outbox");
    transactions = new Transactions(database);
    Consumer<EventsInDoubt> resend = events -> resendStartTimes.add(events.from());
    terms = transactions.proxyOf(BrokerTerms.class, new BrokerTerms(transactions.database, resend));
  }

  @Test
  void rapidFailoversAreNotMistakenForASplitBrain() {
    startNode(BOTH_BROKERS);
    startNode(BOTH_BROKERS);
    for (int checks : List.of(3, 1, 1, 2, 20, 20)) {
      runChecks(checks, activeBrokers.contains("mq1") ? "mq2" : "mq1");
      insertSentEvent(now);
      assertThat(nodes).allMatch(node -> node.splitBrain().isEmpty());
    }

    assertThat(resendStartTimes).isEmpty();
  }

  @Test
  void theEventsOfTheStoppedBrokersTermAreResentOnce() {
    startNode(BOTH_BROKERS);
    startNode(BOTH_BROKERS);
    runChecks(3, "mq1");
    insertSentEvent(now);
    now = now.plus(HOUR);
    runChecks(20, "mq2");
    Instant delayedEventCreatedAt = now.minus(HOUR.dividedBy(2));
    insertSentEvent(delayedEventCreatedAt);
    now = now.plus(HOUR);

    runChecks(4, "mq1", "mq2");
    assertThat(nodes).allMatch(node -> node.splitBrain().orElseThrow().newerBroker().equals("mq1"));
    runChecks(20, "mq1", "mq2");
    assertThat(resendStartTimes).isEmpty();
    runChecks(20, "mq1");

    assertThat(resendStartTimes).containsExactly(delayedEventCreatedAt);
    assertThat(nodes).allMatch(node -> node.splitBrain().isEmpty());
  }

  @Test
  void aPrimaryThatReturnsSoonCountsAsNewerAndItsEarlierEventsAreNotResent() {
    startNode(BOTH_BROKERS);
    runChecks(3, "mq1");
    insertSentEvent(now);
    now = now.plus(HOUR);
    runChecks(1, "mq1");
    runChecks(1, "mq2");
    runChecks(4, "mq1", "mq2");
    Instant createdAt = now;
    insertSentEvent(createdAt);
    assertThat(nodes.get(0).splitBrain().orElseThrow().newerBroker()).isEqualTo("mq1");

    runChecks(20, "mq2");

    assertThat(resendStartTimes).containsExactly(createdAt);
  }

  @Test
  void aSplitIsFoundThoughEachNodeReachesOnlyOneBroker() {
    startNode(List.of("mq1"));
    startNode(List.of("mq2"));
    runChecks(3, "mq1");
    runChecks(20, "mq1", "mq2");
    Instant createdAt = now;
    insertSentEvent(createdAt);
    assertThat(nodes).allMatch(node -> node.splitBrain().isPresent());
    assertThat(resendStartTimes).isEmpty();

    runChecks(20, "mq1");

    assertThat(resendStartTimes).containsExactly(createdAt);
  }

  @Test
  void theNextNodeResendsAfterASplitThatEndedWhileNoNodeRan() {
    startNode(BOTH_BROKERS);
    runChecks(4, "mq1", "mq2");
    Instant createdAt = now;
    insertSentEvent(createdAt);
    nodes.clear();
    now = now.plus(HOUR);

    startNode(BOTH_BROKERS);
    runChecks(20, "mq2");

    assertThat(resendStartTimes).containsExactly(createdAt);
  }

  @Test
  void anOutageOfTheDatabaseDoesNotEndASplit() {
    startNode(List.of("mq1"));
    startNode(List.of("mq2"));
    runChecks(4, "mq1", "mq2");
    insertSentEvent(now);
    now = now.plus(HOUR);

    runChecks(4, "mq1", "mq2");

    assertThat(resendStartTimes).isEmpty();
  }

  private void startNode(List<String> reachable) {
    nodes.add(
        new SplitDetector(
            BOTH_BROKERS,
            broker -> reachable.contains(broker) && activeBrokers.contains(broker),
            terms,
            () -> now));
  }

  /** Lets each node check this many times while exactly these brokers are active. */
  private void runChecks(int checks, String... brokers) {
    activeBrokers.clear();
    activeBrokers.addAll(List.of(brokers));
    for (int i = 0; i < checks; i++) {
      for (SplitDetector node : nodes) {
        now = now.plusSeconds(2);
        node.check();
      }
    }
  }

  private void insertSentEvent(Instant createdAt) {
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
