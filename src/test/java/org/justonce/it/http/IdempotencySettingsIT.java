package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.JsonText;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WriteFault;
import org.justonce.text.Sha256;

/** The API layer, the login and messages, with other settings than the default ones. */
@OwnServers
@Tag("proof")
class IdempotencySettingsIT {

  private static final int MAX_RESPONSE_BYTES = 600;
  private static final int MAX_FAILURES = 5;

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;

  IdempotencySettingsIT(TestBed bed) {
    this.bed = bed;
  }

  @Test
  void whatIsSetIsWhatHappens() {
    PostgresDatabase database = bed.postgres().create("settings");
    ServerSetup setup =
        ServerSetup.postgres("settings", bed.testArchive(), database)
            .with("justonce.idempotency.header-names", "X-Request-ID, Idempotency-Key")
            .with("justonce.log.format", "json")
            .with("justonce.idempotency.stored-headers", "X-Request-ID")
            .with("justonce.idempotency.reused-status", "422")
            .with("justonce.idempotency.key-required", "true")
            .with("justonce.idempotency.max-concurrent", "1")
            .with("justonce.idempotency.admission-wait", "PT0.1S")
            .with("justonce.idempotency.cache-bytes", "0")
            .with("justonce.login.max-failures", String.valueOf(MAX_FAILURES))
            .with("justonce.login.failure-window", "PT20S")
            .with("justonce.messages.store-wait", "PT1S")
            .with("justonce.idempotency.max-response-bytes", String.valueOf(MAX_RESPONSE_BYTES));
    try (AppServer server = bed.start(setup)) {
      Site site = new Site(server, database.rows());
      theFirstHeaderNameThatIsPresentWins(site);
      whoTriesApiKeysHasToWait(site);
      anIdThatIsAKeyIsAnsweredAndLoggedAsAHash(site);
      reuseIsUnprocessable(site);
      aKeyIsDemanded(site);
      anAnswerTooLargeToRecordHasNoEffect(site);
      oneMoreThanAdmittedIsOverloaded(site);
      withoutAMemoryOfAnswersAReplayIsALookAndNoClaim(site);
      thePolicyTellsTheSettings(site);
      aConsumerWaitsNoLongerThanItMayForADatabaseThatTakesNoWrites(site);
      whoHasWaitedIsLetIn(site);
    }
  }

  private void aConsumerWaitsNoLongerThanItMayForADatabaseThatTakesNoWrites(Site site) {
    String order = order(site).key("order-" + id).send().orderId();
    try (PaymentQueue queue = site.queue()) {
      try (WriteFault disk = WriteFault.forPayment(site.rows(), id)) {
        queue.send(id, Settlement.of(order).withReference(id).asEvent());
        await("a delivery fails")
            .until(
                () ->
                    site.rows()
                            .count("SELECT COUNT(*) FROM message_failure WHERE message_id = ?", id)
                        == 1);
        assertThat(disk.attempts()).as("it has waited").isGreaterThan(1);
      }
      await("a later one takes effect").until(() -> site.rows().payments(order) == 1);
    }
  }

  private static void thePolicyTellsTheSettings(Site site) {
    assertThat(site.as(null).get("/policy/idempotency").send().text())
        .contains("X-Request-ID, Idempotency-Key", "422 idempotency-key-reused", "key required")
        .contains(MAX_RESPONSE_BYTES + " bytes")
        .doesNotContain("key optional");
  }

  private void theFirstHeaderNameThatIsPresentWins(Site site) {
    Answer first = order(site).header("X-Request-ID", id).send();
    Answer withBoth = order(site).key("other-" + id).header("X-Request-ID", id).send();
    Answer withTheSecondName = order(site).key(id).send();

    assertThat(first.status()).isEqualTo(201);
    assertThat(first.isReplay()).isFalse();
    assertThat(withBoth.isReplay()).isTrue();
    assertThat(withTheSecondName.isReplay())
        .as("the value is the key, whatever its header")
        .isTrue();
    assertThat(withTheSecondName.text()).isEqualTo(first.text());
    assertThat(orders(site)).isEqualTo(1);
  }

