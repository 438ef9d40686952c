package org.justonce.idempotency.claim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Product;
import org.justonce.fixture.TestDatabase;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.Database;

/** What a store of records promises to one caller after the other, on any database. */
@OnEachDatabase
public class IdempotencyStoreTest {

  public static final Duration CLAIM_WAIT = Duration.ofMillis(100);

  private static final Duration RETENTION = Duration.ofHours(24);
  private static final Fingerprint FIRST = fingerprint("first");
  private static final Fingerprint OTHER = fingerprint("other");

  private final RecordId key = new RecordId("acme", UUID.randomUUID().toString());
  private TestDatabase database;

  @BeforeEach
  void use(TestDatabase itsDatabase) {
    database = itsDatabase;
  }

  @Test
  void aNewKeyIsClaimed() {
    assertThat(claim(key, FIRST)).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void aCompletedKeyAnswersTheSameRequestWithItsAnswer() {
    complete(key, answer(201, "{\"id\":1}"));
    assertThat(replay(key, FIRST).fingerprint()).isEqualTo(FIRST);
    assertThat(replay(key, FIRST).response().status()).isEqualTo(201);
    assertThat(replay(key, FIRST).response().body()).isEqualTo("{\"id\":1}".getBytes(UTF_8));
  }

  @Test
  void aCompletedKeyTellsThatAnotherRequestIsAnother() {
    complete(key, answer(200, "x"));
    assertThat(replay(key, OTHER).fingerprint()).isEqualTo(FIRST);
  }

  @Test
  void aClaimThatIsRolledBackFreesTheKeyForAnyRequest() {
    claim(key, FIRST);
    assertThat(claim(key, OTHER)).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void anAnswerThatIsRolledBackWasNeverGiven() {
    database.rollBack(
        em -> {
          claimAndComplete(storeUnderTest(em), inTransaction(key, FIRST), answer(200, "x"));
          return null;
        });
    assertThat(database.number("SELECT count(*) FROM idempotency_record WHERE " + where(key)))
        .isZero();
    assertThat(claim(key, FIRST)).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void theEffectAndTheRecordCommitTogetherOrNotAtAll() {
    String sku = UUID.randomUUID().toString();
    database.rollBack(em -> completeWithEffect(em, sku));
    assertThat(database.number("SELECT count(*) FROM product WHERE sku = '" + sku + "'")).isZero();
    database.commit(em -> completeWithEffect(em, sku));
    assertThat(database.number("SELECT count(*) FROM product WHERE sku = '" + sku + "'")).isOne();
    assertThat(replay(key, FIRST).response().status()).isEqualTo(200);
  }

  private Void completeWithEffect(EntityManager em, String sku) {
    KeyClaim claim = inTransaction(key, FIRST);
    storeUnderTest(em).claim(claim, CLAIM_WAIT);
    em.persist(new Product(sku, "EUR", 1, 1));
    storeUnderTest(em).complete(claim, answer(200, "x"));
    return null;
  }

  /** Else the failure would come at the commit, where its meaning is lost. */
  @Test
  void anEffectThatTheDatabaseRefusesFailsBeforeTheCommit() {
    assertThatThrownBy(
            () ->
                database.commit(
                    em -> {
                      KeyClaim claim = inTransaction(key, FIRST);
                      storeUnderTest(em).claim(claim, CLAIM_WAIT);
                      em.persist(new Product(UUID.randomUUID().toString(), "EUR", -1, 1));
                      assertThatThrownBy(() -> storeUnderTest(em).complete(claim, answer(200, "x")))
                          .isInstanceOf(PersistenceException.class);
                      throw new IllegalStateException("as expected");
                    }))
        .hasMessage("as expected");
  }

  @Test
  void anExpiredRecordCountsAsAbsentAndItsAnswerIsGone() {
    complete(key, answer(201, "old"));
    expire(key);
    assertThat(claim(key, OTHER)).isInstanceOf(ClaimResult.Claimed.class);
    database.run(
        em -> claimAndComplete(storeUnderTest(em), inTransaction(key, OTHER), answer(409, "new")));
    assertThat(replay(key, OTHER).fingerprint()).isEqualTo(OTHER);
    assertThat(replay(key, OTHER).response().status()).isEqualTo(409);
    assertThat(replay(key, OTHER).response().headers()).isEmpty();
    assertThat(replay(key, FIRST).fingerprint()).isEqualTo(OTHER);
  }

  @Test
  void aRecordLivesForItsRetentionByTheDatabasesClock() {
    complete(key, answer(200, "x"));
    assertThat(
            database.number(
                "SELECT count(*) FROM idempotency_record WHERE expires_at > created_at AND "
                    + "completed_at >= created_at AND "
                    + where(key)))
        .isOne();
    assertThat(replay(key, FIRST).remaining())
        .isGreaterThan(RETENTION.minusMinutes(10))
        .isLessThanOrEqualTo(RETENTION.plusSeconds(1));
    RecordId brief = new RecordId("acme", UUID.randomUUID().toString());
    KeyClaim claim = KeyClaim.of(brief, FIRST, null, Duration.ofSeconds(-1));
    database.run(em -> claimAndComplete(storeUnderTest(em), claim, answer(200, "y")));
    assertThat(claim(brief, OTHER)).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void onlyTheOwnerCompletesAClaimAndOnlyOnce() {
    KeyClaim claim = inTransaction(key, FIRST);
    assertThat(complete(claim, "x")).isFalse();
    database.run(
        em -> {
          storeUnderTest(em).claim(claim, CLAIM_WAIT);
          assertThat(
                  storeUnderTest(em).complete(inTransaction(key, FIRST), answer(200, "not mine")))
              .isFalse();
          assertThat(storeUnderTest(em).complete(claim, answer(200, "x"))).isTrue();
          assertThat(storeUnderTest(em).complete(claim, answer(200, "y"))).isFalse();
        });
    assertThat(complete(claim, "z")).isFalse();
    assertThat(replay(key, FIRST).response().body()).isEqualTo("x".getBytes(UTF_8));
  }

  @Test
  void onlyTheOwnerReleasesALeasedKey() {
    KeyClaim claim = leased(key, FIRST);
    database.run(em -> storeUnderTest(em).claim(claim, CLAIM_WAIT));

    database.run(em -> assertThat(storeUnderTest(em).release(leased(key, FIRST))).isFalse());
    assertThat(claim(key, OTHER)).isEqualTo(new ClaimResult.Running(true));

    database.run(em -> assertThat(storeUnderTest(em).release(claim)).isTrue());
    assertThat(claim(key, OTHER)).isInstanceOf(ClaimResult.Claimed.class);
  }

  @Test
  void completingALeasedKeyEndsItsLeaseAndRestartsItsRetention() {
    KeyClaim claim = leased(key, FIRST);
    database.run(em -> storeUnderTest(em).claim(claim, CLAIM_WAIT));
    expire(key);

    assertThat(complete(claim, "x")).isTrue();

    assertThat(replay(key, FIRST).remaining()).isGreaterThan(RETENTION.minusMinutes(10));
  }

  @Test
  void theSameKeyOfTwoTenantsIsTwoKeys() {
    RecordId foreign = new RecordId("globex", key.key());
    complete(key, answer(200, "acme's"));
    assertThat(claim(foreign, FIRST)).isInstanceOf(ClaimResult.Claimed.class);
    complete(foreign, answer(200, "globex's"));
    assertThat(replay(key, FIRST).response().body()).isEqualTo("acme's".getBytes(UTF_8));
    assertThat(replay(foreign, FIRST).response().body()).isEqualTo("globex's".getBytes(UTF_8));
  }

  @Test
  void keysDifferByCaseAndMayHaveAnyVisibleCharacters() {
    String text = UUID.randomUUID() + "'\"\\%_;--{}$?a";
    for (String each : List.of(text, text.toUpperCase(), "k".repeat(219) + UUID.randomUUID())) {
      RecordId itsKey = new RecordId("t".repeat(64), each);
      complete(itsKey, answer(200, each));
      assertThat(replay(itsKey, FIRST).response().body()).isEqualTo(each.getBytes(UTF_8));
    }
  }

  @Test
  void bodiesComeBackByteForByte() {
    byte[] all = new byte[1 << 20];
    for (int i = 0; i < all.length; i++) {
      all[i] = (byte) (i * 31 + i / 256);
    }
    for (byte[] body : List.of(new byte[0], new byte[] {0}, all)) {
      RecordId itsKey = new RecordId("acme", UUID.randomUUID().toString());
      complete(itsKey, new StoredResponse(200, List.of(), body));
      assertThat(replay(itsKey, FIRST).response().body()).isEqualTo(body);
    }
  }

  @Test
  void headersComeBackInOrderHoweverLongTheyAre() {
    List<StoredResponse.Header> headers =
        List.of(
            new StoredResponse.Header("Content-Type", "application/json"),
            new StoredResponse.Header("Link", "<a>; rel=\"next\""),
            new StoredResponse.Header("Link", "<é😀'>"),
            new StoredResponse.Header("X-Long", "x".repeat(100_000)),
            new StoredResponse.Header("X-Empty", ""));
    complete(key, new StoredResponse(422, headers, new byte[0]));
    assertThat(replay(key, FIRST).response().headers()).isEqualTo(headers);
    assertThat(replay(key, FIRST).response().status()).isEqualTo(422);
  }

  @Test
  void aLookFindsWhatAClaimWouldBeAnswered() {
    byte[] body = {0, (byte) 0xFF, '{'};
    List<StoredResponse.Header> headers =
        List.of(
            new StoredResponse.Header("Link", "<é😀'>"),
            new StoredResponse.Header("ETag", "\"1\""));
    complete(key, new StoredResponse(409, headers, body));
    ClaimResult.Completed found = look(key).orElseThrow();
    assertThat(found.fingerprint()).isEqualTo(FIRST);
    assertThat(found.response().status()).isEqualTo(409);
    assertThat(found.response().headers()).isEqualTo(headers);
    assertThat(found.response().body()).isEqualTo(body);
    assertThat(found.remaining())
        .isGreaterThan(RETENTION.minusMinutes(10))
        .isLessThanOrEqualTo(RETENTION.plusSeconds(1));
  }

  @Test
  void aLookFindsNothingUnderAnotherTenantOrAnotherKey() {
    complete(key, answer(200, "x"));
    assertThat(look(new RecordId("globex", key.key()))).isEmpty();
    assertThat(look(new RecordId("acme", key.key().toUpperCase() + "x"))).isEmpty();
  }

  @Test
  void aLookDoesNotFindAnExpiredRecord() {
    complete(key, answer(200, "x"));
    expire(key);
    assertThat(look(key)).isEmpty();
  }

  @Test
  void aLookDoesNotFindARecordWithoutAnAnswer() {
    database.run(
        em -> {
          storeUnderTest(em).claim(inTransaction(key, FIRST), CLAIM_WAIT);
          assertThat(storeUnderTest(em).find(key)).isEmpty();
        });
    assertThat(look(key)).isEmpty();
    RecordId leased = new RecordId("acme", UUID.randomUUID().toString());
    database.run(em -> storeUnderTest(em).claim(leased(leased, FIRST), CLAIM_WAIT));
    assertThat(look(leased)).isEmpty();
  }

  @Test
  void aClaimAfterALookSeesTheRecordAsItIsThen() {
    database.run(em -> storeUnderTest(em).claim(leased(key, FIRST), CLAIM_WAIT));
    database.rollBack(
        em -> {
          assertThat(storeUnderTest(em).find(key)).isEmpty();
          database.execute(
              "UPDATE idempotency_record SET state = 'COMPLETED', lease_until = NULL, status = 204,"
                  + " headers = '[]' WHERE "
                  + where(key));
          assertThat(storeUnderTest(em).claim(leased(key, FIRST), CLAIM_WAIT))
              .isInstanceOf(ClaimResult.Completed.class);
          return null;
        });
  }

  @Test
  void aLookTakesNothing() {
    database.run(
        em -> {
          assertThat(storeUnderTest(em).find(key)).isEmpty();
          complete(key, answer(200, "x"));
          assertThat(storeUnderTest(em).find(key)).isPresent();
        });
    assertThat(replay(key, FIRST).response().status()).isEqualTo(200);
  }

  private Optional<ClaimResult.Completed> look(RecordId itsKey) {
    return database.rollBack(em -> storeUnderTest(em).find(itsKey));
  }

  private void complete(RecordId itsKey, StoredResponse answer) {
    database.run(em -> claimAndComplete(storeUnderTest(em), inTransaction(itsKey, FIRST), answer));
  }

  private boolean complete(KeyClaim claim, String body) {
    return database.commit(em -> storeUnderTest(em).complete(claim, answer(200, body)));
  }

  /** In a transaction that is rolled back. */
  private ClaimResult claim(RecordId itsKey, Fingerprint request) {
    return database.rollBack(
        em -> storeUnderTest(em).claim(inTransaction(itsKey, request), CLAIM_WAIT));
  }

  private ClaimResult.Completed replay(RecordId itsKey, Fingerprint request) {
    return (ClaimResult.Completed) claim(itsKey, request);
  }

  private void expire(RecordId itsKey) {
    database.execute(
        "UPDATE idempotency_record SET expires_at = created_at WHERE " + where(itsKey));
  }

  private static String where(RecordId key) {
    return "tenant = '%s' AND idempotency_key = '%s'".formatted(key.tenant(), key.key());
  }

  IdempotencyStore storeUnderTest(EntityManager entityManager) {
    return store(entityManager);
  }

  static void claimAndComplete(EntityManager em, KeyClaim claim, StoredResponse answer) {
    claimAndComplete(store(em), claim, answer);
  }

  private static void claimAndComplete(
      IdempotencyStore store, KeyClaim claim, StoredResponse answer) {
    assertThat(store.claim(claim, CLAIM_WAIT)).isInstanceOf(ClaimResult.Claimed.class);
    assertThat(store.complete(claim, answer)).isTrue();
  }

  public static KeyClaim inTransaction(RecordId key, Fingerprint request) {
    return KeyClaim.of(key, request, null, RETENTION);
  }

  public static KeyClaim leased(RecordId key, Fingerprint request) {
    return KeyClaim.of(key, request, Duration.ofSeconds(30), RETENTION);
  }

  public static IdempotencyStore store(EntityManager entityManager) {
    boolean ownUnit = Set.of("postgresql", "derby").contains(new Database(entityManager).kind());
    return new JpaIdempotencyStore(entityManager, ownUnit, Optional.empty());
  }

  public static Fingerprint fingerprint(String body) {
    return Fingerprint.of("POST", "/api/v1/orders", null, body.getBytes(UTF_8));
  }

  public static StoredResponse answer(int status, String body) {
    return new StoredResponse(status, List.of(), body.getBytes(UTF_8));
  }
}
