package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.gateway.GatewayStoreContract.CLAIMED;
import static org.justonce.gateway.GatewayStoreContract.REQUEST;
import static org.justonce.gateway.GatewayStoreContract.RUNNING;
import static org.justonce.gateway.GatewayStoreContract.claim;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.it.rig.RedisProcess;
import org.justonce.it.rig.TcpProxy;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.MigrateParams;

/** Tests the gateway's idempotency store under various Redis configurations and maintenance. */
@Tag("proof")
@Tag("not-per-server")
class RedisOperationsIT {

  private final RecordId key = new RecordId("acme", "key");

  private static RedisStore open(String url) {
    return open(url, 0, true);
  }

  private static RedisStore open(String url, int replicas, boolean checksPersistence) {
    return new RedisStore(
        RedisSettings.of(url, Optional.empty(), Optional.of(replicas), checksPersistence),
        Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rename-command CONFIG \"\"",
        "user default on >" + RedisProcess.PASSWORD + " ~* +@all -config"
      })
  void disablingThePersistenceCheckStillReportsFailures(String configCommandBan) {
    try (RedisProcess redis = RedisProcess.start("appendonly no", configCommandBan);
        RedisStore strict = open(redis.url("redis"));
        RedisStore lenient = open(redis.url("redis"), 0, false)) {
      assertThat(lenient.claim(claim(key, REQUEST))).isEqualTo(CLAIMED);
      assertThat(isFailing(strict)).isTrue();
      assertThat(isFailing(lenient)).isFalse();

      redis.kill();
      assertThat(isFailing(lenient)).isTrue();

      redis.restart();
      assertThat(isFailing(lenient)).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"0, noeviction, 1", "1, noeviction, 0", "1gb, allkeys-lru, 0"})
  void aRedisThatRespondsButRejectsKeysIsFailing(String memory, String policy, int replicas) {
    try (RedisProcess redis =
            RedisProcess.start(
                "appendonly no", "maxmemory " + memory, "maxmemory-policy " + policy);
        RedisStore store = open(redis.url("redis"), replicas, false)) {
      assertThatThrownBy(() -> store.claim(claim(key, REQUEST)))
          .isInstanceOf(StoreDownException.class);
      assertThat(isFailing(store)).isTrue();
    }
  }

  private static boolean isFailing(RedisStore store) {
    StoreHealth health = new StoreHealth();
    health.check(store);
    return health.isFailing();
  }

  @ParameterizedTest
  @ValueSource(strings = {"INFO", "HMGET", "EVAL"})
  void theErrorNamesACommandThatRedisForbids(String command) {
    try (RedisProcess redis = RedisProcess.start("user gateway on >secret ~* +@all -" + command);
        RedisStore store = open("redis://gateway:secret@127.0.0.1:" + redis.port())) {
      assertThatThrownBy(() -> store.claim(claim(key, REQUEST)))
          .isInstanceOf(StoreDownException.class)
          .message()
          .containsIgnoringCase(command);
    }
  }

  @Test
  void theStoreReconnectsToANewPrimaryAtTheSameAddress() {
    try (RedisProcess oldPrimary = RedisProcess.start();
        RedisProcess newPrimary = oldPrimary.startReplica();
        TcpProxy proxy = TcpProxy.to(oldPrimary.port());
        RedisStore store =
            open(oldPrimary.url("redis").replace(":" + oldPrimary.port(), ":" + proxy.port()))) {
      assertThat(store.fault()).isEmpty();
      newPrimary.execute(Jedis::replicaofNoOne);
      oldPrimary.execute(jedis -> jedis.replicaof("127.0.0.1", newPrimary.port()));
      proxy.leadTo(newPrimary.port());

      assertThat(store.claim(claim(key, REQUEST))).isEqualTo(CLAIMED);
    }
  }

  @Test
  void aKeyIsFoundWhileItsClusterSlotMigrates() {
    List<RedisProcess> nodes = RedisProcess.startCluster(2);
    try (RedisStore store = open(nodes.get(0).url("redis-cluster"))) {
      store.claim(claim(key, REQUEST));
      int owner = nodes.get(0).execute(Jedis::dbSize) > 0 ? 0 : 1;
      RedisProcess from = nodes.get(owner);
      RedisProcess to = nodes.get(1 - owner);
      String[] names = from.execute(redis -> redis.keys("*")).toArray(String[]::new);
      int slot = from.execute(redis -> redis.clusterKeySlot(names[0])).intValue();
      String target = to.execute(Jedis::clusterMyId);
      to.execute(redis -> redis.clusterSetSlotImporting(slot, from.execute(Jedis::clusterMyId)));
      from.execute(redis -> redis.clusterSetSlotMigrating(slot, target));
      from.execute(
          redis ->
              redis.migrate(
                  "127.0.0.1",
                  to.port(),
                  10_000,
                  new MigrateParams().auth(RedisProcess.PASSWORD),
                  names));

      CompletableFuture<ClaimResult> retry =
          CompletableFuture.supplyAsync(() -> store.claim(claim(key, REQUEST)));
      await()
          .until(
              () ->
                  retry.isDone()
                      || to.execute(redis -> redis.info("errorstats")).contains("TRYAGAIN"));
      to.execute(redis -> redis.clusterSetSlotNode(slot, target));

      assertThat(retry.join()).isEqualTo(RUNNING);
    } finally {
      nodes.forEach(RedisProcess::close);
    }
  }
}
