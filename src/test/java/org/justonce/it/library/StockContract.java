package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.example.stock.web.Script;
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
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.TestedApplication;

/**
 * The library in an application of ordinary code, on one server. The tests of {@link #usual} come
 * first, since another EAR takes its place.
 */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("not-per-server")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class StockContract {

  static final int OTHER_LAYOUTS = Order.DEFAULT + 1;
  static final String UNSUPPORTED = "500 idempotency-unsupported";

  private static final int PERMITS = 8;

  final PostgresDatabase database;
  AppServer server;

  /** The archive as most would pack it for this server. */
  Stock usual;

  StockContract(TestBed bed, String name) throws IOException {
    database = bed.postgres().create("stock_" + name);
    String ddl = NotesArchive.ddl("keys") + NotesArchive.ddl("messages") + StockArchive.OWN_TABLE;
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";" + ddl);
  }

  /** With the files of that folder of the application's resources. */
  final ServerSetup setup(String folder, Path archive) {
    String fileName = archive.getFileName().toString();
    return ServerSetup.postgres("stock-" + folder, archive, database)
        .running(
            TestedApplication.configuredBy(
                StockArchive.SOURCE.resolve(folder), archive, fileName, "/stock/api/front"))
        .with("justonce.idempotency.admission-wait", "PT1M")
        .with("justonce.idempotency.max-concurrent", String.valueOf(PERMITS));
  }

  final Stock awaitServing(String root, String layout) {
    Stock stock = new Stock(server, database.rows(), root);
    await(layout)
        .atMost(AppServer.START)
        .failFast(server::requireAlive)
        .until(() -> stock.get("/front").equals(layout));
    // in an EAR the layers may start after the WAR, and reject requests until then
    await().until(() -> stock.shelf().post("items", "/new", "").send().status() != 503);
    return stock;
  }

  @AfterAll
  void end() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"items", "ejb"})
  void equalRequestsMakeOneRow(String resource) {
    usual.assertProtected(resource);
  }

  @Test
  void equalMessagesMakeOneRowAndOneEventThoughTheListenerHasATransaction() {
    usual.assertDeduplicated();
  }

  @Test
  void aKeyChangesNothingButTheRepetition() {
    assertThat(new Differential(usual, "items").differences(Differential.shortScripts())).isEmpty();
    assertThat(server.log()).doesNotContain("cannot see the calls");
  }

  @Test
  @Tag("proof")
  void aKeyChangesNothingInLongerOperations() {
    int count = Integer.getInteger("differential.scripts", 400);

    assertThat(new Differential(usual, "items").differences(Differential.longScripts(count)))
        .isEmpty();
  }

  /** Before its first bean such an operation may count on the transaction of the key. */
  @Test
  @Tag("proof")
  void aKeyChangesNothingInAnOperationThatRequiresIt() {
    Stream<Script> scripts =
        Differential.longScripts(150).map(script -> Script.valueOf("READ " + script));

    assertThat(new Differential(usual, "items", true).differences(scripts)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/key-required, ADD HIDE_SECRET CREATED",
    "/key-required, ADD HIDE_SECRET RETURN_402",
    "/key-required, FIND_WITHOUT_TRANSACTION HIDE_SECRET READ CREATED",
    "/late-insert, ''"
  })
  void anOperationThatMayCountOnTheTransactionOfTheKeyLosesNoChangeSilently(
      String operation, String script) {
    Stock.Shelf shelf = usual.shelf();
    Call call = shelf.post("items", operation, script).key(shelf.name());

    usual.assertRejected(call, UNSUPPORTED, "put @Transactional on the operation");

    assertThat(shelf.items()).isEqualTo(Stock.UNTOUCHED);
  }

  @Test
  void aKeyChangesNothingInAResourceThatCannotBeIntercepted() {
    Stream<Script> scripts =
        Stream.of(Script.Ending.values())
            .map(ending -> new Script(List.of(Script.Step.ADD, Script.Step.HIDE_SECRET), ending));

    assertThat(new Differential(usual, "plain").differences(scripts)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "items, '', ADD CATCH_UNCHECKED ADD CREATED, Let the exception end the operation",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET CREATED, change a copy",
    "items, '', FIND_WITHOUT_TRANSACTION HIDE_SECRET ADD CREATED, change a copy",
    "manual, /own-transaction, '', it uses a UserTransaction",
    "manual, /joined-transaction, '', put @Transactional on the operation",
    "items, /no-transaction, '', forbids a transaction"
  })
  void whatAKeyWouldChangeIsRejectedAndTheLogSaysWhatToChange(
      String resource, String operation, String script, String logged) {
    Stock.Shelf shelf = usual.shelf();

    usual.assertRejected(
        shelf.post(resource, operation, script).key(shelf.name()), UNSUPPORTED, logged);

    assertThat(shelf.items()).isEqualTo(Stock.UNTOUCHED);
    assertThat(shelf.post(resource, operation, script).send().status()).isBetween(200, 204);
  }

  @Test
  void anOperationThatCommitsTheTransactionOfTheKeyIsNotToBeSentAgain() {
    Stock.Shelf shelf = usual.shelf();
    Call call = shelf.post("manual", "/any-transaction", "").key(shelf.name());

    usual.assertRejected(call, "503 effect-unknown", "it uses a UserTransaction");

    assertThat(call.send().status()).isEqualTo(409);
    assertThat(shelf.added()).isEqualTo(1);
  }

  @Test
  void anOperationMayCountOnTheTransactionOfTheKey() {
    Stock.Shelf shelf = usual.shelf();

    for (String operation : List.of("/direct-insert", "/direct-update")) {
      Answer response = shelf.post("items", operation, "").key(shelf.name() + operation).send();
      assertThat(response.status()).as(response.text()).isEqualTo(204);
    }

    assertThat(shelf.items())
        .extracting(item -> item.substring(0, item.indexOf(' ')))
        .containsExactly("after", "before", "between", "renamed", "taken");
  }

  @ParameterizedTest
  @ValueSource(strings = {"User", "Late-User"})
  void eachCallerHasItsOwnKeysWhicheverFilterLogsItIn(String header) {
    Stock.Shelf shelf = usual.shelf();
    Function<String, Answer> send =
        user -> shelf.post("items", "/new", "").key(shelf.name()).header(header, user).send();

    String ofAnn = send.apply("ann").text();

    assertThat(send.apply("bob").text()).isNotEqualTo(ofAnn);
    assertThat(send.apply("nobody").status()).isEqualTo(403);
    assertThat(send.apply("ann").text()).isEqualTo(ofAnn);
    assertThat(shelf.added()).isEqualTo(2);
  }

  @Test
  void aLoginBehindTheLayerIsRejected() {
    Stock.Shelf shelf = usual.shelf();

    usual.assertRejected(
        shelf.post("items", "/new", "").key(shelf.name()).header("Last-User", "ann"),
        UNSUPPORTED,
        "@Priority(Priorities.AUTHENTICATION)");

    assertThat(shelf.added()).isZero();
  }

  @Test
  void theApplicationMayCallAProtectedOperationAsAMethod() {
    Stock.Shelf shelf = usual.shelf();

    assertThat(shelf.post("front", "", "").send().status()).isEqualTo(204);

    assertThat(shelf.added()).isEqualTo(2);
  }

  @Test
  void requestsWithoutAKeyGiveTheirPermitsBack() {
    Stock.Shelf shelf = usual.shelf();

    for (int i = 0; i <= PERMITS; i++) {
      assertThat(shelf.post("items", "/new", "").send().status()).isEqualTo(200);
    }
  }
}
