package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Problem;
import org.justonce.setting.CheckReport;
import org.justonce.sql.StoredInstant;
import org.justonce.text.Sha256;

/** What the API keys promise, on any database. */
@OnEachDatabase
class ApiKeyServiceTest {

  private static final NewApiKey SHOP = new NewApiKey("shop", "acme", List.of("orders"));
  private static final NewApiKey OPERATOR = new NewApiKey("anna", null, List.of("ops"));
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int ROUNDS = 20;

  private final List<ApiKeyDisabled> told = Collections.synchronizedList(new ArrayList<>());
  private TestDatabase database;

  @BeforeEach
  void useWithoutKeys(TestDatabase itsDatabase) {
    database = itsDatabase;
    database.execute("DELETE FROM api_key");
  }

  private <T> T commit(Function<ApiKeyService, T> work) {
    return database.commit(em -> work.apply(service(em)));
  }

  private ApiKeyService service(EntityManager entityManager) {
    return new ApiKeyService(new ApiKeys(entityManager), told::add);
  }

  private IssuedKey issue(NewApiKey wanted) {
    return commit(keys -> keys.issue(wanted));
  }

  private String issueId(NewApiKey wanted) {
    return issue(wanted).key().id();
  }

  private KeyChange revoke(String id) {
    return commit(keys -> keys.revoke(id));
  }

  private KeyChange rotate(String id, Duration overlap) {
    return commit(keys -> keys.rotate(id, overlap));
  }

  private Optional<ApiKeyView> find(String id) {
    return commit(keys -> keys.find(id));
  }

  private ApiKeyView read(String id) {
    return find(id).orElseThrow();
  }

  private Optional<ApiKeyView> bootstrap(String text) {
    return commit(keys -> keys.bootstrap(OPERATOR, text));
  }

  private ApiClient clientOf(String text) {
    return database.commit(em -> new ApiKeys(em).client(Sha256.hex(text)));
  }

  private static void assertRefused(KeyChange change, ApiKeyProblem problem) {
    assertThat(change)
        .isInstanceOfSatisfying(
            KeyChange.Refused.class,
            refused -> assertThat(refused.problem()).extracting(Problem::type).isEqualTo(problem));
  }

  @Test
  void aKeyIs256RandomBitsBehindAPrefixAndStandsForItsClient() {
    IssuedKey one = issue(SHOP);
    IssuedKey two = issue(SHOP);
    assertThat(one.text()).matches("jo_[A-Za-z0-9_-]{43}").isNotEqualTo(two.text());
    assertThat(clientOf(one.text()).name()).isEqualTo("shop");
    assertThat(clientOf(one.text()).tenant()).isEqualTo("acme");
    assertThat(clientOf(one.text()).roles()).containsExactly("orders");
    assertThat(clientOf("jo_unknown")).isNull();
  }

  @Test
  void noTextOfAnObjectHoldsAKey() {
    IssuedKey issued = issue(SHOP);
    KeyChange.Rotated rotated = (KeyChange.Rotated) rotate(issued.key().id(), HOUR);
    assertThat(issued.toString()).doesNotContain(issued.text());
    assertThat(rotated.toString()).doesNotContain(rotated.text());
  }

  @Test
  void aRevokedKeyIsUnknownAndIsRevokedOnce() {
    IssuedKey issued = issue(SHOP);
    KeyChange.Revoked first = (KeyChange.Revoked) revoke(issued.key().id());
    KeyChange.Revoked second = (KeyChange.Revoked) revoke(issued.key().id());
    assertThat(first.before()).isFalse();
    assertThat(second.before()).isTrue();
    assertThat(second.key()).isEqualTo(first.key()).isEqualTo(read(issued.key().id()));
    assertThat(first.key().disabledAt()).isAfterOrEqualTo(first.key().createdAt());
    assertThat(clientOf(issued.text())).isNull();
    assertThat(told).containsExactly(new ApiKeyDisabled(Sha256.hex(issued.text())));
  }

