package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RecordedResults;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * Tests that an application that embeds the library (the "host", here the example {@code bank})
 * gets the same results as with released versions. The recordings "schema-39", "schema-55" and
 * "schema-71" are those of 1.0.0, 1.1.0 and 1.2.0. A case name lists an endpoint, an action and an
 * optional JAX-RS filter.
 */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("not-per-server")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ReleasedHostContract {

  private static final String COMPATIBILITY_1_0 = "justonce.idempotency.compatibility=1.0.0";
  private static final String COMPATIBILITY_1_1 = "justonce.idempotency.compatibility=1.1.0";

  /**
   * The first recording's cases that differ from 1.1.0 in spite of the setting: a lost message, a
   * garbled replay, and a page that failed, which has nothing to do with keys.
   */
  private static final List<String> CORRECTED_IN_1_1_MODE =
      List.of("listener catches", "transactional BOOK envelope", "Faces action");

  private static final String LOGIN_CASE = "transactional BOOK login";
  private static final String INNER_PREFIX_CASE = "transactional BOOK inner-prefix";
  private static final int REDEPLOYMENT_ORDER = Order.DEFAULT + 1;

  private final ServerKind kind;
  private final BankClient bank;
  private final Map<String, String> defaultResults;

  ReleasedHostContract(TestBed bed, ServerKind kind) throws IOException {
    this.kind = kind;
    // Disable the response cache, because the tests replace records in the database.
    bank =
        BankServer.start(
            bed,
            kind,
            BankServer.archive(NotesArchive.libraryJar(), "justonce.idempotency.cache-bytes=0"));
    defaultResults = bank.runAllCases();
  }

  @AfterAll
  void stopServer() {
    bank.server().close();
  }

  @Test
  void theDefaultResultsMatchVersion110() {
    assertResultsOf("schema-55", defaultResults);
  }

  @Test
  void theDefaultResultsMatchVersion120() {
    assertResultsOf("schema-71", defaultResults);
    assertResults("schema-71", additionsOf("schema-71"), defaultResults);
  }

  @Test
  @Order(REDEPLOYMENT_ORDER)
  void compatibilityModeReproducesVersion100() throws IOException {
    BankServer.redeploy(bank, BankServer.archive(NotesArchive.libraryJar(), COMPATIBILITY_1_0));

    assertResultsOf("schema-39", bank.runAllCases());
    assertThat(bank.server().log()).contains("A filter sets the caller too late");
  }

  @Test
  @Order(REDEPLOYMENT_ORDER)
  void compatibilityModeReproducesVersion110() throws IOException {
    Map<String, String> expected =
        RecordedResults.of("schema-55", BankServer.recordingName(kind)).recorded();
    CORRECTED_IN_1_1_MODE.forEach(name -> expected.put(name, resultsOf("schema-55").get(name)));
    expected.putAll(additionsOf("schema-55"));
    BankServer.redeploy(bank, BankServer.archive(NotesArchive.libraryJar(), COMPATIBILITY_1_1));

    Map<String, String> results = bank.runAllCases();

    assertThat(results).containsOnlyKeys(expected.keySet());
    assertResults("schema-55", expected, results);
    // Version 1.1.0 wrote this prefix twice into the replay.
    assertThat(List.of(bank.send(INNER_PREFIX_CASE), bank.send(INNER_PREFIX_CASE)))
        .containsExactly("200 for(;;);done", "replayed 200 for(;;);done");
    assertThat(logLinesWith("withRequiredKey changed Account.balance")).hasSize(1);
    assertThat(logLinesWith("This is the behaviour of " + COMPATIBILITY_1_1))
        .anyMatch(line -> line.contains("inATransaction was rolled back in spite of a declaration"))
        .anyMatch(line -> line.contains("withRequiredKey: it changed or persisted an entity"));
  }

  @Test
  @Order(REDEPLOYMENT_ORDER + 1)
  @Tag("proof")
  void anUnknownCompatibilityVersionFailsTheStartup() throws IOException {
    WebArchive war =
        BankServer.archive(NotesArchive.libraryJar(), COMPATIBILITY_1_0.replace("1.0.0", "old"));

    bank.server().deploy(StockArchive.export(war, "bank.war"));

    await()
        .atMost(AppServer.START)
        .until(() -> bank.server().log().contains("must be 1.0.0 or 1.1.0, not old"));
    assertThat(bank.isServedBy(war.getName())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "withOptionalKey changed Account.balance outside its transactional beans",
        "withOptionalKey changed Account.partner outside its transactional beans",
        "withOptionalKey writes outside its transactional beans",
        "inATransaction threw an exception, so its changes were rolled back",
        "Callers may be identified later",
        "BankFilters$Late runs for replays too"
      })
  void eachWarningIsLoggedOnceAndNamesTheCompatibilitySetting(String text) {
    assertThat(logLinesWith(text)).singleElement().asString().contains(COMPATIBILITY_1_0);
  }

  @Test
  void theLogNamesABeanThatNoLongerGetsADetachedEntity() {
    assertThat(logLinesWith("changes an entity and then calls a bean"))
        .singleElement()
        .asString()
        .contains("withRequiredKey", "compatibility=1.1.0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "withOptionalKey met an exception that is declared not to roll back",
        "withRequiredKey met an exception that is declared not to roll back",
        "inATransaction met an exception that is declared not to roll back",
        "EjbTellerResource.perform met an exception that is declared not to roll back",
        "withOptionalKey writes outside its transactional beans",
        "inATransaction was rolled back, because a response filter set an error status"
      })
  void whatVersion110DidOtherwiseIsLoggedOnceAndNamesItsSetting(String text) {
    assertThat(logLinesWith(text)).singleElement().asString().contains(COMPATIBILITY_1_1);
  }

  @Test
  void theLogWarnsOnlyOfEntityChangesThatWereLost() {
    assertThat(logLinesWith(" changed Account."))
        .map(line -> line.replaceAll(".* changed (Account\\.\\w+) .*", "$1"))
        .containsExactlyInAnyOrder("Account.balance", "Account.partner", "Account.label");
    assertThat(logLinesWith("runs for replays too")).hasSize(1);
  }

  @Test
  void startupWarnsOfMissingTransactionsAndNeedlessAnnotations() {
    assertThat(logLinesWith("is @Idempotent without a transaction"))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("TellerResource.withOptionalKey"),
            line -> assertThat(line).contains("TellerResource.withRequiredKey"));
    assertThat(logLinesWith("NeedlesslyAnnotated.open would protect nothing")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"schema-39", "schema-55", "schema-71"})
  void aRetryAfterTheUpgradeGetsTheFirstResponse(String release) {
    restoreRecordsOf(release);

    for (String filter : List.of("envelope", "accepted", "gzip", "prefix")) {
      String name = "transactional BOOK " + filter;
      String first = resultsOf(release).get(name).split(" \\| ", -1)[0];
      assertThat(bank.send(name)).isEqualTo("replayed " + first);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "schema-39 | state = state | 503 effect-unknown | []",
        "schema-39 | state = 'PROCESSING', lease_until = now() | 503 effect-unknown | []",
        "schema-39 | state = 'PROCESSING', lease_until = expires_at | 409 idempotency-request-in-progress | []",
        "schema-39 | fingerprint = left(fingerprint, -8) | 200 done | [entry]",
        "schema-39 | expires_at = now() | 200 done | [entry]",
        "schema-55 | state = state | replayed 200 done | []",
        "schema-71 | state = state | replayed 200 done | []"
      })
  void aRetryBehindALoginFilterDoesNotRunAgainAfterTheUpgrade(
      String release, String sqlAssignment, String response, String expectedRows) {
    restoreRecordsOf(release);
    bank.rows().run("UPDATE idempotency_record SET " + sqlAssignment);

    assertThat(bank.send(LOGIN_CASE)).isEqualTo(response);
    assertThat(bank.storedRows(BankClient.customerOf(LOGIN_CASE))).isEqualTo(expectedRows);
  }

  @Test
  void aCallersOwnRecordTakesPrecedenceOverAnAnonymousRecord() {
    restoreRecordsOf("schema-39", "schema-55");

    assertThat(bank.send(LOGIN_CASE)).isEqualTo("replayed 200 done");
  }

  private void restoreRecordsOf(String... releases) {
    bank.clearTables();
    for (String release : releases) {
      for (String row : RecordedResults.of(release, "bank-records").expected().values()) {
        bank.rows()
            .run(
                """
            INSERT INTO idempotency_record
            SELECT * FROM json_populate_record(NULL::idempotency_record, ?::json)
            ON CONFLICT DO NOTHING""",
                row);
      }
    }
    bank.rows().run("UPDATE idempotency_record SET expires_at = now() + interval '1 day'");
  }

  private void assertResultsOf(String release, Map<String, String> results) {
    assertResults(release, resultsOf(release), results);
  }

  private static void assertResults(
      String release, Map<String, String> expected, Map<String, String> results) {
    List<String> differences =
        expected.keySet().stream()
            .filter(name -> !expected.get(name).equals(results.get(name)))
            .map(
                name ->
                    "%n%s: %s => %s%n  expected: %s"
                        .formatted(release, name, results.get(name), expected.get(name)))
            .toList();
    assertThat(differences).isEmpty();
  }

  private Map<String, String> resultsOf(String release) {
    return RecordedResults.of(release, BankServer.recordingName(kind)).expected();
  }

  private Map<String, String> additionsOf(String release) {
    return RecordedResults.of(release, BankServer.additionsName(kind)).expected();
  }

  private List<String> logLinesWith(String text) {
    return bank.server().log().lines().filter(line -> line.contains(text)).toList();
  }
}
