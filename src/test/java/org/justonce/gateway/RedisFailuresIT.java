package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.gateway.GatewayStoreContract.CLAIMED;
import static org.justonce.gateway.GatewayStoreContract.ONE_HOUR;
import static org.justonce.gateway.GatewayStoreContract.REQUEST;
import static org.justonce.gateway.GatewayStoreContract.RUNNING;
import static org.justonce.gateway.GatewayStoreContract.claim;
import static org.justonce.gateway.GatewayStoreContract.replayedBody;
import static org.justonce.gateway.GatewayStoreContract.response;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.it.rig.RedisProcess;
import org.justonce.platform.ProblemException;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/**
 * Tests that the gateway's idempotency store admits no duplicate and loses no response while Redis
 * fails. A request claims (leases) its key; a pending response waits in memory to be stored.
 */
@Tag("proof")
@Tag("not-per-server")
class RedisFailuresIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration LEASE = Duration.ofMinutes(10);

  private final RecordId completedKey = new RecordId("acme", "answered");
  private final RecordId runningKey = new RecordId("acme", "running");
  private final RecordId newKey = new RecordId("acme", "fresh");
  private final KeyClaim runningClaim = claim(runningKey, REQUEST, LEASE, ONE_HOUR);
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private GatewayStore store;
  private HeldKeys heldKeys;

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
  }

  @Test
  void claimsFailWhileRedisIsDeadAndThePendingResponseIsStoredLater() {
    RedisProcess redis = closeLater(RedisProcess.start());
    openWithKeys(redis.url("redis"), 0);
    redis.kill();
    assertClaimsFailAndResponseIsPending();
    redis.restart();
    assertRecoveredWithoutLoss();
  }

  @Test
  void aRestartIsNotNoticedByRequestsThatComeAfterIt() {
    RedisProcess redis = closeLater(RedisProcess.start());
    openWithKeys(redis.url("redis"), 0);
    redis.kill();
    redis.restart();
    assertThat(replayedBody(store, completedKey)).isEqualTo("first");
  }

  /** On resuming, Redis executes the claim that timed out. That key must be released. */
  @Test
  void claimsFailWhileRedisIsPausedAndLeaveNoOrphanedKey() {
    RedisProcess redis = closeLater(RedisProcess.start());
    openWithKeys(redis.url("redis"), 0);
    redis.pause();
    assertClaimsFailAndResponseIsPending();
    redis.resume();
    assertRecoveredWithoutLoss();
  }

  @Test
  void aStoreOpenedWhileTheSentinelIsDownWorksOnceItIsUp() {
    RedisProcess redis = closeLater(RedisProcess.start());
    RedisProcess replica = closeLater(redis.startReplica());
    RedisProcess sentinel = closeLater(redis.startSentinel());
    sentinel.kill();
    open(sentinel.url("redis-sentinel") + "/keys", 1);
    assertNewKeyIsRejected();
    sentinel.restart();
    awaitClaimed(claim(runningKey, REQUEST));
    assertThat(replica.execute(Jedis::dbSize)).isPositive();
  }

  @Test
  void aReplicaThatSentinelsPromoteHasEveryKey() {
    RedisProcess primary = closeLater(RedisProcess.start());
    closeLater(primary.startReplica());
    RedisProcess sentinel = closeLater(primary.startSentinel());
    openWithKeys(sentinel.url("redis-sentinel") + "/keys/2", 1);
    primary.kill();
    assertClaimsFailAndResponseIsPending();
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .until(() -> store.find(completedKey).isPresent());
    assertNewKeyIsRejected();
    // The sentinel turns the old primary into the replica that the new primary needs.
    primary.restart();
    assertRecoveredWithoutLoss();
  }

  /** The manual's recipe of three servers. Only one replica has the keys when the primary fails. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void threeServersTakeNewKeysAfterAFailoverAndLoseNone(boolean freezes) {
    RedisProcess primary = closeLater(RedisProcess.start());
    // Among equally recent replicas, the sentinels would promote this one.
    RedisProcess lagging =
        Stream.generate(() -> closeLater(primary.startReplica()))
            .limit(2)
            .min(Comparator.comparing(RedisFailuresIT::runId))
            .orElseThrow();
    List<RedisProcess> sentinels =
        Stream.generate(() -> closeLater(primary.startSentinel(2, Duration.ofSeconds(10))))
            .limit(3)
            .toList();
    for (RedisProcess sentinel : sentinels) {
      retryUntil(
          () -> {
            Map<String, String> known = sentinel.execute(jedis -> jedis.sentinelMaster("keys"));
            return known.get("num-slaves").equals("2")
                && known.get("num-other-sentinels").equals("2");
          });
    }
    lagging.execute(jedis -> jedis.configSet("masterauth", "wrong"));
    lagging.execute(jedis -> jedis.clientKill(new ClientKillParams().type(ClientType.MASTER)));
    openWithKeys(
        "%s,127.0.0.1:%d,127.0.0.1:%d/keys"
            .formatted(
                sentinels.get(0).url("redis-sentinel"),
                sentinels.get(1).port(),
                sentinels.get(2).port()),
        1);
    assertThat(lagging.execute(Jedis::dbSize)).isZero();

    sentinels.get(0).kill();
    if (freezes) {
      primary.pause();
    } else {
      primary.kill();
    }
    lagging.execute(jedis -> jedis.configSet("masterauth", RedisProcess.PASSWORD));

    assertClaimsFailAndResponseIsPending();
    assertRecoveredWithoutLoss();
    assertThat(store.fault()).isEmpty();
  }

  private static String runId(RedisProcess redis) {
    return redis.execute(Jedis::info).replaceFirst("(?s).*run_id:(\\w+).*", "$1");
  }

  @Test
  void aClusterFailsOverToTheReplicaOfALostPrimary() {
    List<RedisProcess> nodes = RedisProcess.startCluster(3);
    nodes.forEach(this::closeLater);
    open(nodes.get(0).url("redis-cluster"), 0);
    List<RecordId> ids =
        IntStream.range(0, 30).mapToObj(i -> new RecordId("acme", "k" + i)).toList();
    ids.forEach(key -> completeWith(key, key.key()));
    long firstNodeSize = nodes.get(0).execute(Jedis::dbSize);
    assertThat(firstNodeSize).isPositive();
    await().atMost(TIMEOUT).until(() -> nodes.get(3).execute(Jedis::dbSize) == firstNodeSize);

    nodes.get(0).kill();

    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .untilAsserted(
            () -> ids.forEach(key -> assertThat(replayedBody(store, key)).isEqualTo(key.key())));
  }

  @Test
  void aFullRedisRejectsNewKeysButStillReplaysAndStoresResponses() {
    RedisProcess redis = closeLater(RedisProcess.start());
    openWithKeys(redis.url("redis"), 0);
    redis.execute(jedis -> jedis.configSet("maxmemory", "1"));

    assertNewKeyIsRejected();
    assertThat(store.renew(List.of(runningClaim))).isEmpty();
    assertThat(heldKeys.complete(runningClaim, response("second"))).isEmpty();
    assertThat(replayedBody(store, completedKey)).isEqualTo("first");

    redis.execute(jedis -> jedis.configSet("maxmemory", "100mb"));
    assertRecoveredWithoutLoss();
  }

  @Test
  void aRedisThatMayEvictKeysIsRejected() {
    RedisProcess redis =
        closeLater(RedisProcess.start("maxmemory 100mb", "maxmemory-policy volatile-lru"));
    open(redis.url("redis"), 0);
    assertThatThrownBy(() -> store.claim(claim(newKey, REQUEST)))
        .isInstanceOf(StoreDownException.class)
        .hasMessageContaining("maxmemory-policy to noeviction");
  }

  @Test
  void lostRecordsOfRunningRequestsAreWrittenAgain() {
    RedisProcess redis = closeLater(RedisProcess.start());
    openWithKeys(redis.url("redis"), 0);
    redis.execute(Jedis::flushAll);
    heldKeys.renewAndRetry();
    assertThat(store.claim(claim(runningKey, REQUEST))).isEqualTo(RUNNING);
    redis.execute(Jedis::flushAll);
    assertThat(heldKeys.complete(runningClaim, response("second"))).isEmpty();
    assertThat(replayedBody(store, runningKey)).isEqualTo("second");
  }

  @Test
  void aKeyKeepsOneResponseWhenTheClockJumpsPastItsLease() {
    RedisProcess redis = closeLater(RedisProcess.startWithSettableClock());
    openWithKeys(redis.url("redis"), 0);
    redis.skew(LEASE.multipliedBy(2));
    assertThat(store.claim(claim(runningKey, REQUEST).takingNothingOver()))
        .isEqualTo(new ClaimResult.Abandoned());
    heldKeys.renewAndRetry();
    assertThat(store.claim(claim(runningKey, REQUEST))).isEqualTo(RUNNING);

    redis.skew(LEASE.multipliedBy(4));
    KeyClaim successor = claim(runningKey, REQUEST);
    assertThat(store.claim(successor)).isEqualTo(CLAIMED);
    store.complete(successor, response("the successor's"));

    assertThat(heldKeys.complete(runningClaim, response("late")).orElseThrow().body())
        .asString(UTF_8)
        .isEqualTo("the successor's");
    assertThat(replayedBody(store, completedKey)).isEqualTo("first");
  }

  @Test
  void aClockThatJumpsBackLosesNothing() {
    RedisProcess redis = closeLater(RedisProcess.startWithSettableClock());
    openWithKeys(redis.url("redis"), 0);
    redis.skew(Duration.ofDays(-2));
    heldKeys.renewAndRetry();
    assertThat(store.claim(claim(runningKey, REQUEST))).isEqualTo(RUNNING);
    assertThat(heldKeys.complete(runningClaim, response("second"))).isEmpty();
    assertRecoveredWithoutLoss();
  }

  private void open(String url, int replicas) {
    store =
        closeLater(
            new RedisStore(
                RedisSettings.of(
                    url, Optional.of(RedisProcess.PASSWORD), Optional.of(replicas), true),
                Optional.empty()));
    heldKeys = new HeldKeys(store);
  }

  /** Opens the store with one completed key and one key whose request is running. */
  private void openWithKeys(String url, int replicas) {
    open(url, replicas);
    completeWith(completedKey, "first");
    awaitClaimed(runningClaim);
  }

  private void completeWith(RecordId key, String body) {
    KeyClaim claim = claim(key, REQUEST);
    retryUntil(() -> store.claim(claim).equals(CLAIMED));
    retryUntil(() -> store.complete(claim, response(body)));
  }

  private void awaitClaimed(KeyClaim claim) {
    retryUntil(() -> store.claim(claim).equals(CLAIMED));
    assertThat(heldKeys.claim(claim)).isEqualTo(CLAIMED);
  }

  /** Retries, because a busy machine or a newly started replica may cause a timeout. */
  private static void retryUntil(Callable<Boolean> step) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .until(step);
  }

  private void assertNewKeyIsRejected() {
    assertRejected(
        () -> heldKeys.claim(claim(newKey, REQUEST).takingNothingOver()),
        "idempotency-unavailable");
  }

  private void assertClaimsFailAndResponseIsPending() {
    assertNewKeyIsRejected();
    assertRejected(() -> heldKeys.complete(runningClaim, response("second")), "answer-not-stored");
    assertThat(heldKeys.claim(claim(runningKey, REQUEST))).isEqualTo(RUNNING);
    assertThat(heldKeys.pendingResponseCount()).isOne();
  }

  private void assertRecoveredWithoutLoss() {
    retryUntil(
        () -> {
          heldKeys.renewAndRetry();
          return heldKeys.pendingResponseCount() == 0;
        });
    assertThat(replayedBody(store, completedKey)).isEqualTo("first");
    assertThat(replayedBody(store, runningKey)).isEqualTo("second");
    KeyClaim retry = claim(newKey, REQUEST).takingNothingOver();
    retryUntil(
        () -> {
          heldKeys.renewAndRetry();
          return store.claim(retry).equals(CLAIMED);
        });
  }

  private static void assertRejected(Runnable step, String code) {
    assertThatThrownBy(step::run).isInstanceOf(ProblemException.class).hasMessage(code);
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    resources.push(resource);
    return resource;
  }
}
