package org.justonce.gateway;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.RedisProcess;

/** Runs the gateway's idempotency store tests on a single Redis server. */
@Tag("proof")
@Tag("not-per-server")
class RedisStoreIT extends GatewayStoreContract {

  private static RedisProcess redis;

  @BeforeAll
  static void start() {
    redis = RedisProcess.start();
  }

  @AfterAll
  static void stop() {
    redis.close();
  }

  @Override
  GatewayStore open(Duration tombstoneLifetime) {
    String url = redis.url("redis") + "/3";
    return new RedisStore(
        RedisSettings.of(url, Optional.empty(), 0), Optional.of(tombstoneLifetime));
  }
}