  @Test
  void aKeyThatIsNotThereIsNotFound() {
    for (String id : List.of(UUID.randomUUID().toString(), "no-id", "\u0000")) {
      assertRefused(revoke(id), ApiKeyProblem.API_KEY_NOT_FOUND);
      assertRefused(rotate(id, Duration.ZERO), ApiKeyProblem.API_KEY_NOT_FOUND);
      assertThat(find(id)).isEmpty();
    }
  }

  @Test
  void aKeyIsReplacedAtOnceByOneForTheSameClient() {
    IssuedKey old = issue(new NewApiKey("shop", "acme", List.of("payments", "orders")));
    KeyChange.Rotated rotated = (KeyChange.Rotated) rotate(old.key().id(), Duration.ZERO);
    assertThat(clientOf(rotated.text()).tenant()).isEqualTo("acme");
    assertThat(rotated.key().roles()).containsExactly("payments", "orders");
    assertThat(rotated.replaced()).isEqualTo(read(old.key().id()));
    assertThat(rotated.replaced().disabledAt()).isNotNull();
    assertThat(clientOf(old.text())).isNull();
    assertThat(told).containsExactly(new ApiKeyDisabled(Sha256.hex(old.text())));
  }

  @Test
  void withAnOverlapBothKeysAreTakenUntilTheDatabasesClockSaysOtherwise() {
    IssuedKey old = issue(SHOP);
    KeyChange.Rotated rotated = (KeyChange.Rotated) rotate(old.key().id(), HOUR);
    assertThat(clientOf(old.text()))
        .isNotNull()
        .usingRecursiveComparison()
        .ignoringFields("credential")
        .isEqualTo(clientOf(rotated.text()));
    assertThat(rotated.replaced().disabledAt()).isNull();
    assertThat(Duration.between(rotated.key().createdAt(), rotated.replaced().expiresAt()))
        .isBetween(HOUR.minusSeconds(1), HOUR.plusMinutes(1));
    assertThat(told).isEmpty();

    database.execute(
        "UPDATE api_key SET expires_at = CURRENT_TIMESTAMP WHERE expires_at IS NOT NULL");
    assertThat(clientOf(old.text())).isNull();
    assertThat(clientOf(rotated.text())).isNotNull();
  }

  @Test
  void aKeyIsReplacedOnceAndNotWhenItIsDisabled() {
    String replaced = issueId(SHOP);
    String disabled = issueId(SHOP);
    rotate(replaced, HOUR);
    revoke(disabled);
    long keys = database.number("SELECT count(*) FROM api_key");
    assertRefused(rotate(replaced, HOUR), ApiKeyProblem.API_KEY_STATE_CONFLICT);
    assertRefused(rotate(replaced, Duration.ZERO), ApiKeyProblem.API_KEY_STATE_CONFLICT);
    assertRefused(rotate(disabled, HOUR), ApiKeyProblem.API_KEY_STATE_CONFLICT);
    assertThat(database.number("SELECT count(*) FROM api_key")).isEqualTo(keys);
    assertThat(revoke(replaced)).isInstanceOf(KeyChange.Revoked.class);
  }

  @Test
  void ofTwoWhoReplaceAKeyAtOnceOneDoes() {
    for (int round = 0; round < ROUNDS; round++) {
      String old = issueId(SHOP);
      long before = database.number("SELECT count(*) FROM api_key");
      try (Rivals rivals = new Rivals()) {
        assertThat(rivals.race(2, () -> rotate(old, Duration.ZERO)))
            .hasAtLeastOneElementOfType(KeyChange.Rotated.class)
            .anySatisfy(change -> assertRefused(change, ApiKeyProblem.API_KEY_STATE_CONFLICT));
      }
      assertThat(database.number("SELECT count(*) FROM api_key")).isEqualTo(before + 1);
    }
  }

  @Test
  void theLastKeyOfAnOperatorIsNeitherRevokedNorReplacedAtOnce() {
    String last = issueId(OPERATOR);
    issue(SHOP);
    issue(new NewApiKey("shop", "acme", List.of("desktops")));
    assertRefused(revoke(last), ApiKeyProblem.LAST_OPERATOR_KEY);
    assertRefused(rotate(last, Duration.ZERO), ApiKeyProblem.LAST_OPERATOR_KEY);
    assertThat(read(last).disabledAt()).isNull();

    issue(new NewApiKey("ben", null, List.of("catalogue", "ops")));
    assertThat(rotate(last, Duration.ZERO)).isInstanceOf(KeyChange.Rotated.class);
  }

