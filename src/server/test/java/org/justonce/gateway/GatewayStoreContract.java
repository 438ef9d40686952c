package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Lifetime;
import org.justonce.fixture.Rivals;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.StoredResponse;

/**
 * The tests that every store of the gateway's idempotency keys must pass. A request claims a key
 * under a lease, which a retry may take over once it ends. {@code Running(true)} means that a
 * different request holds the key. A tombstone marks an expired key.
 */
abstract class GatewayStoreContract {

  static final Duration ONE_HOUR = Duration.ofHours(1);
  static final Fingerprint REQUEST = new Fingerprint("v1:first");
  static final Fingerprint OTHER_REQUEST = new Fingerprint("v1:other");
  static final ClaimResult CLAIMED = new ClaimResult.Claimed();
  static final ClaimResult RUNNING = new ClaimResult.Running(false);

  private static final Duration ONE_SECOND = Duration.ofSeconds(1);
  private static final int THREADS = 8;

  private final RecordId key = new RecordId("acme", UUID.randomUUID().toString());
  private final Rivals threads = new Rivals();
  private GatewayStore store;

  abstract GatewayStore open(Duration tombstoneLifetime);

  private GatewayStore store() {
    if (store == null) {
      store = open(ONE_HOUR);
    }
    return store;
  }

  @AfterEach
  void close() {
    threads.close();
    store().close();
  }

