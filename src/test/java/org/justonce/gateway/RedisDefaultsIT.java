package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.gateway.GatewayStoreContract.CLAIMED;
import static org.justonce.gateway.GatewayStoreContract.REQUEST;
import static org.justonce.gateway.GatewayStoreContract.claim;
import static org.justonce.gateway.GatewayStoreContract.replayedBody;
import static org.justonce.gateway.GatewayStoreContract.response;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.it.rig.RedisProcess;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/**
 * Tests that a gateway with default settings gives no new key to a Redis that could forget it. Some
 * cases differ from Redis 7.2 on, so run them with an older and a newer {@code redis-server}.
 */
@Tag("proof")
@Tag("not-per-server")
class RedisDefaultsIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String NO_CONFIG = "rename-command CONFIG \"\"";

  private final Map<String, String> settings = new HashMap<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private GatewayStore store;

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "appendonly, no, yes, false",
    "appendonly, no, yes, true",
    "appendfsync, no, always, false",
    "appendfsync, no, always, true",
    "maxmemory-policy, volatile-lru, noeviction, false",
    "maxmemory-policy, allkeys-lru, noeviction, true"
  })
  void theFirstKeyAfterAnUnsafeChangeIsRejectedAndStaysFree(
      String setting, String unsafe, String safe, boolean restarts) {
    RedisProcess redis = closeLater(RedisProcess.start("maxmemory 100mb"));
    open(redis.url("redis"));
    RecordId stored = storeResponse();

    redis.execute(jedis -> jedis.configSet(setting, unsafe));
    if (restarts) {
      redis.execute(Jedis::save);
      redis.execute(Jedis::configRewrite);
      redis.kill();
      redis.restart();
    }

    RecordId rejected = assertNewKeyIsRejected(setting);
    assertThat(replayedBody(store, stored)).isEqualTo("first");
    redis.execute(jedis -> jedis.configSet(setting, safe));
    awaitClaimed(claim(rejected, REQUEST).takingNothingOver());
    assertThat(store.fault()).isEmpty();
  }

  @Test
  void aRejectedTakeoverLeavesTheKeyBoundToItsRequest() {
    RedisProcess redis = closeLater(RedisProcess.start());
    open(redis.url("redis"));
    KeyClaim first = newClaim();
    awaitClaimed(first);
    store.renew(List.of(first.ending()));
    redis.execute(jedis -> jedis.configSet("appendonly", "no"));

    assertThatThrownBy(() -> store.claim(claim(first.id(), REQUEST)))
        .isInstanceOf(StoreDownException.class);

    assertThat(store.claim(claim(first.id(), REQUEST).takingNothingOver()))
        .isEqualTo(new ClaimResult.Abandoned());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "appendfsync everysec",
        "no-appendfsync-on-rewrite yes",
        NO_CONFIG,
        "user default on >" + RedisProcess.PASSWORD + " ~* +@all -config"
      })
  void withoutAKnownFsyncOfEachWriteOnlyWaitAofLetsAKeyIn(String line) {
    RedisProcess redis = closeLater(RedisProcess.start(line));
    open(redis.url("redis"));

    if (redis.execute(Jedis::commandList).contains("waitaof")) {
      RecordId stored = storeResponse();
      String commands = redis.execute(jedis -> jedis.info("commandstats"));
      assertThat(commands).contains("waitaof");
      assertThat(store.fault()).isEmpty();
      redis.kill();
      redis.restart();
      assertThat(replayedBody(store, stored)).isEqualTo("first");
    } else {
      assertNewKeyIsRejected("appendfsync");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"appendonly no", "appendfsync no"})
  void forbiddingConfigDoesNotLetAKeyIn(String line) {
    open(closeLater(RedisProcess.start(line, NO_CONFIG)).url("redis"));
    assertThatThrownBy(() -> store.claim(newClaim())).hasMessageContaining("appendfsync");
  }

  @Test
  void anOperatorCanVouchForPersistenceButNotForEviction() {
    RedisProcess redis = closeLater(RedisProcess.start("appendonly no", "maxmemory 100mb"));
    settings.put("justonce.gateway.redis.check-persistence", "false");
    open(redis.url("redis"));
    storeResponse();
    assertThat(store.fault()).isEmpty();

    redis.execute(jedis -> jedis.configSet("maxmemory-policy", "volatile-lru"));

    assertNewKeyIsRejected("noeviction");
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-sentinel", "redis-cluster"})
  void aPrimaryThatHasLostItsReplicaTakesNoKey(String scheme) {
    List<RedisProcess> servers = openWithReplica(scheme);
    RecordId stored = storeResponse();

    servers.getLast().kill();

    retryUntil(() -> servers.getFirst().execute(Jedis::info).contains("connected_slaves:0"));
    assertNewKeyIsRejected("replicas");
    assertThat(replayedBody(store, stored)).isEqualTo("first");
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis", "redis-sentinel", "redis-cluster"})
  void aKeyThatTheReplicaDoesNotConfirmIsRejectedAndStaysFree(String scheme) {
    RedisProcess replica = openWithReplica(scheme).getLast();
    storeResponse();
    KeyClaim rejected = newClaim();

    replica.pause();
    assertThatThrownBy(() -> store.claim(rejected)).isInstanceOf(StoreDownException.class);
    replica.resume();

    awaitClaimed(claim(rejected.id(), REQUEST).takingNothingOver());
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-sentinel", "redis-cluster"})
  void aReplicaThatRestartsWithoutPersistenceConfirmsNoKey(String scheme) {
    List<RedisProcess> servers = openWithReplica(scheme);
    RedisProcess replica = servers.getLast();
    storeResponse();

    replica.execute(jedis -> jedis.configSet("appendonly", "no"));
    replica.execute(Jedis::configRewrite);
    replica.kill();
    replica.restart();
    retryUntil(() -> replica.execute(Jedis::info).contains("master_link_status:up"));
    retryUntil(() -> servers.getFirst().execute(Jedis::info).contains("state=online"));

    assertNewKeyIsRejected("replica 127.0.0.1:" + replica.port());
    replica.execute(jedis -> jedis.configSet("appendonly", "yes"));
    retryUntil(() -> store.fault().isEmpty());
    storeResponse();
  }

  @Test
  void aFailoverToAReplicaThatWasCutOffLosesNoAcceptedKey() {
    List<RedisProcess> servers = openWithReplica("redis-sentinel");
    RedisProcess replica = servers.getLast();
    RecordId stored = storeResponse();
    replica.execute(jedis -> jedis.configSet("masterauth", "wrong"));
    replica.execute(jedis -> jedis.clientKill(new ClientKillParams().type(ClientType.MASTER)));

    assertThatThrownBy(() -> store.claim(newClaim())).isInstanceOf(StoreDownException.class);
    servers.getFirst().kill();

    retryUntil(() -> store.find(stored).isPresent());
    assertNewKeyIsRejected("replicas");
  }

  @Test
  void eachPrimaryOfAClusterIsJudgedByItsOwnSettings() {
    List<RedisProcess> nodes = RedisProcess.startCluster(2);
    nodes.forEach(this::closeLater);
    nodes.get(1).execute(jedis -> jedis.configSet("appendonly", "no"));
    settings.put("justonce.gateway.redis.replicas", "0");
    open(nodes.getFirst().url("redis-cluster"));

    List<Boolean> accepted = Stream.generate(this::isNewKeyAccepted).limit(40).toList();

    assertThat(accepted).contains(true, false);
    assertThat(nodes.get(1).execute(Jedis::dbSize)).isZero();
    assertThat(store.fault().orElseThrow()).contains("appendonly");
  }

  /** Returns the primary and its replica. */
  private List<RedisProcess> openWithReplica(String scheme) {
    if (scheme.equals("redis-cluster")) {
      List<RedisProcess> nodes = RedisProcess.startCluster(1);
      nodes.forEach(this::closeLater);
      open(nodes.getFirst().url(scheme));
      return nodes;
    }
    RedisProcess primary = closeLater(RedisProcess.start());
    RedisProcess replica = closeLater(primary.startReplica());
    open(
        scheme.equals("redis")
            ? primary.url(scheme)
            : closeLater(primary.startSentinel()).url(scheme) + "/keys");
    return List.of(primary, replica);
  }

  private void open(String url) {
    settings.put("justonce.gateway.store", "redis");
    settings.put("justonce.gateway.redis.url", url);
    settings.put("justonce.gateway.redis.sentinel-password", RedisProcess.PASSWORD);
    RedisSettings redis =
        GatewaySettings.read(settings.keySet(), name -> Optional.ofNullable(settings.get(name)))
            .redis()
            .orElseThrow();
    store = closeLater(new RedisStore(redis, Optional.empty()));
  }

  private static KeyClaim newClaim() {
    return claim(new RecordId("acme", UUID.randomUUID().toString()), REQUEST).takingNothingOver();
  }

  private RecordId storeResponse() {
    KeyClaim claim = newClaim();
    awaitClaimed(claim);
    retryUntil(() -> store.complete(claim, response("first")));
    return claim.id();
  }

  private boolean isNewKeyAccepted() {
    try {
      return store.claim(newClaim()).equals(CLAIMED);
    } catch (StoreDownException _) {
      return false;
    }
  }

  /** The claim comes first, because it must not depend on a health check. */
  private RecordId assertNewKeyIsRejected(String cause) {
    KeyClaim claim = newClaim();
    assertThatThrownBy(() -> store.claim(claim))
        .isInstanceOf(StoreDownException.class)
        .hasMessageContaining(cause);
    assertThat(store.fault().orElseThrow()).contains(cause);
    return claim.id();
  }

  private void awaitClaimed(KeyClaim claim) {
    retryUntil(() -> store.claim(claim).equals(CLAIMED));
  }

  /** Retries, because a busy machine or a newly started replica may cause a timeout. */
  private static void retryUntil(Callable<Boolean> step) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(StoreDownException.class)
        .until(step);
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    resources.push(resource);
    return resource;
  }
}
