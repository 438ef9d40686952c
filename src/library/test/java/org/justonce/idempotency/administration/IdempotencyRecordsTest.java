package org.justonce.idempotency.administration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.CLAIM_WAIT;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.answer;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.fingerprint;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.inTransaction;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.leased;
import static org.justonce.idempotency.claim.IdempotencyStoreTest.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.administration.IdempotencyRecords.Expiry;
import org.justonce.idempotency.administration.IdempotencyRecords.Release;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.text.Sha256;

/** What operators see of records and do to them, on any database. */
@OnEachDatabase
public class IdempotencyRecordsTest {

  private static final Fingerprint FIRST = fingerprint("first");
  private static final Fingerprint OTHER = fingerprint("other");
  private static final int ROUNDS = 20;

  private final String tenant = UUID.randomUUID().toString();
  private final RecordId key = new RecordId(tenant, "k/1");
  private final RecordId id = new RecordId(tenant, "k/1");
  @AutoClose private final Rivals rivals = new Rivals();
  private TestDatabase database;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
  }

  private <T> T records(Function<IdempotencyRecords, T> work) {
    return database.commit(em -> work.apply(new IdempotencyRecords(em)));
  }

  private Expiry expire(RecordId record) {
    return records(records -> records.expire(record));
  }

  private Optional<String> bodyHash() {
    return records(records -> records.bodyHash(id));
  }

  private ClaimResult claim(KeyClaim claim) {
    return database.commit(em -> store(em).claim(claim, CLAIM_WAIT));
  }

  private KeyClaim held() {
    KeyClaim owner = leased(key, FIRST);
    assertThat(claim(owner)).isInstanceOf(ClaimResult.Claimed.class);
    return owner;
  }

  private boolean complete(KeyClaim claim) {
    return database.commit(em -> store(em).complete(claim, answer(201, "done")));
  }

  private void completed() {
    database.run(
        em -> {
          KeyClaim owner = inTransaction(key, FIRST);
          store(em).claim(owner, CLAIM_WAIT);
          store(em).complete(owner, answer(201, "done"));
        });
  }

  private void set(String assignment) {
    database.execute(
        "UPDATE idempotency_record SET %s WHERE tenant = '%s'".formatted(assignment, tenant));
  }

  private void bring(StoredRecord.State state) {
    switch (state) {
      case RUNNING -> held();
      case ABANDONED -> {
        held();
        set("lease_until = created_at");
      }
      case COMPLETED -> completed();
      case EXPIRED -> {
        completed();
        set("expires_at = created_at");
      }
      default -> throw new IllegalArgumentException(state.name());
    }
  }

  private List<StoredRecord> found(StoredRecord.State state) {
    return records(
        records ->
            records.list(new RecordFilter(List.of(tenant), null, state, null, null), null, 10));
  }

  @ParameterizedTest
  @EnumSource
  void aRecordIsFoundByItsStateAndByNoOther(StoredRecord.State state) {
    bring(state);
    for (StoredRecord.State other : StoredRecord.State.values()) {
      assertThat(found(other)).as(other.name()).hasSize(other == state ? 1 : 0);
    }
    assertThat(found(state))
        .allSatisfy(
            record -> {
              assertThat(record.state()).isEqualTo(state);
              assertThat(record.id()).isEqualTo(id);
              assertThat(record.fingerprint()).isEqualTo(FIRST.value());
            });
  }

  @Test
  void anAnswerIsToldOfByStatusSizeAndHash() {
    completed();
    StoredRecord record = records(records -> records.find(id)).orElseThrow();
    assertThat(record.status()).isEqualTo(201);
    assertThat(record.bodyBytes()).isEqualTo(4);
    assertThat(record.completedAt()).isNotNull();
    assertThat(bodyHash()).contains(Sha256.hex("done"));
  }

  @Test
  void whatAnAnswerHasMadeIsNamedByItsLocation() {
    KeyClaim owner = held();
    assertThat(location()).isEmpty();
    StoredResponse answer =
        new StoredResponse(
            201,
            List.of(
                new StoredResponse.Header("ETag", "1"),
                new StoredResponse.Header("location", "/api/v1/orders/1")),
            new byte[0]);
    assertThat(database.<Boolean>commit(em -> store(em).complete(owner, answer))).isTrue();
    assertThat(location()).contains("/api/v1/orders/1");
  }

  private Optional<String> location() {
    return records(records -> records.location(id));
  }

  @Test
  void aRunningKeyHasNoAnswer() {
    KeyClaim owner = held();
    StoredRecord record = records(records -> records.find(id)).orElseThrow();
    assertThat(record.owner()).isEqualTo(owner.owner());
    assertThat(record.status()).isNull();
    assertThat(record.bodyBytes()).isNull();
    assertThat(record.completedAt()).isNull();
    assertThat(bodyHash()).isEmpty();
  }

  @Test
  void aKeyThatIsHeldInATransactionHasNoRecordAndNobodyWaitsForIt() {
    List<StoredRecord> seen =
        database.rollBack(
            em -> {
              store(em).claim(inTransaction(key, FIRST), CLAIM_WAIT);
              return Rivals.result(rivals.start(() -> found(null)));
            });
    assertThat(seen).isEmpty();
  }

  @Test
  void aSearchMeetsAllThatItNames() {
    completed();
    Instant created = records(records -> records.find(id)).orElseThrow().createdAt();
    Instant before = created.minusMillis(1);
    Instant later = created.plusMillis(1);
    assertThat(search(List.of(tenant), "k/1", before, later)).hasSize(1);
    assertThat(search(List.of("other", tenant), "k/1", null, null)).hasSize(1);
    assertThat(search(List.of("other"), "k/1", null, null)).isEmpty();
    assertThat(search(List.of(), "k/1", null, null)).isEmpty();
    assertThat(search(List.of(tenant), "K/1", null, null)).isEmpty();
    assertThat(search(List.of(tenant), null, created, null)).isEmpty();
    assertThat(search(List.of(tenant), null, null, created)).isEmpty();
  }

  private List<StoredRecord> search(
      List<String> tenants, String ofKey, Instant createdAfter, Instant createdBefore) {
    return records(
        records ->
            records.list(
                new RecordFilter(tenants, ofKey, null, createdAfter, createdBefore), null, 10));
  }

  @Test
  void pagesLeadThroughAllRecordsOnce() {
    List<String> keys = IntStream.range(0, 7).mapToObj(i -> "k" + i).toList();
    for (String one : keys) {
      KeyClaim owner = leased(new RecordId(tenant, one), FIRST);
      claim(owner);
      complete(owner);
    }
    set(
        "expires_at = (SELECT m.latest FROM (SELECT MAX(o.expires_at) AS latest FROM idempotency_record o) m)");
    assertThat(walk(null)).containsExactlyElementsOf(keys);
    assertThat(walk(StoredRecord.State.COMPLETED)).containsExactlyElementsOf(keys);

    database.execute(
        "DELETE FROM idempotency_record WHERE tenant = '%s' AND idempotency_key = 'k3'"
            .formatted(tenant));
    // Derby's clock gives equal times to what happens within a millisecond
    for (int i = 0; i < keys.size(); i++) {
      database.execute(
          "UPDATE idempotency_record SET created_at = '2026-01-01 00:00:0%d' WHERE tenant = '%s' AND idempotency_key = '%s'"
              .formatted(i, tenant, keys.get(i)));
    }
    claim(leased(new RecordId(tenant, "k3"), FIRST));
    set("expires_at = created_at");
    assertThat(walk(null)).hasSize(7).startsWith("k3").endsWith("k0");
  }

  private List<String> walk(StoredRecord.State state) {
    List<String> seen = new ArrayList<>();
    RecordCursor after = null;
    do {
      RecordCursor from = after;
      List<StoredRecord> page =
          records(
              records ->
                  records.list(
                      new RecordFilter(List.of(tenant), null, state, null, null), from, 2));
      page.forEach(record -> seen.add(record.id().key()));
      after =
          page.isEmpty()
              ? null
              : RecordCursor.decode(page.get(page.size() - 1).cursor().encode()).orElseThrow();
    } while (after != null);
    return seen;
  }

  @Test
  void aReleasedKeyIsTakenByTheNextRetryAndItsRunCanDoNothingMore() {
    KeyClaim owner = held();
    assertThat(release(owner)).isEqualTo(Release.RELEASED);
    assertThat(found(StoredRecord.State.ABANDONED)).hasSize(1);
    assertThat(claim(leased(key, OTHER))).isEqualTo(new ClaimResult.Running(true));
    assertThat(complete(owner)).isFalse();
    List<KeyClaim> lost = database.commit(em -> store(em).renew(List.of(owner)));
    assertThat(lost).containsExactly(owner);
    boolean released = database.commit(em -> store(em).release(owner));
    assertThat(released).isFalse();

    KeyClaim successor = leased(key, FIRST);
    assertThat(claim(successor)).isInstanceOf(ClaimResult.Claimed.class);
    assertThat(release(owner)).isEqualTo(Release.HELD_BY_ANOTHER);
    assertThat(complete(successor)).isTrue();
  }

  private Release release(KeyClaim owner) {
    return records(records -> records.release(id, owner.owner()));
  }

  @Test
  void whereNoRunHoldsTheKeyThereIsNothingToRelease() {
    assertThat(release(leased(key, FIRST))).isEqualTo(Release.UNKNOWN);
    KeyClaim owner = held();
    assertThat(release(owner)).isEqualTo(Release.RELEASED);
    assertThat(release(owner)).isEqualTo(Release.NOT_HELD);
    KeyClaim successor = leased(key, FIRST);
    claim(successor);
    complete(successor);
    assertThat(release(successor)).isEqualTo(Release.NOT_HELD);
    assertThat(found(StoredRecord.State.COMPLETED)).hasSize(1);
  }

  /** A killed owner's lease may be over: it is still named, and taken away for good. */
  @Test
  void theRunOfALeaseThatIsOverCanBeReleased() {
    KeyClaim owner = held();
    set("lease_until = created_at");
    assertThat(release(owner)).isEqualTo(Release.RELEASED);
    assertThat(complete(owner)).isFalse();
  }

  @Test
  void ofAnOperatorAndARunThatCompletesExactlyOneWins() {
    for (int round = 0; round < ROUNDS; round++) {
      database.execute("DELETE FROM idempotency_record WHERE tenant = '" + tenant + "'");
      KeyClaim owner = held();
      Future<Boolean> completion = rivals.start(() -> complete(owner));
      Release outcome = release(owner);
      assertThat(Rivals.result(completion)).isEqualTo(outcome == Release.NOT_HELD);
    }
  }

  @Test
  void anExpiredRecordCountsAsAbsent() {
    completed();
    assertThat(expire(id)).isEqualTo(Expiry.EXPIRED);
    assertThat(found(StoredRecord.State.EXPIRED)).hasSize(1);
    assertThat(expire(id)).isEqualTo(Expiry.ALREADY_EXPIRED);
    assertThat(claim(leased(key, OTHER))).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void anAbandonedKeyExpiresForEverybody() {
    bring(StoredRecord.State.ABANDONED);
    assertThat(expire(id)).isEqualTo(Expiry.EXPIRED);
    assertThat(claim(leased(key, OTHER))).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void aKeyThatARunHoldsDoesNotExpire() {
    KeyClaim owner = held();
    assertThat(expire(id)).isEqualTo(Expiry.RUNNING);
    assertThat(complete(owner)).isTrue();
    assertThat(expire(new RecordId(tenant, "k2"))).isEqualTo(Expiry.UNKNOWN);
  }

  @Test
  void namesAndPlacesAreReadBackAsTheyWereWritten() {
    RecordId odd = new RecordId("a \"b\" é", "k~!/\\\"");
    assertThat(RecordId.decode(odd.encode())).contains(odd);
    assertThat(odd.encode()).matches("[A-Za-z0-9_-]+");
    RecordCursor place = new RecordCursor(Instant.parse("2026-01-01T00:00:00.000001Z"), odd);
    assertThat(RecordCursor.decode(place.encode())).contains(place);
    assertThat(RecordCursor.decode(odd.encode())).isEmpty();
    assertThat(RecordId.decode(odd.encode() + "=")).isEmpty();
    assertThat(
            RecordCursor.decode(
                new RecordCursor(Instant.parse("-0001-01-01T00:00:00Z"), odd).encode()))
        .isEmpty();
  }
}
