package org.justonce.gateway;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.RedisProcess;

/** Runs the gateway's idempotency store tests on a Redis cluster, discovered from one node. */
@Tag("proof")
@Tag("not-per-server")
class RedisClusterStoreIT extends GatewayStoreContract {

  private static List<RedisProcess> nodes;

  @BeforeAll
  static void start() {
    nodes = RedisProcess.startCluster(3);
  }

  @AfterAll
  static void stop() {
    nodes.forEach(RedisProcess::close);
  }

  @Override
  GatewayStore open(Duration tombstoneLifetime) {
    String url = nodes.get(1).url("redis-cluster");
    return new RedisStore(
        RedisSettings.of(url, Optional.empty(), Optional.of(0), true),
        Optional.of(tombstoneLifetime));
  }
}
