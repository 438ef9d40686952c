package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.example.notes.mail.PostResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/**
 * Tests an application whose effects use two transactional resources, the database and JMS. The
 * deployment at {@code /justonce} has a data source without XA.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SecondResourceContract implements FormCases {

  final PostgresDatabase database;
  AppServer server;
  private BrokerProcess broker;

  SecondResourceContract(TestBed bed, ServerKind kind) throws IOException {
    database = bed.postgres().create("second_" + kind.name().toLowerCase(Locale.ROOT));
    String ddl = NotesArchive.ddl("keys") + NotesArchive.ddl("messages") + NotesArchive.TABLE_DDL;
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";" + ddl);
  }

  static Path archive(ServerKind kind, String name) throws IOException {
    return NotesArchive.write(kind, name, "persistence-with-messages.xml", PostResource.class);
  }

  /** Starts a broker, and the example application on a server configured as for Justonce. */
  final void launch(TestBed bed, ServerKind kind) throws IOException {
    ServerSetup setup = ServerSetup.postgres(database.name(), archive(kind, "justonce"), database);
    broker = bed.keep(BrokerProcess.startAsEmbedded(setup));
    // Justonce's scripts open Payara's port if this property is set, which only its own WAR does.
    List<String> jvmOptions = new ArrayList<>(setup.jvmOptions());
    jvmOptions.add("-Dorg.justonce.serving=true");
    server =
        bed.launch(
            setup
                .withJvmOptions(jvmOptions)
                .withBroker("remote")
                .with("justonce.broker.port", String.valueOf(broker.port())),
            kind);
    awaitServing("/justonce");
  }

  final void awaitServing(String root) {
    await()
        .atMost(AppServer.START)
        .failFast(server::requireAlive)
        .until(() -> server.status(root + "/api/notes") == 200);
  }

  @AfterAll
  void close() {
    server.close();
    if (broker != null) {
      broker.close();
    }
  }

  @Override
  public Call post(String path, String body) {
    return new Api(server, null)
        .post("/justonce/api" + path, body)
        .replacing("Content-Type", "text/plain");
  }

  final long noteCount(String text) {
    return database.rows().count("SELECT COUNT(*) FROM note WHERE text = ?", text);
  }

  final String queuedMessageCount(String text) {
    return new Api(server, null).get("/justonce/api/post/" + text).send().text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/post", "/post/inbox"})
  void withoutXaNothingTakesEffectAndTheLogSaysWhatToChange(String path) {
    String text = UUID.randomUUID().toString();
    int logOffset = server.log().length();

    assertThat(post(path, text).key(text).send().status()).isEqualTo(500);

    assertThat(noteCount(text)).isZero();
    assertThat(queuedMessageCount(text)).isEqualTo("0");
    await()
        .untilAsserted(
            () ->
                assertThat(server.log().substring(logOffset)).contains("Make the data source XA"));
  }
}
