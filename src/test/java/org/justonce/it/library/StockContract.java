package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.example.stock.Mishaps.Mishap;
import org.example.stock.web.Script;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gzip;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;

/**
 * Tests that the library makes the stock-keeping example idempotent without changing its behaviour.
 * A script lists the steps that an operation executes, and a shelf holds one test's item rows. The
 * tests of the default deployment run first, because other archive layouts replace it.
 */
@OwnServers
@Tag("not-per-server")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class StockContract {

  static final int OTHER_LAYOUTS_ORDER = Order.DEFAULT + 1;
  static final String UNSUPPORTED = "500 idempotency-unsupported";

  private static final int MAX_CONCURRENT_REQUESTS = 8;

  final PostgresDatabase database;
  AppServer server;

  /** The deployment in the most common layout for this server. */
  StockClient defaultDeployment;

  StockContract(TestBed bed, String name) throws IOException {
    database = bed.postgres().create("stock_" + name);
    String ddl = NotesArchive.ddl("keys") + NotesArchive.ddl("messages") + StockArchive.TABLES_DDL;
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";" + ddl);
  }

  /** Returns a server setup with the configuration in this subfolder of the example's resources. */
  final ServerSetup setup(String folder, Path archive) {
    String fileName = archive.getFileName().toString();
    return ServerSetup.postgres("stock-" + folder, archive, database)
        .running(
            TestedApplication.configuredBy(
                StockArchive.SOURCE.resolve(folder), archive, fileName, "/stock/api/front"))
        .with("justonce.messages.dead-letter-queue", "nowhere")
        .with("justonce.idempotency.admission-wait", "PT1M")
        .with("justonce.idempotency.max-concurrent", String.valueOf(MAX_CONCURRENT_REQUESTS));
  }

  final StockClient awaitServing(String root, String layout) {
    StockClient stock = new StockClient(server, database.rows(), root);
    await(layout)
        .atMost(AppServer.START)
        .failFast(server::requireAlive)
        .until(() -> stock.get("/front").equals(layout));
    // in an EAR the library may start after the WAR, and reject requests until then
    await().until(() -> stock.newShelf().post("items", "/new", "").send().status() != 503);
    return stock;
  }

  @AfterAll
  void stopServer() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"items", "ejb"})
  void identicalConcurrentRequestsAddOneRow(String resource) {
    defaultDeployment.assertIdempotent(resource);
  }

  @Test
  void duplicateMessagesAddOneRowAndOneEventEvenIfTheListenerHasATransaction() {
    defaultDeployment.assertDeduplicated();
  }

  @Test
  void aListenerGetsFromTheOutboxWhatItGetsFromADirectSend() {
    String direct = defaultDeployment.post("/parcels/queue?direct=true", "tea").send().text();

    assertThat(direct).startsWith("tea, Long 7, c-1, parcel, reply to ").endsWith("expires true");
    assertThat(defaultDeployment.post("/parcels/queue", "tea").send().text()).isEqualTo(direct);
  }

  @Test
  void aSubscriberOfALookedUpTopicGetsTheOutboxsBytes() {
    assertThat(defaultDeployment.post("/parcels/topic", "AB").send().text()).isEqualTo("[65, 66]");
  }

  @Test
  void aServletsEffectCommitsOnceWithItsResultAndOperatorsFindItsKey() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    assertThat(shelf.restock("&fail=true").send().text()).isEqualTo("complaint");
    assertThat(shelf.addedItemCount()).isZero();

    String name = shelf.restock("").send().text();

    assertThat(shelf.restock("").send().text()).isEqualTo(name);
    assertThat(shelf.items()).hasSize(3).anyMatch(item -> item.startsWith(name + " "));
    String search = "/ops/idempotency-records?tenant=once:restock&key=" + shelf.name();
    String id = defaultDeployment.asOperator("GET", search).items().getFirst().getString("id");
    defaultDeployment
        .asOperator("POST", "/ops/idempotency-records/" + id + "/expiry")
        .assertStatus(200);
    assertThat(shelf.restock("").send().text()).isNotEqualTo(name);
  }

  @Test
  void onlyOperatorsSeeTheOutbox() {
    Call list = defaultDeployment.call("GET", "/ops/outbox-events", "");

    assertThat(list.send().status()).isIn(401, 403);
    assertThat(list.header("User", "clerk").send().status()).isEqualTo(403);
    assertThat(defaultDeployment.asOperator("GET", "/ops/outbox-events?destination=a").summary())
        .isEqualTo("400 invalid-parameter");
    defaultDeployment.post("/parcels/topic", "AB").send();
    assertThat(defaultDeployment.asOperator("GET", "/ops/outbox-events?type=message").items())
        .anyMatch(message -> message.getString("destination").startsWith("topic:"));
  }

  @Test
  void anIdempotencyKeyDoesNotChangeTheResultOfShortScripts() {
    assertThat(
            new Differential(defaultDeployment, "items").differences(Differential.shortScripts()))
        .isEmpty();
  }

  @Test
  @Tag("proof")
  void anIdempotencyKeyDoesNotChangeTheResultOfLongScripts() {
    int count = Integer.getInteger("differential.scripts", 400);

    assertThat(
            new Differential(defaultDeployment, "items")
                .differences(Differential.longScripts(count)))
        .isEmpty();
  }

  @Test
  @Tag("proof")
  void aKeyChangesNothingInAnOperationThatRequiresIt() {
    assertThat(
            new Differential(defaultDeployment, "items", true, "nothing")
                .differences(Differential.longScripts(150)))
        .isEmpty();
  }

  @Test
  void aKeyChangesNothingInAnEjb() {
    Stream<Script> scripts =
        Stream.of(
                "ADD CREATED",
                "READ HIDE_SECRET RENAME CREATED",
                "ADD RETURN_402",
                "ADD THROW_CHECKED")
            .map(Script::valueOf);

    assertThat(new Differential(defaultDeployment, "ejb").differences(scripts)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"items", "ejb"})
  void whatAFilterChangesInAReturnedEntityIsNotSaved(String resource) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    Answer response =
        shelf.post(resource, "", "READ CREATED").key(shelf.name()).header("Mask", "yes").send();

    assertThat(response.text()).contains("masked");
    assertThat(shelf.items()).isEqualTo(StockClient.INITIAL_ITEMS);
  }

  @Test
  void whatAnEjbInterceptorChangesInAReturnedEntityIsSaved() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    shelf.post("ejb", "/stamped", "").key(shelf.name()).send().assertStatus(200);

    assertThat(shelf.items()).anyMatch(item -> item.matches("item-0 \\d stamped"));
  }

  @Test
  void theBeansOfAnAfterSuccessObserverGetTransactionsOfTheirOwn() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    shelf.post("items", "", "ANNOUNCE CREATED").key(shelf.name()).send().assertStatus(201);

    assertThat(shelf.items()).anyMatch(item -> item.startsWith("journal item-0 "));
  }

  @ParameterizedTest
  @CsvSource({
    "INSERT 422, 422, true, true",
    "INSERT 403, 403, true, true",
    "UPDATE 401, 401, true, true",
    "DELETE 403, 403, true, true",
    "UPDATE_BY_QUERY 429, 429, true, true",
    "INSERT_BY_EJB 403, 403, true, true",
    "INSERT 403 caught, 403, true, true",
    "INSERT_THEN_COMPLAIN 0, 422, true, true",
    "READ 422, 422, true, false",
    "READ 429, 429, false, false",
    "INSERT 503, 503, false, false"
  })
  void anExceptionThatIsDeclaredNotToRollBackKeepsTheWorkOfARejection(
      String attempt, int status, boolean replayed, boolean saved) {
    for (String resource : List.of("items", "ejb")) {
      StockClient.Shelf shelf = defaultDeployment.newShelf();
      assertOutcome(shelf, shelf.post(resource, "/pin", attempt), status, replayed, saved);
    }
    if (status == 503) {
      await().until(() -> server.log().contains("checkPin was rolled back in spite of"));
    }
  }

  @ParameterizedTest
  @CsvSource({"ejb, true", "items, false"})
  void aBareApplicationExceptionKeepsTheWorkUnlessItPassesATransactionalMethod(
      String resource, boolean saved) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    assertOutcome(shelf, shelf.post(resource, "/pin", "INSERT_THEN_DECLINE 0"), 409, true, saved);
  }

  @ParameterizedTest
  @CsvSource({
    "CREATED, Coder, 409, true, true",
    "CREATED, Coder, 503, false, false",
    "CREATED, Usual, 503, false, false",
    "CREATED, Inner, 503, false, false",
    "RETURN_204, Coder, 503, false, false",
    "RETURN_204, Inner, 503, false, false",
    "THROW_CHECKED, Coder, 503, false, false",
    "CREATED, Coder, 403, true, true",
    "RETURN_403, Coder, 503, false, false",
    "RETURN_403, Coder, 403, true, true",
    "RETURN_403, Coder, 202, true, true",
    "RETURN_403, Usual, 404, true, true"
  })
  void anOperationCommitsUnlessAFilterRespondsWithAServerError(
      String ending, String filter, int status, boolean replayed, boolean saved) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    Call call =
        shelf.post("items", "", "ADD " + ending).header("Status-" + filter, String.valueOf(status));

    assertOutcome(shelf, call, status, replayed, saved);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PERSIST", "PERSIST_AND_FLUSH", "CHANGE", "JPQL", "SQL", "JDBC", "OUTBOX"})
  void aWrongPinIsCountedOncePerKeyHoweverItIsWritten(String way) {
    for (String operation : List.of("", "/leased", "/key-required")) {
      defaultDeployment.assertAttempts(operation, way + " status 403", true, 2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "entity", "servlet", "checked"})
  void aWrongPinIsCountedOncePerKeyHoweverItIsRejected(String response) {
    for (int status : List.of(401, 403, 408, 425, 429)) {
      defaultDeployment.assertAttempts("", "PERSIST %s %d".formatted(response, status), true, 2);
    }
    defaultDeployment.assertAttempts("/leased", "JDBC " + response + " 429", true, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "entity", "servlet", "checked"})
  void aRejectionThatWroteNothingFreesTheKey(String response) {
    for (String operation : List.of("", "/leased", "/key-required")) {
      defaultDeployment.assertAttempts(operation, "NOTHING " + response + " 401", false, 0);
      defaultDeployment.assertAttempts(operation, "READ " + response + " 429", false, 0);
    }
  }

  @Test
  void aLockIsNotAWrite() {
    defaultDeployment.assertAttempts("", "LOCK status 403", false, 0);
  }

  @Test
  void anObserverThatCountsAfterTheCommitCountsEachAttempt() {
    defaultDeployment.assertAttempts("", "AFTER_SUCCESS status 403", false, 3);
  }

  @Test
  void aCheckedExceptionRollsBackOnlyWhereTheKeyIsRequired() {
    defaultDeployment.assertAttempts("", "PERSIST checked 422", true, 2);
    defaultDeployment.assertAttempts("/key-required", "PERSIST checked 422", true, 0);
    defaultDeployment.assertAttempts("/key-required", "PERSIST checked 403", false, 0);
  }

  @Test
  void aServerErrorRollsBackAlsoAfterACheckedException() {
    defaultDeployment.assertAttempts("", "PERSIST checked 503", false, 0);
    defaultDeployment.assertAttempts("", "JDBC status 503", false, 0);
  }

  /** Sends the request twice with one key, and asserts whether it has changed the shelf. */
  private static void assertOutcome(
      StockClient.Shelf shelf, Call call, int status, boolean replayed, boolean saved) {
    Call keyed = call.key(shelf.name());
    keyed.send().assertStatus(status);

    assertThat(keyed.send().assertStatus(status).isReplay()).as("replayed").isEqualTo(replayed);
    assertThat(shelf.items().equals(StockClient.INITIAL_ITEMS)).as("unchanged").isEqualTo(!saved);
  }

  @ParameterizedTest
  @CsvSource({
    "Fee, '', ADD CREATED, 3",
    "Audit, '', ADD RETURN_204, 3",
    "Audit, /pin, INSERT 503, 2"
  })
  void whatAFilterWritesIsSavedForEachAttempt(
      String header, String operation, String script, int addedItems) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    Call call =
        shelf.post("items", operation, script).key(shelf.name()).header(header, shelf.name());

    call.send();
    call.send();

    assertThat(shelf.addedItemCount()).isEqualTo(addedItems);
  }

  /** Releases up to 1.1.0 stored a response before the outer filters, and without the mark. */
  @ParameterizedTest
  @CsvSource({"STATUS, 202, ''", "PREFIX, 201, nonce-.{36}", "ENVELOPE, 201, ''", "GZIP, 201, ''"})
  void aStoredResponseThatIsNotVerbatimPassesTheOuterFilters(
      String change, int status, String prefix) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    String body = shelf.post("items", "", "ADD CREATED").key(shelf.name()).send().text();
    String oldKey = "old-" + shelf.name();
    database
        .rows()
        .run(
            """
            INSERT INTO idempotency_record
              (tenant, idempotency_key, fingerprint, state, status, headers, body, created_at, completed_at, expires_at)
            SELECT tenant, ?, fingerprint, state, status, '["Content-Type","application/json"]', body, created_at, completed_at, expires_at
            FROM idempotency_record WHERE idempotency_key = ?""",
            oldKey,
            shelf.name());

    Answer retry =
        shelf
            .post("items", "", "ADD CREATED")
            .key(oldKey)
            .header("Rewrite", "Coder." + change)
            .send();

    assertThat(retry.assertStatus(status).isReplay()).isTrue();
    byte[] bytes = change.equals("GZIP") ? Gzip.unpack(retry.body()) : retry.body();
    assertThat(new String(bytes, StandardCharsets.UTF_8)).matches(prefix + Pattern.quote(body));
    assertThat(shelf.addedItemCount()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/listener", "/inbox"})
  void aMessageIsAcknowledgedOnlyIfItsWholeEffectIsStored(String channel) {
    assertThat(new InboxDifferential(defaultDeployment, channel).differences()).isEmpty();
    if (channel.equals("/listener")) {
      await().until(() -> server.log().contains("RollbackException: The effect returned"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/listener", "/inbox"})
  void aMessageLeavesNothingAfterAnErrorOrAnUndeclaredCheckedException(String channel) {
    InboxDifferential inbox = new InboxDifferential(defaultDeployment, channel);
    assertThat(
            Stream.concat(
                    Script.Ending.withError().stream(), Stream.of(Script.Ending.THROW_CHECKED))
                .flatMap(end -> inbox.remainsOf(Script.valueOf("ADD " + end)).stream()))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("org.example.stock.web.Script$Ending#withError")
  void anErrorLeavesNeitherEventNorEffectWithOrWithoutAKey(Script.Ending ending) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    shelf.postScriptWithEvent("", "ADD " + ending).send();
    assertThat(shelf.items()).isEqualTo(StockClient.INITIAL_ITEMS);
    assertThat(shelf.eventCount()).isZero();

    assertFailsTwiceAndLeavesNothing(shelf, shelf.postScriptWithEvent("", "ADD " + ending));

    shelf.postScriptWithEvent("", "ADD CREATED").send().assertStatus(201);
    assertThat(shelf.eventCount()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"items, '', ADD", "items, /key-required, ADD_BY_EJB"})
  void withAKeyAnErrorAlsoRollsBackTheBeansThatHaveReturned(
      String resource, String operation, String step) {
    for (Script.Ending ending : Script.Ending.withError()) {
      StockClient.Shelf shelf = defaultDeployment.newShelf();
      assertFailsTwiceAndLeavesNothing(shelf, shelf.post(resource, operation, step + " " + ending));
    }
  }

  /** The retry shows that no success is stored, and that the key is not left in progress. */
  private static void assertFailsTwiceAndLeavesNothing(StockClient.Shelf shelf, Call call) {
    Call keyed = call.key(shelf.name());
    Answer response = keyed.send();
    Answer retry = keyed.send();
    assertThat(response.status()).as(response.text()).isIn(409, 500);
    assertThat(retry.status()).as(retry.text()).isEqualTo(response.status());
    assertThat(retry.isReplay()).isEqualTo(response.status() == 409);
    assertThat(shelf.items()).isEqualTo(StockClient.INITIAL_ITEMS);
    assertThat(shelf.eventCount()).isZero();
  }

  @Test
  void anObjectMessageWithoutAnIdIsRedeliveredAfterFailuresAndTakesEffectOnce() {
    defaultDeployment.assertScansAreRedelivered();
  }

  @Test
  void theErrorForAnObjectMessageNamesTheOtherFormOfReceive() {
    String id = defaultDeployment.newShelf().name();
    String hint = "receive(consumer, message, id, fingerprint, effect)";
    assertThat(defaultDeployment.post("/mail/" + id + "/object-for-text", "").send().text())
        .isEqualTo("false");
    assertThat(
            database
                .rows()
                .run("SELECT reason FROM message_failure WHERE message_id LIKE ?", "%" + id))
        .singleElement()
        .asString()
        .contains("not a text message", hint);
    await().until(() -> server.log().contains(hint));
  }

  @Test
  void theServerHasAllThatTheLibraryCallsByReflection() {
    assertThat(server.log()).doesNotContain("by reflection", "cannot see the resources");
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aRolledBackOperationReportsFailureEvenIfAnInterceptorWritesEarly(Mishap fault) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    Answer response =
        shelf
            .postScript("", "ADD CREATED", fault)
            .key(shelf.name())
            .header("Rewrite", "Outermost.PREFIX")
            .send();

    assertThat(response.status()).isIn(500, 503);
    assertThat(response.text()).contains("keyAction");
    if (fault == Mishap.CATCH_FAILED_BEAN) {
      await().until(() -> server.log().contains("EffectResource.operation reported success, but"));
    }
    assertThat(shelf.items()).isEqualTo(StockClient.INITIAL_ITEMS);
  }

  @ParameterizedTest
  @CsvSource({"RETURN_402, Coder.GZIP", "RETURN_402, Coder.PREFIX", "CREATED, Coder.DROP_BODY"})
  void aFailedCommitReplacesTheResponseAndKeepsTheHeadersOfFilters(String ending, String rewrite) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    Answer response =
        shelf
            .postScript("", "ADD " + ending, Mishap.VETO_COMMIT)
            .key(shelf.name())
            .header("Rewrite", rewrite)
            .send();

    assertThat(response.summary()).isEqualTo("503 outcome-unknown");
    assertThat(response.response().headers().map())
        .containsKeys("Access-Control-Allow-Origin", "Retry-After")
        .doesNotContainKeys("Location", "Notes", "Content-Encoding");
  }

  @ParameterizedTest
  @MethodSource("org.justonce.it.library.Differential#rewrites")
  void aReplayEqualsTheFirstResponseHoweverFiltersRewriteIt(String rewrite) {
    Stream<Script> scripts =
        Stream.of(
                "CREATED",
                "RETURN_402",
                "THROW_303",
                "THROW_MAPPED",
                "THROW_CHECKED",
                "TRANSLATE_UNCHECKED CREATED")
            .map(end -> Script.valueOf("ADD " + end));

    assertThat(new Differential(defaultDeployment, "items", false, rewrite).differences(scripts))
        .isEmpty();
  }

  @Test
  void aReplayUsesTheRetrysContentEncodingAndOmitsSecrets() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    Call call = shelf.post("effects", "/secret", "").key(shelf.name());

    byte[] first = Gzip.unpack(call.replacing("Rewrite", "Coder.GZIP Usual.PREFIX").send().body());
    Answer retry = call.replacing("Rewrite", "Usual.PREFIX").send();

    String firstBody = new String(first, StandardCharsets.UTF_8);
    assertThat(firstBody).startsWith("nonce-").contains("hush");
    assertThat(retry.text())
        .isEqualTo(firstBody.replace("\"hush\"", "null").replace("false", "true"));
    assertThat(retry.header("Content-Encoding")).isEmpty();
  }

  @Test
  void aResourceThatTheApplicationCreatesItselfIsRejectedAndTheLogExplainsTheFix() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    defaultDeployment.assertRejected(
        shelf.post("plain", "", "FIND HIDE_SECRET CREATED").key(shelf.name()),
        UNSUPPORTED,
        "Let the container create the resource");

    assertThat(shelf.items()).isEqualTo(StockClient.INITIAL_ITEMS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"User", "Late-User"})
  void eachCallerHasItsOwnKeysWhicheverFilterLogsItIn(String header) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    Function<String, Answer> send =
        user -> shelf.post("items", "/new", "").key(shelf.name()).header(header, user).send();

    String annsResponse = send.apply("ann").text();

    assertThat(send.apply("bob").text()).isNotEqualTo(annsResponse);
    assertThat(send.apply("nobody").status()).isEqualTo(403);
    assertThat(send.apply("ann").text()).isEqualTo(annsResponse);
    assertThat(shelf.addedItemCount()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Authorization", "Cookie", "X-Api-Key"})
  void aCallerWithoutAPrincipalGetsAReplayOnlyWithTheSameCredentials(String header) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    Function<String, Answer> send =
        token -> shelf.post("items", "/new", "").key(shelf.name()).header(header, token).send();

    send.apply("token=ann").assertStatus(200);
    Answer rejection = send.apply("token=bob");

    assertThat(rejection.summary()).isEqualTo("409 idempotency-key-taken");
    assertThat(rejection.json().getString("keyAction")).isEqualTo("reuse");
    assertThat(send.apply("token=ann").isReplay()).isTrue();
    assertThat(shelf.addedItemCount()).isOne();
  }

  @Test
  void aLoginFilterThatRunsAfterTheIdempotencyFilterIsRejected() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    defaultDeployment.assertRejected(
        shelf.post("items", "/new", "").key(shelf.name()).header("Last-User", "ann"),
        UNSUPPORTED,
        "@Priority(Priorities.AUTHENTICATION)");

    assertThat(shelf.addedItemCount()).isZero();
  }

  @Test
  void theApplicationMayCallAnIdempotentOperationAsAJavaMethod() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    assertThat(shelf.post("front", "", "").send().status()).isEqualTo(204);
    assertThat(shelf.post("ejb-front", "", "").send().status()).isEqualTo(204);
    assertThat(server.status("/stock/page?shelf=" + shelf.name())).isEqualTo(200);

    assertThat(shelf.addedItemCount()).isEqualTo(3);
  }

  @Test
  void requestsWithoutAKeyReleaseTheirConcurrencyPermits() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    for (int i = 0; i <= MAX_CONCURRENT_REQUESTS; i++) {
      assertThat(shelf.post("items", "/new", "").send().status()).isEqualTo(200);
    }
  }
}
