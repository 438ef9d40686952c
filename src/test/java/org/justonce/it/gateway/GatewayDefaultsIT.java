package org.justonce.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RedisProcess;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import redis.clients.jedis.Jedis;

/** Tests a route that has only a URL, in front of a service that books each request it gets. */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
class GatewayDefaultsIT {

  private static final String API_KEY = "key-for-a-route-with-defaults";
  private static final String UNAVAILABLE = "503 idempotency-unavailable";

  private final BackendStub service = new BackendStub();
  private final TestBed bed;

  GatewayDefaultsIT(TestBed bed) {
    this.bed = bed;
  }

  @AfterEach
  void close() {
    service.close();
  }

  @Test
  void aFailingServiceBooksOnceWithTheDatabaseStore() {
    PostgresDatabase database = bed.postgres().create("defaults_database");
    try (AppServer gateway = bed.launch(withRoute("defaults-database", database))) {
      assertEachFailureBooksOnce(logIn(gateway, database));
    }
  }

  @Test
  void aFailingServiceBooksOnceWithTheRedisStoreAndNotAtAllWhileRedisCouldForget() {
    PostgresDatabase database = bed.postgres().create("defaults_redis");
    try (RedisProcess redis = RedisProcess.start("appendonly no", "appendfsync everysec");
        AppServer gateway =
            bed.launch(
                withRoute("defaults-redis", database)
                    .with("justonce.gateway.store", "redis")
                    .with("justonce.gateway.redis.url", redis.url("redis")))) {
      Api api = logIn(gateway, database);
      assertThat(booking(api, "early").send().summary()).isEqualTo(UNAVAILABLE);
      redis.kill();
      redis.restart();
      assertThat(booking(api, "early").send().summary()).isEqualTo(UNAVAILABLE);
      assertThat(service.requests("early")).isEmpty();
      api.post("/gateway/hotel/unkeyed", "Ada").send().assertStatus(201);
      await().until(() -> gateway.log().contains("set appendonly yes and appendfsync always"));

      redis.execute(jedis -> jedis.configSet("appendfsync", "always"));
      redis.execute(jedis -> jedis.configSet("appendonly", "yes"));
      redis.execute(Jedis::configRewrite);
      await().until(() -> redis.execute(Jedis::info).contains("aof_rewrite_in_progress:0"));
      await().until(() -> booking(api, "early").send().status() == 201);
      assertEachFailureBooksOnce(api);

      redis.kill();
      redis.restart();
      assertThat(booking(api, "early").send().isReplay()).isTrue();
      assertThat(booking(api, "drop").send().summary()).isEqualTo("503 effect-unknown");
      assertThat(service.requests("early")).hasSize(1);
    }
  }

  private ServerSetup withRoute(String name, PostgresDatabase database) {
    return ServerSetup.postgres(name, TestArchive.product(), database)
        .with("justonce.gateway.routes.hotel.url", service.url("/api"));
  }

  private static Api logIn(AppServer gateway, PostgresDatabase database) {
    gateway.awaitReady();
    ApiKeys.add(database.rows(), API_KEY, "acme", "gateway");
    return new Api(gateway, API_KEY);
  }

  /** The service that waits is never released, so the route's default timeout ends its request. */
  private void assertEachFailureBooksOnce(Api api) {
    for (String failure : List.of("status 500", "status 503", "drop", "wait forever")) {
      String key = failure.replace(' ', '-');
      assertThat(booking(api, key).header("X-Do", failure).send().status()).isBetween(500, 599);

      for (int retry = 1; retry <= 2; retry++) {
        assertThat(booking(api, key).header("Prefer", "wait=30").send().summary())
            .as(failure)
            .isEqualTo("503 effect-unknown");
      }
      assertThat(service.requests(key)).as(failure).hasSize(1);
    }
  }

  private static Call booking(Api api, String key) {
    return api.post("/gateway/hotel/" + key, "Ada").key(key);
  }
}