  @Test
  void opsHasNoEffectInAStoredKeyWithATenant() {
    IssuedKey stored = issue(new NewApiKey("ben", "acme", List.of("orders", "ops")));

    assertThat(clientOf(stored.text()).roles()).containsExactly("orders");
    assertThat(rotate(stored.key().id(), HOUR))
        .isInstanceOfSatisfying(
            KeyChange.Refused.class,
            rejection -> assertThat(rejection.problem().status()).isEqualTo(422));
    assertThat(bootstrap("first-" + UUID.randomUUID())).as("nobody is locked out").isPresent();
    assertThat(revoke(stored.key().id())).isInstanceOf(KeyChange.Revoked.class);
  }

  @Test
  void theCheckNamesEachValidOpsKeyWithATenant() {
    NewApiKey opsWithTenant = new NewApiKey("ben", "acme", List.of("orders", "ops"));
    String valid = issueId(opsWithTenant);
    revoke(issueId(opsWithTenant));
    issue(OPERATOR);
    issue(SHOP);
    List<String> lines = new ArrayList<>();
    CheckReport report = new CheckReport(lines::add);
    report.databasePassed(database.dataSource());

    new ApiKeyCheck().run(null, report);

    assertThat(lines).singleElement().asString().startsWith("warning").contains(valid, "ben");
  }

  @Test
  void aKeyThatStopsByItselfIsNoOperatorsLast() {
    String old = issueId(OPERATOR);
    String successor = ((KeyChange.Rotated) rotate(old, HOUR)).key().id();
    assertRefused(revoke(successor), ApiKeyProblem.LAST_OPERATOR_KEY);
    assertThat(revoke(old)).isInstanceOf(KeyChange.Revoked.class);
    assertRefused(revoke(successor), ApiKeyProblem.LAST_OPERATOR_KEY);
  }

  @Test
  void ofTwoOperatorsWhoRevokeEachOtherAtOnceOneRemains() {
    for (int round = 0; round < ROUNDS; round++) {
      database.execute("DELETE FROM api_key");
      List<String> ids = List.of(issueId(OPERATOR), issueId(OPERATOR));
      AtomicInteger turn = new AtomicInteger();
      List<KeyChange> changes;
      try (Rivals rivals = new Rivals()) {
        changes = rivals.race(2, () -> revoke(ids.get(turn.getAndIncrement())));
      }
      assertThat(changes)
          .hasAtLeastOneElementOfType(KeyChange.Revoked.class)
          .hasAtLeastOneElementOfType(KeyChange.Refused.class);
      assertThat(database.number("SELECT count(*) FROM api_key WHERE disabled_at IS NULL")).isOne();
    }
  }

  @Test
  void theFirstOperatorsKeyIsTakenFromOutsideOnlyWhereThereIsNone() {
    String text = "first-" + UUID.randomUUID();
    assertThat(bootstrap(text)).isPresent();
    assertThat(clientOf(text).roles()).containsExactly("ops");
    assertThat(bootstrap("other-" + text)).isEmpty();
    assertThat(bootstrap(text)).isEmpty();
    assertThat(database.number("SELECT count(*) FROM api_key")).isOne();
  }

  @Test
  void ofNodesThatTakeTheFirstKeyAtOnceOneDoes() {
    for (int round = 0; round < ROUNDS; round++) {
      database.execute("DELETE FROM api_key");
      boolean same = round % 2 == 0;
      try (Rivals rivals = new Rivals()) {
        assertThat(rivals.race(3, () -> bootstrap(same ? "same" : UUID.randomUUID().toString())))
            .filteredOn(Optional::isPresent)
            .hasSize(1);
      }
      assertThat(database.number("SELECT count(*) FROM api_key")).isOne();
    }
  }

