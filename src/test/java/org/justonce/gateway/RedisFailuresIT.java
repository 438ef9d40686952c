package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.gateway.GatewayStoreContract.CLAIMED;
import static org.justonce.gateway.GatewayStoreContract.FIRST;
import static org.justonce.gateway.GatewayStoreContract.LONG;
import static org.justonce.gateway.GatewayStoreContract.RUNNING;
import static org.justonce.gateway.GatewayStoreContract.answer;
import static org.justonce.gateway.GatewayStoreContract.answerOf;
import static org.justonce.gateway.GatewayStoreContract.claim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.idempotency.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.KeyClaim;
import org.justonce.idempotency.RecordId;
import org.justonce.it.rig.RedisProcess;
import org.justonce.platform.ProblemException;
import redis.clients.jedis.Jedis;

/**
 * The keys of a node while a real Redis fails. No request is let through, and no answer is lost.
 */
@Tag("proof")
@Tag("not-per-server")
class RedisFailuresIT {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration LEASE = Duration.ofMinutes(10);

  private final RecordId answered = new RecordId("acme", "answered");
  private final RecordId running = new RecordId("acme", "running");
  private final RecordId fresh = new RecordId("acme", "fresh");
  private final KeyClaim owner = claim(running, FIRST, LEASE, LONG);
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private GatewayStore store;
  private HeldKeys keys;

  @AfterEach
  void close() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  @Test
  void aKilledRedisRefusesAndGetsTheMissedAnswerWhenItIsBack() {
    RedisProcess redis = keep(RedisProcess.start());
    begin(redis.url("redis"), 0);
    redis.kill();
    assertNothingPassesAndTheAnswerWaits();
    redis.restart();
    assertAllIsThere();
  }

  @Test
  void aRestartIsNotNoticedByRequestsThatComeAfterIt() {
    RedisProcess redis = keep(RedisProcess.start());
    begin(redis.url("redis"), 0);
    redis.kill();
    redis.restart();
    assertThat(answerOf(store, answered)).isEqualTo("first");
  }

  /** It runs the claim that was given up when it goes on; that key must not stay held. */
  @Test
  void aPausedRedisRefusesAndHoldsNoKeyForNobodyAfterwards() {
    RedisProcess redis = keep(RedisProcess.start());
    begin(redis.url("redis"), 0);
    redis.pause();
    assertNothingPassesAndTheAnswerWaits();
    redis.resume();
    assertAllIsThere();
  }

  @Test
  void aNodeStartsBeforeItsRedis() {
    RedisProcess redis = keep(RedisProcess.start());
    RedisProcess replica = keep(redis.startReplica());
    RedisProcess sentinel = keep(redis.startSentinel());
    sentinel.kill();
    open(sentinel.url("redis-sentinel") + "/keys", 1);
    assertRefused(
        () -> keys.claim(claim(fresh, FIRST).takingNothingOver()), "idempotency-unavailable");
    sentinel.restart();
    awaitClaimed(claim(running, FIRST));
    assertThat(replica.ask(Jedis::dbSize)).isPositive();
  }

  @Test
  void aReplicaThatSentinelsPromoteHasEveryKey() {
    RedisProcess primary = keep(RedisProcess.start());
    keep(primary.startReplica());
    RedisProcess sentinel = keep(primary.startSentinel());
    begin(sentinel.url("redis-sentinel") + "/keys/2", 1);
    primary.kill();
    assertNothingPassesAndTheAnswerWaits();
    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .until(() -> store.find(answered).isPresent());
    assertRefused(
        () -> keys.claim(claim(fresh, FIRST).takingNothingOver()), "idempotency-unavailable");
    // the sentinel makes it the replica that the new primary lacks
    primary.restart();
    assertAllIsThere();
  }

  @Test
  void aClusterGoesOnWithTheReplicaOfALostPrimary() {
    List<RedisProcess> nodes = RedisProcess.startCluster(3);
    nodes.forEach(this::keep);
    open(nodes.get(0).url("redis-cluster"), 0);
    List<RecordId> many =
        IntStream.range(0, 30).mapToObj(i -> new RecordId("acme", "k" + i)).toList();
    many.forEach(key -> answerWith(key, key.key()));
    long ofTheFirst = nodes.get(0).ask(Jedis::dbSize);
    assertThat(ofTheFirst).isPositive();
    await().atMost(PATIENCE).until(() -> nodes.get(3).ask(Jedis::dbSize) == ofTheFirst);

    nodes.get(0).kill();

    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .untilAsserted(
            () -> many.forEach(key -> assertThat(answerOf(store, key)).isEqualTo(key.key())));
  }

  @Test
  void aFullRedisTakesNoNewKeyButReplaysAndStoresWhatRuns() {
    RedisProcess redis = keep(RedisProcess.start());
    begin(redis.url("redis"), 0);
    redis.ask(operator -> operator.configSet("maxmemory", "1"));

    assertRefused(
        () -> keys.claim(claim(fresh, FIRST).takingNothingOver()), "idempotency-unavailable");
    assertThat(store.renew(List.of(owner))).isEmpty();
    assertThat(keys.complete(owner, answer("second"))).isEmpty();
    assertThat(answerOf(store, answered)).isEqualTo("first");

    redis.ask(operator -> operator.configSet("maxmemory", "100mb"));
    assertAllIsThere();
  }