  private static void anIdThatIsAKeyIsAnsweredAndLoggedAsAHash(Site site) {
    String key = UUID.randomUUID().toString();
    Answer failed =
        site.acme()
            .post("/api/v1/test/failures/bad-view?sku=sku-000")
            .header("X-Request-ID", key)
            .send();
    assertThat(failed.summary()).isEqualTo("500 internal-error");
    assertThat(failed.headers("X-Request-ID")).containsExactly(key);
    String hash = Sha256.hex(key).substring(0, 16);
    assertThat(site.server().log()).contains("[request=" + hash).doesNotContain(key);
    if (ServerKind.ofThisRun() != ServerKind.LIBERTY) {
      // only it reads justonce.log.format
      return;
    }
    List<JsonObject> lines =
        site.server()
            .log()
            .lines()
            .map(IdempotencySettingsIT::json)
            .flatMap(Optional::stream)
            .toList();
    assertThat(lines)
        .filteredOn(
            line -> line.getString("message", "").contains(failed.json().getString("instance")))
        .singleElement()
        .satisfies(
            line -> {
              assertThat(line.getString("message"))
                  .startsWith("[request=" + hash + " tenant=acme key=" + hash + " ")
                  .contains(" trace=");
              assertThat(line.getString("loglevel")).isEqualTo("SEVERE");
            });
  }

  /** What the server says before it has read its configuration is in the other format. */
  private static Optional<JsonObject> json(String line) {
    if (!line.startsWith("{")) {
      return Optional.empty();
    }
    return Optional.of(JsonText.object(line));
  }

  private void reuseIsUnprocessable(Site site) {
    Answer reused = site.acme().order(TestArchive.sku(1), 2).key(id).send();
    assertThat(reused.summary()).isEqualTo("422 idempotency-key-reused");
    assertThat(reused.json().getInt("status")).isEqualTo(422);
    assertThat(reused.json().getString("keyAction")).isEqualTo("rotate");
  }

  private void aKeyIsDemanded(Site site) {
    assertThat(order(site).send().summary()).isEqualTo("400 idempotency-key-missing");
    assertThat(orders(site)).isEqualTo(1);
  }

  private void anAnswerTooLargeToRecordHasNoEffect(Site site) {
    String lines =
        IntStream.range(0, 20)
            .mapToObj(i -> "{\"sku\":\"%s\",\"quantity\":1}".formatted(TestArchive.sku(i)))
            .collect(Collectors.joining(","));
    String large = "{\"currency\":\"EUR\",\"lines\":[" + lines + "]}";
    String key = "large-" + id;

    for (int attempt = 0; attempt < 2; attempt++) {
      Answer answer = site.acme().post(Api.ORDERS, large).key(key).send();
      assertThat(answer.summary()).isEqualTo("500 response-too-large");
      assertThat(answer.isReplay()).isFalse();
      assertThat(answer.json().getString("keyAction")).isEqualTo("reuse");
    }
    assertThat(orders(site)).isEqualTo(1);
    assertThat(order(site).key(key).send().status()).as("the key is free").isEqualTo(201);
  }

  /** With one permit, and with more connections than permits. */
  private void oneMoreThanAdmittedIsOverloaded(Site site) {
    String held = "held-" + id;
    String other = "overload-" + id;
    CompletableFuture<Answer> inside;
    try (Gate gate = bed.gate()) {
      inside = order(site).key(held).pausing("after-claim", gate.file()).sendAsync();
      await().until(() -> site.inside("after-claim", held) == 1);

      Answer refused = site.acme().order(TestArchive.sku(1), 1).key(other).send();
      assertThat(refused.summary()).isEqualTo("503 overloaded");
      assertThat(refused.json().getString("keyAction")).isEqualTo("reuse");
      assertThat(refused.header("Retry-After")).isPresent();
      assertThat(order(site).key(held).send().summary())
          .as("a twin needs no permit")
          .isEqualTo("409 idempotency-request-in-progress");
      assertThat(site.acme().get(Api.ORDERS).send().status()).isEqualTo(200);
      assertThat(site.server().status("/health/ready")).isEqualTo(200);
    }
    assertThat(inside.join().status()).isEqualTo(201);
    assertThat(site.acme().order(TestArchive.sku(1), 1).key(other).send().status()).isEqualTo(201);
  }