  @Test
  void exactlyOneConcurrentRequestClaimsANewKey() {
    GatewayStore shared = store();
    assertThat(threads.race(THREADS, () -> shared.claim(claim(key, REQUEST))))
        .containsOnly(CLAIMED, RUNNING)
        .containsOnlyOnce(CLAIMED);
    assertThat(store().claim(claim(key, OTHER_REQUEST))).isEqualTo(new ClaimResult.Running(true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1:first", "c1:content v1:other", "c1:headers c1:content v1:other"})
  void aRetryMatchesARecordWithAnyFingerprintFormat(String storedHashes) {
    KeyClaim earlier = claim(key, new Fingerprint(List.of(storedHashes.split(" ", -1))));
    KeyClaim retry = claim(key, new Fingerprint(List.of("c1:headers", "c1:content", "v1:first")));
    store().claim(earlier);
    assertThat(store().claim(retry)).isEqualTo(RUNNING);
    store().renew(List.of(earlier.ending()));

    assertThat(store().claim(retry)).isEqualTo(CLAIMED);
    assertThat(
            store()
                .claim(claim(key, new Fingerprint(List.of("c1:other", "c1:content", "v1:first")))))
        .isEqualTo(new ClaimResult.Running(true));
  }

  @Test
  void aResponseIsReplayedByteForByte() {
    byte[] body = new byte[1 << 20];
    new Random(1).nextBytes(body);
    List<StoredResponse.Header> headers =
        List.of(
            new StoredResponse.Header("Link", "<\u00e4>"), new StoredResponse.Header("Link", ""));
    KeyClaim owner = claimKey();
    assertThat(store().find(key)).isEmpty();

    assertThat(store().complete(owner, new StoredResponse(201, headers, body))).isTrue();

    ClaimResult.Completed replay = (ClaimResult.Completed) store().claim(claim(key, OTHER_REQUEST));
    assertThat(replay.fingerprint()).isEqualTo(REQUEST);
    assertThat(replay.response().status()).isEqualTo(201);
    assertThat(replay.response().headers()).isEqualTo(headers);
    assertThat(replay.response().body()).isEqualTo(body);
    assertThat(store().find(key).orElseThrow().response().body()).isEqualTo(body);
  }

  @Test
  void aResponseWithoutABodyIsReplayed() {
    store().complete(claimKey(), response(""));
    assertThat(replayedBody(store(), key)).isEmpty();
  }

  @Test
  void theSameKeyOfAnotherTenantIsAnotherKey() {
    store().complete(claimKey(), response("of acme"));
    assertThat(store().claim(claim(new RecordId("globex", key.key()), REQUEST))).isEqualTo(CLAIMED);
  }

  @Test
  void aReleasedKeyIsFreeForAnyRequest() {
    store().release(claimKey());
    assertThat(store().claim(claim(key, OTHER_REQUEST))).isEqualTo(CLAIMED);
  }

  @Test
  void aCompletedKeyIsNeitherReleasedNorRenewed() {
    KeyClaim owner = claimKey();
    store().complete(owner, response("done"));
    store().release(owner);
    assertThat(store().renew(List.of(owner))).containsExactly(owner);
    assertThat(replayedBody(store(), key)).isEqualTo("done");
  }

  @Test
  void aLeaseEndsByItself() {
    RecordId leasedForAnHour = new RecordId("globex", key.key());
    assertThat(store().claim(claim(leasedForAnHour, REQUEST))).isEqualTo(CLAIMED);
    Lifetime lease = Lifetime.startingNow(ONE_SECOND);
    assertThat(store().claim(claim(key, REQUEST, ONE_SECOND, ONE_HOUR))).isEqualTo(CLAIMED);

    lease.awaitEnd(() -> store().claim(claim(key, REQUEST)).equals(CLAIMED));

    assertThat(store().claim(claim(leasedForAnHour, REQUEST))).isEqualTo(RUNNING);
  }

  @Test
  void anEndedLeaseIsTakenOverByExactlyOneRetryAndByNoOtherRequest() {
    endLease(claimKey());
    assertThat(store().claim(claim(key, OTHER_REQUEST))).isEqualTo(new ClaimResult.Running(true));
    assertThat(threads.race(THREADS, () -> store().claim(claim(key, REQUEST))))
        .containsOnly(CLAIMED, RUNNING)
        .containsOnlyOnce(CLAIMED);
  }

  @Test
  void anEndedLeaseCanBeRenewedIfNoRetryHasTakenItOver() {
    KeyClaim owner = claimKey();
    endLease(owner);
    assertThat(store().renew(List.of(owner))).isEmpty();
    assertThat(store().claim(claim(key, REQUEST))).isEqualTo(RUNNING);
  }

  @Test
  void anOwnerWhoseKeyWasTakenOverCanDoNothingMore() {
    KeyClaim stale = claimKey();
    endLease(stale);
    KeyClaim successor = claimKey();

    assertThat(store().complete(stale, response("stale"))).isFalse();
    assertThat(store().renew(List.of(stale.ending(), successor))).containsExactly(stale.ending());
    store().release(stale);
    assertThat(store().claim(claim(key, REQUEST))).isEqualTo(RUNNING);

    assertThat(store().complete(successor, response("the successor's"))).isTrue();
    assertThat(store().complete(stale, response("stale"))).isFalse();
    assertThat(replayedBody(store(), key)).isEqualTo("the successor's");
  }

  @Test
  void withoutTakeoverTheOwnerCanCompleteAfterItsLeaseEnded() {
    KeyClaim owner = claim(key, REQUEST).takingNothingOver();
    assertThat(store().claim(owner)).isEqualTo(CLAIMED);
    assertThat(store().claim(claim(key, REQUEST).takingNothingOver())).isEqualTo(RUNNING);
    endLease(owner);

    assertThat(store().claim(claim(key, REQUEST).takingNothingOver()))
        .isEqualTo(new ClaimResult.Abandoned());

    assertThat(store().complete(owner, response("late"))).isTrue();
    assertThat(replayedBody(store(), key)).isEqualTo("late");
  }

  @Test
  void everyLateRetryIsRejectedByTheTombstone() {
    completeAndAwaitExpiry();
    for (Fingerprint request : List.of(REQUEST, REQUEST, OTHER_REQUEST)) {
      assertThat(store().claim(claim(key, request))).isEqualTo(new ClaimResult.Expired());
    }
  }

  /** A killed node's claim ends by its lease, and that of a failed service is ended at once. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyWithoutAResponseStaysBoundAsLongAsATombstoneWould(boolean endsItsLease) {
    RecordId unanswered = new RecordId("globex", key.key());
    KeyClaim owner = claim(unanswered, REQUEST, ONE_SECOND, ONE_SECOND).takingNothingOver();
    assertThat(store().claim(owner)).isEqualTo(CLAIMED);
    if (endsItsLease) {
      endLease(owner);
    }

    completeAndAwaitExpiry();

    assertThat(store().claim(claim(unanswered, REQUEST).takingNothingOver()))
        .isEqualTo(new ClaimResult.Abandoned());
  }

  @Test
  void aKeyCanBeUsedAgainAfterItsTombstoneExpires() {
    store = open(ONE_SECOND);
    Lifetime retentionAndTombstone = Lifetime.startingNow(ONE_SECOND.plus(ONE_SECOND));
    completeAndAwaitExpiry();
    KeyClaim newClaim = claim(key, OTHER_REQUEST).takingNothingOver();
    retentionAndTombstone.awaitEnd(() -> store().claim(newClaim).equals(CLAIMED));
    assertThat(store().complete(newClaim, response("anew"))).isTrue();
    assertThat(replayedBody(store(), key)).isEqualTo("anew");
  }

  private void completeAndAwaitExpiry() {
    KeyClaim owner = claim(key, REQUEST, ONE_HOUR, ONE_SECOND);
    store().claim(owner);
    Lifetime retention = Lifetime.startingNow(ONE_SECOND);
    assertThat(store().complete(owner, response("soon gone"))).isTrue();
    retention.awaitEnd(() -> store().find(key).isEmpty());
  }

  private KeyClaim claimKey() {
    KeyClaim owner = claim(key, REQUEST);
    assertThat(store().claim(owner)).isEqualTo(CLAIMED);
    return owner;
  }

  private void endLease(KeyClaim owner) {
    assertThat(store().renew(List.of(owner.ending()))).isEmpty();
  }

  static KeyClaim claim(RecordId key, Fingerprint request) {
    return claim(key, request, ONE_HOUR, ONE_HOUR);
  }

  static KeyClaim claim(RecordId key, Fingerprint request, Duration lease, Duration retention) {
    return new KeyClaim(key, request, UUID.randomUUID().toString(), lease, retention);
  }

  static StoredResponse response(String body) {
    return new StoredResponse(201, List.of(), body.getBytes(UTF_8));
  }

  static String replayedBody(GatewayStore store, RecordId key) {
    ClaimResult result = store.claim(claim(key, REQUEST));
    assertThat(result).isInstanceOf(ClaimResult.Completed.class);
    return new String(((ClaimResult.Completed) result).response().body(), UTF_8);
  }
}
