package org.justonce.idempotency.claim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.CLAIM_WAIT;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.answer;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.fingerprint;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.inTransaction;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.leased;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.store;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.key.Fingerprint;

/** What a store of records promises about leased keys, on any database. */
abstract class LeaseContract {

  private static final int RIVALS = 8;
  private static final Fingerprint FIRST = fingerprint("first");
  private static final Fingerprint OTHER = fingerprint("other");

  private final RecordId key = new RecordId("acme", UUID.randomUUID().toString());
  @AutoClose private final Rivals rivals = new Rivals();
  private TestDatabase database;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
  }

  @Test
  void aCommittedLeaseIsSeenByEverybodyAndTellsWhichRequestItIsFor() {
    held(FIRST);
    assertThat(claim(leased(key, FIRST))).isEqualTo(new ClaimResult.Running(false));
    assertThat(claim(leased(key, OTHER))).isEqualTo(new ClaimResult.Running(true));
    assertThat(claim(inTransaction(key, OTHER))).isEqualTo(new ClaimResult.Running(true));
  }

  @Test
  void theOwnerCompletesAndTheAnswerIsReplayedLikeAnyOther() {
    KeyClaim owner = held(FIRST);
    assertThat(complete(owner, "done")).isTrue();
    ClaimResult.Completed replay = (ClaimResult.Completed) claim(leased(key, FIRST));
    assertThat(replay.response().body()).isEqualTo("done".getBytes(UTF_8));
    assertThat(replay.fingerprint()).isEqualTo(FIRST);
    assertThat(rows("owner IS NULL AND lease_until IS NULL AND state = 'COMPLETED'")).isOne();
  }

  /** The operation may have run for longer than the retention. */
  @Test
  void theRetentionOfALeasedKeyCountsFromItsAnswer() {
    KeyClaim owner = held(FIRST);
    set("expires_at = created_at");
    complete(owner, "late");
    assertThat(claim(leased(key, FIRST))).isInstanceOf(ClaimResult.Completed.class);
  }

  @Test
  void aLeaseThatIsAliveHoldsTheKeyAlsoWhenItsRetentionIsOver() {
    held(FIRST);
    set("expires_at = created_at");
    assertThat(claim(leased(key, FIRST))).isEqualTo(new ClaimResult.Running(false));
    assertThat(claim(leased(key, OTHER))).isEqualTo(new ClaimResult.Running(true));
  }

  @Test
  void anEndedLeaseIsTakenOverByExactlyOneRetry() {
    held(FIRST);
    endLease();
    List<ClaimResult> results = rivals.race(RIVALS, () -> claim(leased(key, FIRST)));
    assertThat(results).filteredOn(ClaimResult.Claimed.class::isInstance).hasSize(1);
    assertThat(results)
        .filteredOn(result -> !(result instanceof ClaimResult.Claimed))
        .containsOnly(new ClaimResult.Running(false));
  }

  /** What the first has done elsewhere is not known, so the key goes on standing for it. */
  @Test
  void aNodeOfTheNextReleaseTakesOverWhatWasClaimedByOneOfTheLast() {
    Fingerprint next = new Fingerprint(List.of("v2:next", FIRST.value()));
    held(FIRST);
    assertThat(claim(leased(key, next))).isEqualTo(new ClaimResult.Running(false));
    endLease();
    assertThat(claim(leased(key, new Fingerprint(List.of("v2:next", OTHER.value())))))
        .isEqualTo(new ClaimResult.Running(true));
    assertThat(claim(leased(key, next))).isEqualTo(new ClaimResult.Claimed());
    assertThat(rows("fingerprint = 'v2:next'")).isOne();
  }

  @Test
  void anotherRequestCannotTakeOverAnEndedLeaseBeforeItsRetentionIsOver() {
    held(FIRST);
    endLease();
    assertThat(claim(leased(key, OTHER))).isEqualTo(new ClaimResult.Running(true));
    set("expires_at = created_at");
    assertThat(claim(leased(key, OTHER))).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void anOwnerWhoseKeyWasTakenOverCanDoNothingMore() {
    KeyClaim stale = held(FIRST);
    endLease();
    KeyClaim successor = leased(key, FIRST);
    assertThat(claim(successor)).isInstanceOf(ClaimResult.Claimed.class);

    assertThat(complete(stale, "stale")).isFalse();
    assertThat(release(stale)).isFalse();
    assertThat(renew(stale)).containsExactly(stale);
    assertThat(claim(leased(key, FIRST))).isEqualTo(new ClaimResult.Running(false));

    assertThat(complete(successor, "the successor's")).isTrue();
    assertThat(complete(stale, "stale")).isFalse();
    assertThat(((ClaimResult.Completed) claim(leased(key, FIRST))).response().body())
        .isEqualTo("the successor's".getBytes(UTF_8));
  }

  /** The lease alone does not decide: nobody has taken the key, so the work is not thrown away. */
  @Test
  void anOwnerWhoseLeaseHasEndedUnnoticedStillCompletes() {
    KeyClaim owner = held(FIRST);
    endLease();
    assertThat(complete(owner, "late")).isTrue();
  }

  @Test
  void aReleasedKeyIsFreeForAnyRequest() {
    KeyClaim owner = held(FIRST);
    assertThat(release(owner)).isTrue();
    assertThat(release(owner)).isFalse();
    assertThat(claim(leased(key, OTHER))).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void aRecordedAnswerCannotBeReleased() {
    KeyClaim owner = held(FIRST);
    complete(owner, "done");
    assertThat(release(owner)).isFalse();
    assertThat(renew(owner)).containsExactly(owner);
    assertThat(claim(leased(key, FIRST))).isInstanceOf(ClaimResult.Completed.class);
  }

  @Test
  void renewalProlongsManyLeasesByTheirOwnLengthFromNow() {
    KeyClaim owner = held(FIRST);
    RecordId other = new RecordId("globex", key.key());
    KeyClaim another = leased(other, OTHER);
    claim(another);
    endLease();
    assertThat(renew(owner, another)).isEmpty();
    assertThat(rows("lease_until > created_at")).isEqualTo(2);
    assertThat(claim(leased(key, FIRST))).isEqualTo(new ClaimResult.Running(false));
    assertThat(claim(leased(other, OTHER))).isEqualTo(new ClaimResult.Running(false));
  }

  @Test
  void oneLostLeaseDoesNotKeepTheOthersFromBeingRenewed() {
    KeyClaim lost = leased(new RecordId("acme", "0" + key.key()), FIRST);
    KeyClaim owner = held(FIRST);
    endLease();
    assertThat(renew(lost, owner)).containsExactly(lost);
    assertThat(claim(leased(key, FIRST))).isEqualTo(new ClaimResult.Running(false));
  }

  private KeyClaim held(Fingerprint request) {
    KeyClaim owner = leased(key, request);
    assertThat(claim(owner)).isInstanceOf(ClaimResult.Claimed.class);
    return owner;
  }

  private ClaimResult claim(KeyClaim claim) {
    return database.commit(em -> store(em).claim(claim, CLAIM_WAIT));
  }

  private boolean complete(KeyClaim claim, String body) {
    return database.commit(em -> store(em).complete(claim, answer(202, body)));
  }

  private boolean release(KeyClaim claim) {
    return database.commit(em -> store(em).release(claim));
  }

  private List<KeyClaim> renew(KeyClaim... claims) {
    return database.commit(em -> store(em).renew(List.of(claims)));
  }

  private void endLease() {
    set("lease_until = created_at");
  }

  private void set(String assignment) {
    database.execute("UPDATE idempotency_record SET " + assignment + " WHERE " + where());
  }

  private long rows(String condition) {
    return database.number(
        "SELECT count(*) FROM idempotency_record WHERE " + condition + " AND " + where());
  }

  private String where() {
    return "idempotency_key = '" + key.key() + "'";
  }
}
