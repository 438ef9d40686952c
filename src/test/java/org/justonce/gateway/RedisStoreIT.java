package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.it.rig.RedisProcess;

/** Runs the gateway's idempotency store tests on a single Redis server. */
@Tag("proof")
@Tag("not-per-server")
class RedisStoreIT extends GatewayStoreContract {

  private static final Fingerprint HASHES = new Fingerprint(List.of("c1:content", "v1:bytes"));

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
        RedisSettings.of(url, Optional.empty(), Optional.of(0), true),
        Optional.of(tombstoneLifetime));
  }

  /** The second preview stored the field "fingerprint", and later releases "content". */
  @ParameterizedTest
  @CsvSource({"content, c1:content", "fingerprint, v1:bytes"})
  void aRecordOfEachReleaseIsReplayed(String field, String hash) {
    RecordId key = new RecordId("acme", "stored in " + field);
    Map<String, String> fields =
        Map.of("owner", "o", field, hash, "status", "201", "headers", "[]", "body", "done");
    redis.execute(
        jedis -> {
          jedis.select(3);
          jedis.hset(recordName(key), fields);
          return jedis.expire(recordName(key), ONE_HOUR.toSeconds());
        });

    try (GatewayStore store = open(ONE_HOUR)) {
      ClaimResult.Completed replay = (ClaimResult.Completed) store.claim(claim(key, HASHES));
      assertThat(replay.fingerprint()).isEqualTo(new Fingerprint(hash));
      assertThat(replay.response().body()).asString(UTF_8).isEqualTo("done");
    }
  }

  @Test
  void aRecordHasItsHashWhereRelease130ReadsIt() {
    RecordId key = new RecordId("acme", "read by 1.3.0");
    try (GatewayStore store = open(ONE_HOUR)) {
      store.claim(claim(key, HASHES));
    }

    Map<String, String> fields =
        redis.execute(
            jedis -> {
              jedis.select(3);
              return jedis.hgetAll(recordName(key));
            });
    assertThat(fields).containsOnlyKeys("owner", "content").containsEntry("content", "c1:content");
  }

  private static String recordName(RecordId key) {
    return "justonce:{" + DownstreamKey.of(key) + "}:record";
  }
}
