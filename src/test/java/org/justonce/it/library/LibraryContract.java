package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.example.notes.mail.MailResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;
import org.justonce.it.rig.WildFlyHome;

/**
 * Tests the idempotency and messaging library in example applications: {@code notes} has only the
 * idempotency tables, {@code mail} also the messaging tables, and {@code empty} neither. The server
 * provides only data sources. A "protected" operation is one with {@code @Idempotent}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class LibraryContract implements FormCases {

  private static final String NOTES = "/notes/api/notes";
  private static final String UNPROTECTED = NOTES + "/unprotected";

  private final ServerKind kind;
  private final Rows notesRows;
  private final Rows mailRows;
  private final AppServer server;

  LibraryContract(TestBed bed, ServerKind kind) throws IOException {
    this.kind = kind;
    String serverName = kind.name().toLowerCase(Locale.ROOT);
    String keysDdl = NotesArchive.ddl("keys") + NotesArchive.TABLE_DDL;
    PostgresDatabase notesDatabase = createDatabase(bed, "notes_" + serverName, keysDdl);
    this.notesRows = notesDatabase.rows();
    // simulate a table that an earlier release created
    notesRows.run("ALTER TABLE idempotency_record DROP COLUMN first_request");
    this.mailRows =
        createDatabase(bed, "mail_" + serverName, NotesArchive.ddl("messages") + keysDdl).rows();
    createDatabase(bed, "empty_" + serverName, NotesArchive.TABLE_DDL);
    TestedApplication application =
        TestedApplication.configuredBy(
            NotesArchive.SOURCE.resolve(serverName),
            NotesArchive.write(kind, "notes", "persistence.xml"),
            "notes.war",
            NOTES);
    ServerSetup setup =
        ServerSetup.postgres("notes-" + serverName, application.war(), notesDatabase)
            .running(application)
            .with("justonce.idempotency.cache-bytes", "0")
            .with("justonce.messages.purge-interval", "PT0.1S");
    this.server =
        bed.keep(
            AppServer.launch(
                setup,
                kind == ServerKind.WILDFLY
                    ? WildFlyHome.withDefaults(setup)
                    : kind.createHome(setup)));
    awaitServing(NOTES);
    server.deploy(
        NotesArchive.write(kind, "mail", "persistence-with-messages.xml", MailResource.class));
    awaitServing("/mail/api/notes");
  }

  private static PostgresDatabase createDatabase(TestBed bed, String name, String ddl) {
    PostgresDatabase database = bed.postgres().create(name);
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";" + ddl);
    return database;
  }

  private void awaitServing(String path) {
    await(path)
        .atMost(AppServer.START)
        .failFast(server::requireAlive)
        .until(() -> server.status(path) == 200);
  }

  @AfterAll
  void stopServer() {
    server.close();
  }

  private static String unique(String prefix) {
    return prefix + " " + UUID.randomUUID();
  }

  private static String keyOf(String text) {
    return text.replace(' ', '-');
  }

  private static String noteJson(String text) {
    return "{\"text\":\"" + text + "\"}";
  }

  private Call call(String method, String path, String body) {
    return new Call(
            server.http(), server.uri(path), method, HttpRequest.BodyPublishers.ofString(body))
        .header("Content-Type", "application/json");
  }

  @Override
  public Call post(String path, String body) {
    return call("POST", "/notes/api" + path, body);
  }

  private Call keyedNotePost(String text) {
    return call("POST", NOTES, noteJson(text)).key(keyOf(text));
  }

  private long noteCount(String text) {
    return notesRows.count("SELECT COUNT(*) FROM note WHERE text = ?", text);
  }

  @Test
  void oneAnnotationProtectsAResourceWithoutLoginTenantOrEntities() {
    String text = unique("milk");
    Answer first = keyedNotePost(text).send();
    Answer second = keyedNotePost(text).send();
    assertThat(first.status()).as(first.text()).isEqualTo(201);
    assertThat(second.isReplay()).isTrue();
    assertThat(second.body()).isEqualTo(first.body());
    assertThat(noteCount(text)).isEqualTo(1);

    Answer reused = call("POST", NOTES, noteJson("other")).key(keyOf(text)).send();
    assertThat(reused.summary()).isEqualTo("409 idempotency-key-reused");
    assertThat(server.status(reused.json().getString("type"))).isEqualTo(200);
  }

  @Test
  void theAnnotationOnAClassProtectsTheOperationsOfItsInterface() {
    String key = keyOf(unique("stamp"));
    Answer first = call("POST", "/notes/api/stamps", "").key(key).send();
    assertThat(first.status()).as(first.text()).isEqualTo(200);
    assertThat(call("POST", "/notes/api/stamps", "").key(key).send().text())
        .isEqualTo(first.text());
    assertThat(call("POST", "/notes/api/stamps", "").send().text()).isNotEqualTo(first.text());
  }

  @Test
  void theClientGetsOneEffectForOneKey() {
    String text = unique("bread");
    HttpRequest request =
        HttpRequest.newBuilder(server.uri(NOTES))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(noteJson(text)))
            .build();
    JustonceClient client = JustonceClient.create();
    Outcome first = client.send(request);
    Outcome second = client.send(request, first.key().orElseThrow());
    assertThat(second.replayed()).isTrue();
    assertThat(second.text()).isEqualTo(first.text());
    assertThat(noteCount(text)).isEqualTo(1);
  }

  @Test
  void callersAuthenticatedByAFilterHaveSeparateKeys() {
    String text = unique("tea");
    assertThat(keyedNotePost(text).header("Writer", "ann").send().isReplay()).isFalse();
    assertThat(keyedNotePost(text).header("Writer", "bob").send().isReplay()).isFalse();
    assertThat(keyedNotePost(text).send().isReplay()).isFalse();
    assertThat(keyedNotePost(text).header("Writer", "ann").send().isReplay()).isTrue();
    assertThat(noteCount(text)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"text\":", "no JSON", "[1]"})
  void malformedJsonIsRejected(String body) {
    Answer keyed = call("POST", NOTES, body).key(keyOf(unique("odd"))).send();
    assertThat(keyed.summary()).isEqualTo("400 malformed-request");
    assertThat(keyed.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(call("POST", NOTES, body).send().summary()).isEqualTo("400 malformed-request");
  }

  @Test
  void aProtectedOperationThatFailsIsUndoneAndSaysWhetherToRetry() {
    String text = unique("broken");
    Answer keyed = keyedNotePost(text).send();
    assertThat(keyed.summary()).isEqualTo("500 internal-error");
    assertThat(keyed.json().getString("keyAction")).isEqualTo("reuse");
    assertThat(keyed.text()).doesNotContain("pen");
    assertThat(keyedNotePost(text).send().isReplay()).isFalse();
    assertThat(call("POST", NOTES, noteJson(text)).send().summary())
        .isEqualTo("503 effect-unknown");
    assertThat(noteCount(text)).isZero();
  }

  @Test
  void theApplicationsOwnErrorResponsesAreKeptAndReplayed() {
    String rejectedText = unique("rude");
    assertThat(keyedNotePost(rejectedText).send().text()).isEqualTo("Mind your words");
    Answer replay = keyedNotePost(rejectedText).send();
    assertThat(replay.status()).isEqualTo(422);
    assertThat(replay.isReplay()).isTrue();

    String notFoundText = unique("lost");
    assertNotAProblemResponse(keyedNotePost(notFoundText).send(), 404);
    assertThat(keyedNotePost(notFoundText).send().isReplay()).isTrue();
    assertThat(noteCount(rejectedText) + noteCount(notFoundText)).isZero();
  }

  @Test
  void errorsOfUnprotectedOperationsAreLeftAlone() {
    assertNotAProblemResponse(call("POST", UNPROTECTED, noteJson("broken")).key("k").send(), 500);
    assertNotAProblemResponse(call("POST", UNPROTECTED, noteJson("lost")).send(), 404);
    assertNotAProblemResponse(call("POST", "/notes/api/nothing", "").send(), 404);
    assertNotAProblemResponse(call("DELETE", NOTES, "").send(), 405);
    assertThat(call("POST", UNPROTECTED, "{").send().text()).doesNotContain("malformed-request");
  }

  private static void assertNotAProblemResponse(Answer response, int status) {
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.header("Content-Type").orElse("")).doesNotContain("problem+json");
  }

  @Test
  void theApplicationsInstantConverterWorksAlongsideTheMessagingEntities() {
    String text = unique("stamp");
    assertThat(call("POST", "/mail/api/notes", noteJson(text)).send().status()).isEqualTo(201);
    assertThat(mailRows.count("SELECT COUNT(*) FROM note WHERE text = ? AND written > 0", text))
        .isEqualTo(1);
  }

  @Test
  void theLibrarysMappingFileEnablesInboxAndOutbox() {
    String id = UUID.randomUUID().toString();
    String messagePath = "/mail/api/mail/" + id;
    assertThat(call("POST", messagePath, "a letter").send().text()).isEqualTo("taken");
    assertThat(call("POST", messagePath, "a letter").send().text()).isEqualTo("duplicate");
    for (String reason : List.of("first", "second")) {
      assertThat(call("POST", messagePath + "/failures", reason).send().status()).isEqualTo(204);
    }
    assertThat(mailRows.run("SELECT reason FROM message_failure WHERE message_id = ?", id))
        .containsExactly("second");
    assertThat(call("GET", messagePath, "").send().text()).isEqualTo("1 taken, 1 failed, 1 told");
  }

  /**
   * Once {@code mail} has purged, the purge job of {@code notes}, which started earlier, has run
   * too. This test runs first, because the misconfigured applications of other tests may log purge
   * failures.
   */
  @Test
  @Order(1)
  void messagingTablesArePurgedOnlyInApplicationsThatUseThem() {
    mailRows.run("INSERT INTO inbox VALUES ('old', 'old', '', now() - interval '1 year')");
    await().until(() -> mailRows.count("SELECT COUNT(*) FROM inbox WHERE consumer = 'old'") == 0);
    assertThat(server.log()).doesNotContain("old messages failed", "failed messages failed");
  }

  @Test
  void startupFailsAndReportsAllMissingTablesAndEntities() throws IOException {
    server.deploy(NotesArchive.write(kind, "empty", "persistence.xml", MailResource.class));
    await()
        .atMost(AppServer.START)
        .until(() -> server.log().contains("INSERT INTO fail_fast_switch (id, mode)"));
    assertThat(server.log())
        .contains(
            "The table idempotency_record is missing.",
            "The table fail_fast_switch is missing.",
            "The table inbox is missing.",
            "CREATE TABLE outbox (",
            "lacks the entities org.justonce.messaging.InboxEntry",
            "<mapping-file>META-INF/justonce/messages.xml</mapping-file>",
            "used by " + MailResource.class.getName());
    await().until(() -> server.log().contains(startupFailureMessage("empty")));
    assertThat(server.status("/empty/api/notes")).isNotEqualTo(200);
  }

  @Test
  void startupFailsIfDiscoveryIsOffAndALibraryProviderIsNotListed() throws IOException {
    server.deploy(NotesArchive.withMissingProviders(kind));
    await()
        .atMost(AppServer.START)
        .until(() -> server.log().contains(startupFailureMessage("forgetful")));
    assertThat(server.log())
        .contains("Add org.justonce.library.LibraryFeature to its getClasses()");
    assertThat(server.status("/forgetful/listed/notes")).isNotEqualTo(200);
  }

  @Test
  void aMissingPersistenceUnitIsLoggedAtStartup() throws IOException {
    server.deploy(NotesArchive.withoutPersistenceUnit(kind));
    await().atMost(AppServer.START).until(() -> server.log().contains(missingUnitMessage()));
  }

  /** Returns the server's log message for an application without a persistence unit. */
  abstract String missingUnitMessage();

  /** Returns the server's log message for an application that failed to start. */
  abstract String startupFailureMessage(String application);
}
