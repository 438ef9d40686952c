package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;

class GatewaySettingsTest {

  private static final String SHOP_PREFIX = "justonce.gateway.routes.shop.";

  /** Reads settings as MicroProfile Config does, also under their environment variable names. */
  private static GatewaySettings read(String... namesAndValues) {
    Map<String, String> settings = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      settings.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return GatewaySettings.read(
        settings.keySet(),
        name ->
            Optional.ofNullable(
                settings.getOrDefault(
                    name,
                    settings.get(name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_")))));
  }

  @Test
  void aUrlIsAllThatARouteNeeds() {
    GatewaySettings settings = read(SHOP_PREFIX + "url", "http://shop_1:8000/api/");
    assertThat(settings.redis()).isEmpty();
    assertThat(settings.routes())
        .containsExactly(
            new Route(
                "shop",
                URI.create("http://shop_1:8000/api"),
                Optional.empty(),
                "Justonce-Client",
                Optional.empty(),
                Duration.ofSeconds(30),
                true,
                false,
                32,
                Set.of(401, 403, 425, 429),
                List.of(),
                List.of(),
                false,
                100 << 20));
  }

  @Test
  void anAuthUrlVariableDoesNotDefineAnotherRoute() {
    assertThat(
            read(
                    "JUSTONCE_GATEWAY_ROUTES_MY_SHOP_URL", "http://shop",
                    "JUSTONCE_GATEWAY_ROUTES_MY_SHOP_AUTH_URL", "http://shop/me/",
                    "JUSTONCE_GATEWAY_ROUTES_MY_SHOP_DELIVERY", "at-least-once")
                .routes())
        .singleElement()
        .returns("my-shop", Route::name)
        .returns(Optional.of(URI.create("http://shop/me/")), Route::authUrl)
        .returns(false, Route::atMostOnce);
  }

  @Test
  void allWrongSettingsAreNamedAtOnceWithoutTheirValues() {
    assertThatThrownBy(
            () ->
                read(
                    SHOP_PREFIX + "auth-url",
                    "http://me:hidden@shop/",
                    SHOP_PREFIX + "delivry",
                    "at-most-once",
                    SHOP_PREFIX + "delivery",
                    "once",
                    SHOP_PREFIX + "timeout",
                    "30s",
                    SHOP_PREFIX + "max-concurrent",
                    "0",
                    "justonce.gateway.routes.shop-auth.url",
                    "http://shop",
                    "justonce.gateway.redis.url",
                    "redis://:hidden@cache"))
        .hasMessageContainingAll(
            SHOP_PREFIX + "url must be set",
            SHOP_PREFIX + "auth-url must be an http",
            "JUSTONCE_GATEWAY_ROUTES_SHOP_DELIVRY is no setting",
            "delivery must be at-least-once or at-most-once",
            "timeout must be an ISO 8601",
            "max-concurrent must be a whole number",
            "must not end in -auth",
            "store must be set to redis or database")
        .hasMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop:8000",
        "ftp://shop",
        "http://shop?a=b",
        "http://shop/#a",
        "http://shop:99999",
        "http://shop/a b"
      })
  void anInvalidUrlIsRejected(String url) {
    assertThatThrownBy(() -> read(SHOP_PREFIX + "url", url))
        .hasMessageContaining("url must be an http");
  }

  @Test
  void theRedisUrlDeterminesTheTopology() {
    assertThat(redis("rediss-sentinel://me:a%40b+c@one,[::1]:7/keys/2"))
        .isEqualTo(
            new RedisSettings(
                RedisSettings.Topology.SENTINEL,
                true,
                Set.of(new HostAndPort("one", 26379), new HostAndPort("::1", 7)),
                "keys",
                2,
                "me",
                "a@b+c",
                null,
                1,
                true));
    assertThat(redis("redis://cache"))
        .isEqualTo(
            new RedisSettings(
                RedisSettings.Topology.SINGLE,
                false,
                Set.of(new HostAndPort("cache", 6379)),
                null,
                0,
                null,
                null,
                null,
                0,
                true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-sentinel://a/keys", "redis-cluster://a", "rediss-cluster://a,b"})
  void oneReplicaConfirmsByDefaultWhereRedisFailsOver(String url) {
    assertThat(redis(url).replicas()).isOne();
    assertThat(
            read(
                    "justonce.gateway.store", "redis",
                    "justonce.gateway.redis.url", url,
                    "justonce.gateway.redis.replicas", "0")
                .redis())
        .map(RedisSettings::replicas)
        .contains(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cache:6379",
        "redis://a,b",
        "redis-sentinel://a",
        "redis-cluster://a/1",
        "redis://a:70000",
        "redis://a/x",
        "redis://:%zz@a"
      })
  void anInvalidRedisUrlIsRejected(String url) {
    assertThatThrownBy(() -> redis(url)).hasMessageContaining("redis.url must be redis://");
  }

  private static RedisSettings redis(String url) {
    return read("justonce.gateway.store", "redis", "justonce.gateway.redis.url", url)
        .redis()
        .orElseThrow();
  }
}
