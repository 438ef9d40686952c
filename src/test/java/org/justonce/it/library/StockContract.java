package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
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
  void anIdempotencyKeyDoesNotChangeTheResultOfShortScripts() {
    assertThat(
            new Differential(defaultDeployment, "items").differences(Differential.shortScripts()))
        .isEmpty();
    assertThat(server.log()).doesNotContain("cannot see the calls");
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

  /**
   * Each script starts with a bean call, because before its first bean call an operation that
   * requires a key may rely on the idempotency filter's transaction.
   */
  @Test
  @Tag("proof")
  void aKeyChangesNothingInAnOperationThatRequiresIt() {
    Stream<Script> scripts =
        Differential.longScripts(150).map(script -> Script.valueOf("READ " + script));

    assertThat(new Differential(defaultDeployment, "items", true, "nothing").differences(scripts))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "items, /key-required, ADD HIDE_SECRET CREATED, 201, item-0 \\d",
    "items, /key-required, ADD HIDE_SECRET RETURN_402, 402, item-0 \\d",
    "items, /key-required, FIND_WITHOUT_TRANSACTION HIDE_SECRET READ CREATED, 201, first 2",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET CREATED, 201, first 2",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET ADD CREATED, 201, first 2",
    "items, /late-insert, '', 204, before \\d changed",
    "manual, /joined-transaction, '', 204, joined \\d changed"
  })
  void anOperationThatReliesOnTheFiltersTransactionLosesNoChange(
      String resource, String operation, String script, int status, String expectedRow) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    shelf.post(resource, operation, script).key(shelf.name()).send().assertStatus(status);
    assertThat(shelf.items()).anyMatch(item -> item.matches(expectedRow));
  }

  @ParameterizedTest
  @CsvSource({
    "managed title query save, new story",
    "managed title bean, new story",
    "managed story bean, title new",
    "detached title-from-story persist, story story",
    "detached title merge, new story",
    "detached title merge bean, new story"
  })
  void lazyAndConvertedAttributesDoNotKeepAChangeFromBeingSaved(String steps, String expectedRow) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    database.rows().run("INSERT INTO sign VALUES (?, 'title', 'story', 'red')", shelf.name());
    database.rows().run("INSERT INTO sign_text VALUES (?, 'en', 'tea')", shelf.name());

    shelf.post("signs", "", steps).key(shelf.name()).send().assertStatus(204);
    String signQuery =
        "SELECT concat_ws(' ', title, story, colour, text) FROM sign JOIN sign_text USING (shelf) WHERE shelf = ?";
    assertThat(database.rows().run(signQuery, shelf.name()))
        .containsExactly(expectedRow + " red tea");
    assertThat(server.log()).doesNotContain("changed Sign.");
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
  @CsvSource({"items, '', ADD", "items, /key-required, ADD_BY_EJB", "plain, '', ADD"})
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
  void aKeyChangesNothingInAResourceThatCannotBeIntercepted() {
    Stream<Script> scripts =
        Script.Ending.withoutError().stream()
            .map(ending -> new Script(List.of(Script.Step.ADD, Script.Step.HIDE_SECRET), ending));

    assertThat(new Differential(defaultDeployment, "plain").differences(scripts)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "items, '', ADD CATCH_UNCHECKED ADD CREATED, Let the exception end the operation",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET COUNT_WITHOUT_TRANSACTION CREATED, the old value",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET ADD COUNT_WITHOUT_TRANSACTION CREATED, the old value",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET READ CREATED, the old value",
    "manual, /own-transaction, '', it uses a UserTransaction",
    "items, /no-transaction, '', forbids a transaction"
  })
  void anOperationThatAKeyWouldAlterIsRejectedAndTheLogExplainsTheFix(
      String resource, String operation, String script, String logMessage) {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    defaultDeployment.assertRejected(
        shelf.post(resource, operation, script).key(shelf.name()), UNSUPPORTED, logMessage);

    assertThat(shelf.items()).isEqualTo(StockClient.INITIAL_ITEMS);
    assertThat(shelf.post(resource, operation, script).send().status()).isBetween(200, 204);
  }

  @Test
  void anOperationThatCommitsTheFiltersTransactionIsNotRetryable() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();
    Call call = shelf.post("manual", "/any-transaction", "").key(shelf.name());

    defaultDeployment.assertRejected(call, "503 effect-unknown", "it uses a UserTransaction");

    assertThat(call.send().status()).isEqualTo(409);
    assertThat(shelf.addedItemCount()).isEqualTo(1);
  }

  @Test
  void directWritesAreSavedByTheIdempotencyFiltersTransaction() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    for (String operation : List.of("/direct-insert", "/direct-update")) {
      shelf.post("items", operation, "").key(shelf.name() + operation).send().assertStatus(204);
    }

    assertThat(shelf.items())
        .extracting(item -> item.substring(0, item.indexOf(' ')))
        .containsExactly("after", "before", "between", "renamed", "taken");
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

    assertThat(shelf.addedItemCount()).isEqualTo(2);
  }

  @Test
  void requestsWithoutAKeyReleaseTheirConcurrencyPermits() {
    StockClient.Shelf shelf = defaultDeployment.newShelf();

    for (int i = 0; i <= MAX_CONCURRENT_REQUESTS; i++) {
      assertThat(shelf.post("items", "/new", "").send().status()).isEqualTo(200);
    }
  }
}
