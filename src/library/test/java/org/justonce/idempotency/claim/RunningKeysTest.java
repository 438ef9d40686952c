package org.justonce.idempotency.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.key.Fingerprint;

class RunningKeysTest {

  private static final Duration LEASE = Duration.ofSeconds(30);
  private static final Duration RETENTION = Duration.ofDays(1);

  private final RunningKeys running = new RunningKeys(Duration.ofMinutes(1));
  private final KeyClaim first = claim("acme", "first", null);
  private final KeyClaim twin = claim("acme", "first", null);
  private final KeyClaim other = claim("acme", "second", null);

  private static KeyClaim claim(String tenant, String request, Duration lease) {
    return KeyClaim.of(
        new RecordId(tenant, "k1"), new Fingerprint("v1:" + request), lease, RETENTION);
  }

  @Test
  void aTwinLearnsWhichRequestRuns() {
    assertThat(running.enter(first)).isEmpty();
    assertThat(running.enter(other).orElseThrow().fingerprint()).isEqualTo(first.fingerprint());
    assertThat(running.enter(twin).orElseThrow().fingerprint()).isEqualTo(first.fingerprint());
  }

  @Test
  void theSameKeyOfAnotherTenantIsAnotherKey() {
    running.enter(first);
    assertThat(running.enter(claim("globex", "first", null))).isEmpty();
  }

  @Test
  void aKeyThatWasLeftIsFree() {
    running.enter(first);
    running.leave(first);
    assertThat(running.enter(other)).isEmpty();
  }

  @Test
  void whoHasLostItsKeyDoesNotTakeItFromItsSuccessor() {
    running.enter(first);
    running.leave(first);
    running.enter(twin);
    running.leave(first);
    assertThat(running.enter(other)).isPresent();
    assertThat(running.count()).isEqualTo(1);
  }

  @Test
  void whoWaitsForATwinLearnsThatItHasEnded() throws InterruptedException {
    running.enter(first);
    RunningKeys.RunningCall call = running.enter(twin).orElseThrow();
    assertThat(call.awaitEnd(0)).isFalse();
    running.leave(first);
    assertThat(call.awaitEnd(0)).isTrue();
  }

  @Test
  void aCallThatHasClaimedItsKeyOrHasEndedIsDecided() {
    running.enter(first);
    RunningKeys.RunningCall call = running.enter(other).orElseThrow();
    running.claimed(first);
    assertThat(running.awaitDecision(call)).isTrue();
    assertThat(call.hasEnded()).isFalse();
    running.leave(first);
    assertThat(running.awaitDecision(call)).isTrue();
    assertThat(call.hasEnded()).isTrue();
  }

  @Test
  void whileACallStillAsksTheStoreNothingIsKnownOfIt() throws Exception {
    running.enter(first);
    RunningKeys.RunningCall call = running.enter(twin).orElseThrow();
    FutureTask<Boolean> decision = new FutureTask<>(() -> running.awaitDecision(call));
    Thread waiter = new Thread(decision);
    waiter.start();
    await().until(() -> decision.isDone() || waiter.getState() == Thread.State.TIMED_WAITING);
    assertThat(decision).isNotDone();
    running.leave(first);
    assertThat(decision.get(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void whatRunsIsListedTheLongestFirst() {
    running.enter(first);
    while (running.longest().isZero()) {
      Thread.onSpinWait();
    }
    running.enter(claim("globex", "second", LEASE));
    assertThat(running.list()).extracting(RunningKey::tenant).containsExactly("acme", "globex");
    assertThat(running.list()).extracting(RunningKey::leased).containsExactly(false, true);
    assertThat(running.list()).extracting(RunningKey::key).containsOnly("k1");
  }
}
