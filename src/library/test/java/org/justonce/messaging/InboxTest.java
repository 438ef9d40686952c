package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.dialect.PurgeRule;
import org.justonce.dialect.PurgedBatch;
import org.justonce.fixture.FakeTransactionRegistry;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Product;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.maintenance.MessagePurge;
import org.justonce.platform.Database;
import org.justonce.sql.Purge;

/** What the inbox promises, on any database. The effect is a product of the message's name. */
@OnEachDatabase
class InboxTest {

  private static final int RIVALS = 8;
  private static final int DELIVERIES = 40;

  /** By which every message is old at once. */
  private static final PurgeRule ALL_ARE_OLD = MessagePurge.oldMessages(Duration.ZERO);

  private final String id = UUID.randomUUID().toString();
  private final Delivery delivery = new Delivery("payment-results", id, "{\"a\":1}");
  @AutoClose private final Rivals rivals = new Rivals();
  private TestDatabase database;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM inbox");
  }

  @Test
  void aFirstDeliveryTakesEffectAndItsResultComesBack() {
    assertThat(receive(delivery)).contains("effect");
    assertThat(effects()).isOne();
    assertThat(rows()).isOne();
  }

  @Test
  void aSecondDeliveryOfTheMessageHasNoEffect() {
    receive(delivery);
    assertThat(receive(new Delivery("payment-results", id, "{\"a\":1}"))).isEmpty();
    assertThat(effects()).isOne();
    assertThat(rows()).isOne();
  }

  @Test
  void theSameIdWithAnotherBodyIsNeverSwallowed() {
    receive(delivery);
    for (String body : List.of("{\"a\":2}", "{\"a\":1} ", "")) {
      assertThatThrownBy(() -> receive(new Delivery("payment-results", id, body)))
          .isInstanceOf(MessageIdReusedException.class)
          .hasMessageContaining(id);
    }
    assertThat(receive(delivery)).isEmpty();
    assertThat(effects()).isOne();
  }

  @Test
  void idsOfOtherConsumersAndOfOtherCaseAreOtherIds() {
    receive(delivery);
    assertThat(runOnly(new Delivery("webhook:demo", id, "{\"a\":2}"))).isPresent();
    assertThat(runOnly(new Delivery("payment-results", id.toUpperCase() + "X", "b"))).isPresent();
    assertThat(runOnly(new Delivery("payment-results", id.toUpperCase() + "x", "b"))).isPresent();
  }

  /** MySQL and Derby roll back the loser of a deadlock, and let it go on in a new transaction. */
  @Test
  void anEffectThatGoesOnAfterTheDatabaseHasRolledBackIsNoSuccess() {
    assertThatThrownBy(
            () ->
                database.commit(
                    em ->
                        inbox(em)
                            .once(
                                delivery,
                                () -> {
                                  try {
                                    em.unwrap(Connection.class).rollback();
                                  } catch (SQLException e) {
                                    throw new AssertionError(e);
                                  }
                                  return effect(em);
                                })))
        .hasMessageContaining("its transaction was rolled back");
    assertThat(effects()).isZero();
  }

  @Test
  void anEffectThatThrowsLeavesNeitherRowNorEffectAndTheNextDeliveryTriesAgain() {
    assertThatThrownBy(
            () ->
                database.run(
                    em ->
                        inbox(em)
                            .once(
                                delivery,
                                () -> {
                                  effect(em);
                                  em.flush();
                                  throw new IllegalStateException("failed");
                                })))
        .hasMessage("failed");
    assertThat(rows()).isZero();
    assertThat(effects()).isZero();
    assertThat(receive(delivery)).contains("effect");
    assertThat(effects()).isOne();
  }

  @Test
  void aDeliveryWhoseTransactionIsRolledBackIsDeliveredAgain() {
    database.rollBack(em -> inbox(em).once(delivery, () -> effect(em)));
    assertThat(rows()).isZero();
    assertThat(receive(delivery)).contains("effect");
  }

  @Test
  void idsAndBodiesMayBeAsLongAsTheyMay() {
    Delivery large = new Delivery("c".repeat(64), "é".repeat(219) + id, "x".repeat(1 << 20));
    assertThat(runOnly(large)).isPresent();
    assertThat(runOnly(large)).isEmpty();
  }

  @Test
  void anIdOrConsumerWithHalfASurrogatePairIsRejected() {
    for (Delivery broken :
        List.of(new Delivery("c", id + "\ud83d", "b"), new Delivery("c\ude00", id, "b"))) {
      assertThatThrownBy(() -> runOnly(broken)).isInstanceOf(UnusableMessageException.class);
    }
    assertThat(runOnly(new Delivery("c", id + "😀", "b"))).isPresent();
  }

  /** PostgreSQL tells the two ids apart, and Derby cannot. */
  @Test
  void anIdThatDiffersByATrailingSpaceIsNeverDroppedAsADuplicate() {
    assertThat(runOnly(new Delivery("c", id + " ", "b"))).isPresent();
    try {
      assertThat(runOnly(new Delivery("c", id, "b"))).isPresent();
    } catch (MessageIdReusedException e) {
      assertThat(e).hasMessageContaining(id);
    }
  }

  @Test
  void ofConcurrentDeliveriesExactlyOneTakesEffect() {
    List<Optional<String>> results = rivals.race(RIVALS, () -> receive(delivery));
    assertThat(results).filteredOn(Optional::isPresent).hasSize(1);
    assertThat(effects()).isOne();
    assertThat(rows()).isOne();
  }

  @Test
  void aConcurrentDeliveryWaitsAndIsADuplicateOnceTheFirstHasCommitted() {
    Future<Optional<String>> second =
        database.commit(
            em -> {
              inbox(em).once(delivery, () -> effect(em));
              return receiveMeanwhile();
            });
    assertThat(Rivals.result(second)).isEmpty();
    assertThat(effects()).isOne();
  }

  @Test
  void aConcurrentDeliveryTakesThePlaceOfAFirstThatRollsBack() {
    Future<Optional<String>> second =
        database.rollBack(
            em -> {
              inbox(em).once(delivery, () -> "first");
              return receiveMeanwhile();
            });
    assertThat(Rivals.result(second)).contains("effect");
    assertThat(effects()).isOne();
  }

  @Test
  void aDeliveryThatMeetsThePurgeOfItsMessageIsThatOfANewMessage() {
    runOnly(delivery);
    Future<Optional<String>> again =
        database.commit(
            em -> {
              assertThat(purgeIn(em)).isOne();
              return receiveMeanwhile();
            });
    assertThat(Rivals.result(again)).contains("effect");
    assertThat(effects()).isOne();
    assertThat(rows()).isOne();
  }

  @Test
  void aDeliveryThatMeetsAPurgeThatRollsBackIsADuplicate() {
    runOnly(delivery);
    Future<Optional<String>> again =
        database.rollBack(
            em -> {
              assertThat(purgeIn(em)).isOne();
              return receiveMeanwhile();
            });
    assertThat(Rivals.result(again)).isEmpty();
    assertThat(effects()).isZero();
    assertThat(rows()).isOne();
  }

  /** Each row stands for one effect, and each effect for one row that is there or was purged. */
  @Test
  void noEffectIsLostOrDoubledThoughItsMessageIsPurgedAndDeliveredAllTheTime() {
    AtomicInteger arrivals = new AtomicInteger();
    AtomicInteger running = new AtomicInteger(RIVALS);
    AtomicLong purgedSoFar = new AtomicLong();
    Future<Long> purge =
        rivals.start(
            () -> {
              while (running.get() > 0 && !Thread.currentThread().isInterrupted()) {
                purgedSoFar.addAndGet(purge());
              }
              return purgedSoFar.get();
            });
    List<Long> effects =
        rivals.race(
            RIVALS,
            () -> {
              try {
                // however late the purge begins, it meets deliveries
                return IntStream.iterate(
                        0,
                        i -> i < DELIVERIES || (purgedSoFar.get() <= 1 && !purge.isDone()),
                        i -> i + 1)
                    .filter(i -> receiveAs(id + "-" + arrivals.incrementAndGet()).isPresent())
                    .count();
              } finally {
                running.decrementAndGet();
              }
            });
    long counted = effects.stream().mapToLong(Long::longValue).sum();
    long purged = Rivals.result(purge);
    assertThat(counted).isEqualTo(purged + rows());
    assertThat(database.number("SELECT count(*) FROM product WHERE sku LIKE '" + id + "-%'"))
        .isEqualTo(counted);
    assertThat(purged).as("or nothing was purged meanwhile").isGreaterThan(1);
  }

  /** Delivers the message with an effect of that name. */
  private Optional<String> receiveAs(String effect) {
    return database.commit(
        em ->
            inbox(em)
                .once(
                    delivery,
                    () -> {
                      em.persist(new Product(effect, "EUR", 1, 1));
                      return effect;
                    }));
  }

  /** As the application does it: each batch in a transaction of its own. */
  private long purge() {
    Database inOwnTransactions =
        new Database() {
          @Override
          public PurgedBatch purge(PurgeRule rule, Timestamp from, int limit) {
            return database.commit(em -> new Database(em).purge(rule, from, limit));
          }
        };
    return new Purge(inOwnTransactions).run(ALL_ARE_OLD, 1, Duration.ZERO);
  }

  private static int purgeIn(EntityManager em) {
    return new Database(em).purge(ALL_ARE_OLD, null, 1).deleted();
  }

  private Future<Optional<String>> receiveMeanwhile() {
    Future<Optional<String>> waiting = rivals.start(() -> receive(delivery));
    await().until(database::someoneWaitsForALock);
    return waiting;
  }

  private Optional<String> receive(Delivery received) {
    return database.commit(em -> inbox(em).once(received, () -> effect(em)));
  }

  private Optional<String> runOnly(Delivery received) {
    return database.commit(em -> inbox(em).once(received, () -> "run"));
  }

  private static Inbox inbox(EntityManager em) {
    return new Inbox(new InboxStore(em), new EffectTransaction(), new FakeTransactionRegistry());
  }

  private String effect(EntityManager em) {
    em.persist(new Product(id, "EUR", 1, 1));
    return "effect";
  }

  private long effects() {
    return database.number("SELECT count(*) FROM product WHERE sku = '" + id + "'");
  }

  private long rows() {
    return database.number("SELECT count(*) FROM inbox WHERE message_id = '" + id + "'");
  }
}