  @Test
  void anEndedKeyIsNotTakenFromOutsideAgain() {
    String text = "ended-" + UUID.randomUUID();
    bootstrap(text);
    database.execute("UPDATE api_key SET disabled_at = CURRENT_TIMESTAMP");
    assertThatThrownBy(() -> bootstrap(text))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageNotContaining(text);
    assertThat(clientOf(text)).isNull();
  }

  @Test
  void pagesOfAnySizeTogetherListEachKeyOnceNewestFirst() {
    List<String> ids =
        IntStream.range(0, 7)
            .mapToObj(
                i -> issueId(new NewApiKey("c" + i % 2, i < 5 ? "acme" : null, List.of("orders"))))
            .toList();
    for (int i = 0; i < ids.size(); i++) {
      database.execute(
          "UPDATE api_key SET created_at = '2026-01-01 00:00:0%d' WHERE id = '%s'"
              .formatted(i / 2, ids.get(i)));
    }
    List<String> newestFirst = new ArrayList<>();
    for (int i : List.of(6, 5, 4, 3, 2, 1, 0)) {
      newestFirst.add(ids.get(i));
    }
    for (int size = 1; size <= ids.size(); size++) {
      assertThat(walk(null, null, size)).as("pages of %d", size).isEqualTo(newestFirst);
    }
    assertThat(walk("c0", null, 2)).containsExactly(ids.get(6), ids.get(4), ids.get(2), ids.get(0));
    assertThat(walk("c1", "acme", 1)).containsExactly(ids.get(3), ids.get(1));
    assertThat(walk(null, "globex", 1)).isEmpty();
  }

  private List<String> walk(String client, String tenant, int size) {
    List<String> seen = new ArrayList<>();
    Instant createdAt = null;
    String id = null;
    while (true) {
      Instant at = createdAt;
      String last = id;
      List<ApiKeyView> page =
          commit(keys -> keys.list(client, TenantScope.ofFilter(tenant), at, last, size));
      if (page.isEmpty()) {
        return seen;
      }
      page.forEach(key -> seen.add(key.id()));
      createdAt = page.get(page.size() - 1).createdAt();
      id = page.get(page.size() - 1).id();
    }
  }

  private IssuedKey issueBy(IssuedKey maker, String client) {
    return issue(new NewApiKey(client, null, List.of("ops"), null, clientOf(maker.text())));
  }

  @Test
  void aKeyIsThePersonWhoHasSeenItUnlessTheBootstrapKeyHasMadeIt() {
    IssuedKey first = issue(new NewApiKey(ApiClient.BOOTSTRAP, null, List.of("ops")));
    IssuedKey ann = issueBy(first, "ann");
    IssuedKey ben = issueBy(first, "ben");
    IssuedKey posing = issueBy(issueBy(ann, ApiClient.BOOTSTRAP), "ben");
    KeyChange.Rotated taken =
        (KeyChange.Rotated)
            TestedCaller.runAs(clientOf(ann.text()), () -> rotate(ben.key().id(), HOUR));

    assertThat(List.of(ann.text(), posing.text(), taken.text(), ben.text()))
        .extracting(text -> clientOf(text).person())
        .containsExactly("key:ann", "key:ann", "key:ann", "key:ben");
  }

  @Test
  void aKeyExpiresAndNoRotationProlongsIt() {
    Instant end = StoredInstant.now().plus(HOUR);
    IssuedKey over =
        issue(
            new NewApiKey(
                "shop", "acme", List.of("orders"), end.minus(HOUR.multipliedBy(2)), null));
    String id = issueId(new NewApiKey("shop", "acme", List.of("orders"), end, null));

    KeyChange.Rotated rotated = (KeyChange.Rotated) rotate(id, Duration.ofDays(1));

    assertThat(clientOf(over.text())).isNull();
    assertThat(rotated.replaced().expiresAt()).isEqualTo(end);
    assertThat(rotated.key().expiresAt()).isBetween(end.minusSeconds(60), end.plusSeconds(60));
    assertRefused(rotate(id, HOUR), ApiKeyProblem.API_KEY_STATE_CONFLICT);
  }
}