  @Test
  void aRedisThatMayEvictKeysIsRefused() {
    RedisProcess redis =
        keep(RedisProcess.start("maxmemory 100mb", "maxmemory-policy volatile-lru"));
    open(redis.url("redis"), 0);
    assertThatThrownBy(() -> store.claim(claim(fresh, FIRST)))
        .isInstanceOf(StoreDownException.class)
        .hasMessageContaining("maxmemory-policy to noeviction");
  }

  @Test
  void whatARedisHasForgottenOfRunningRequestsIsWrittenAgain() {
    RedisProcess redis = keep(RedisProcess.start());
    begin(redis.url("redis"), 0);
    redis.ask(Jedis::flushAll);
    keys.renewAndRetry();
    assertThat(store.claim(claim(running, FIRST))).isEqualTo(RUNNING);
    redis.ask(Jedis::flushAll);
    assertThat(keys.complete(owner, answer("second"))).isEmpty();
    assertThat(answerOf(store, running)).isEqualTo("second");
  }

  @Test
  void aClockThatJumpsBeyondALeaseGivesNoKeyTwoAnswers() {
    RedisProcess redis = keep(RedisProcess.startWithOwnClock());
    begin(redis.url("redis"), 0);
    redis.skew(LEASE.multipliedBy(2));
    assertThat(store.claim(claim(running, FIRST).takingNothingOver()))
        .isEqualTo(new ClaimResult.Abandoned());
    keys.renewAndRetry();
    assertThat(store.claim(claim(running, FIRST))).isEqualTo(RUNNING);

    redis.skew(LEASE.multipliedBy(4));
    KeyClaim successor = claim(running, FIRST);
    assertThat(store.claim(successor)).isEqualTo(CLAIMED);
    store.complete(successor, answer("the successor's"));

    assertThat(keys.complete(owner, answer("late")).orElseThrow().body())
        .asString(UTF_8)
        .isEqualTo("the successor's");
    assertThat(answerOf(store, answered)).isEqualTo("first");
  }

  @Test
  void aClockThatJumpsBackLosesNothing() {
    RedisProcess redis = keep(RedisProcess.startWithOwnClock());
    begin(redis.url("redis"), 0);
    redis.skew(Duration.ofDays(-2));
    keys.renewAndRetry();
    assertThat(store.claim(claim(running, FIRST))).isEqualTo(RUNNING);
    assertThat(keys.complete(owner, answer("second"))).isEmpty();
    assertAllIsThere();
  }

  private void open(String url, int replicas) {
    store =
        keep(
            new RedisStore(
                RedisSettings.of(url, Optional.of(RedisProcess.PASSWORD), replicas),
                Optional.empty()));
    keys = new HeldKeys(store);
  }

  /** With one key that is answered and one that runs. */
  private void begin(String url, int replicas) {
    open(url, replicas);
    answerWith(answered, "first");
    awaitClaimed(owner);
  }

  private void answerWith(RecordId key, String body) {
    KeyClaim claim = claim(key, FIRST);
    patiently(() -> store.claim(claim).equals(CLAIMED));
    patiently(() -> store.complete(claim, answer(body)));
  }

  private void awaitClaimed(KeyClaim claim) {
    patiently(() -> store.claim(claim).equals(CLAIMED));
    assertThat(keys.claim(claim)).isEqualTo(CLAIMED);
  }

  /** A busy machine, and a replica that has just begun, may miss a timeout. */
  private static void patiently(Callable<Boolean> step) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .until(step);
  }

  private void assertNothingPassesAndTheAnswerWaits() {
    assertRefused(
        () -> keys.claim(claim(fresh, FIRST).takingNothingOver()), "idempotency-unavailable");
    assertRefused(() -> keys.complete(owner, answer("second")), "answer-not-stored");
    assertThat(keys.claim(claim(running, FIRST))).isEqualTo(RUNNING);
    assertThat(keys.pendingResponseCount()).isOne();
  }

  private void assertAllIsThere() {
    patiently(
        () -> {
          keys.renewAndRetry();
          return keys.pendingResponseCount() == 0;
        });
    assertThat(answerOf(store, answered)).isEqualTo("first");
    assertThat(answerOf(store, running)).isEqualTo("second");
    KeyClaim retry = claim(fresh, FIRST).takingNothingOver();
    patiently(
        () -> {
          keys.renewAndRetry();
          return store.claim(retry).equals(CLAIMED);
        });
  }

  private static void assertRefused(Runnable step, String code) {
    assertThatThrownBy(step::run).isInstanceOf(ProblemException.class).hasMessage(code);
  }

  private <T extends AutoCloseable> T keep(T resource) {
    opened.push(resource);
    return resource;
  }
}