  /** A sequence counts them, since it does not come back when a transaction is rolled back. */
  private void withoutAMemoryOfAnswersAReplayIsALookAndNoClaim(Site site) {
    site.rows().run("CREATE SEQUENCE claim_count");
    site.rows()
        .run(
            """
            CREATE FUNCTION count_claim() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
            $$ BEGIN PERFORM nextval('claim_count'); RETURN NEW; END $$""");
    site.rows()
        .run(
            """
            CREATE TRIGGER count_claim BEFORE INSERT ON idempotency_record
            FOR EACH ROW EXECUTE FUNCTION count_claim()""");
    String key = "looked-at-" + id;
    Answer first = order(site).key(key).send();
    assertThat(first.status()).isEqualTo(201);
    for (int again = 0; again < 3; again++) {
      Answer replay = order(site).key(key).send();
      assertThat(replay.isReplay()).isTrue();
      assertThat(replay.text()).isEqualTo(first.text());
    }
    assertThat(site.acme().order(TestArchive.sku(1), 3).key(key).send().summary())
        .isEqualTo("422 idempotency-key-reused");
    assertThat(site.rows().count("SELECT last_value FROM claim_count")).isEqualTo(1);

    site.rows()
        .run("UPDATE idempotency_record SET expires_at = now() WHERE idempotency_key = ?", key);
    assertThat(order(site).key(key).send().isReplay()).isFalse();
    assertThat(site.rows().count("SELECT last_value FROM claim_count")).isEqualTo(2);
  }

  /**
   * Also in the console, which has shown its pages before the time begins; and clients whose keys
   * have been good are not kept out with them.
   */
  private void whoTriesApiKeysHasToWait(Site site) {
    assertNoOperator(site);
    for (int i = 0; i < MAX_FAILURES; i++) {
      assertThat(site.as("tried-" + i).get(Api.ORDERS).send().status()).isEqualTo(401);
    }
    for (String tried : List.of("tried-again", Api.GLOBEX)) {
      Answer refused = site.as(tried).order(TestArchive.sku(0), 1).key("tried-" + id).send();
      assertThat(refused.summary()).isEqualTo("429 too-many-failed-logins");
      assertThat(refused.json().getString("keyAction")).isEqualTo("reuse");
      assertThat(refused.headers("Retry-After").stream().map(Integer::valueOf))
          .singleElement()
          .satisfies(seconds -> assertThat(seconds).isBetween(1, 20));
    }
    assertNoOperator(site);
    assertThatThrownBy(() -> ConsolePages.of(site, Api.OPERATOR))
        .hasMessageContaining("Too many invalid API keys from your address");
    assertThat(site.acme().get(Api.ORDERS).send().status()).isEqualTo(200);
    assertThat(site.as(null).get(Api.ORDERS).send().status()).isEqualTo(401);
  }

  /** Whose key is good, and stays so. */
  private static void assertNoOperator(Site site) {
    assertThatThrownBy(() -> ConsolePages.of(site, Api.ACME))
        .hasMessageContaining("This is not a valid API key with operator rights.");
  }

  private void whoHasWaitedIsLetIn(Site site) {
    await()
        .until(
            () ->
                site.globex().order(TestArchive.sku(0), 1).key("tried-" + id).send().status()
                    == 201);
    assertThatCode(() -> ConsolePages.of(site, Api.OPERATOR)).doesNotThrowAnyException();
  }

  private static Call order(Site site) {
    return site.acme().order(TestArchive.sku(0), 1);
  }

  private static long orders(Site site) {
    return site.rows().count("SELECT COUNT(*) FROM customer_order");
  }
}
