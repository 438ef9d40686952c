package org.justonce.it.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;

/**
 * Tests effects that use both the database and JMS, on Open Liberty with its defaults and its own
 * broker. An additional deployment at {@code /notes} has an XA data source.
 */
class SecondResourceOnLibertyIT extends SecondResourceContract {

  private final TcpProxy databaseProxy;

  SecondResourceOnLibertyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.LIBERTY);
    databaseProxy = bed.keep(TcpProxy.to(database.port()));
    TestedApplication application =
        TestedApplication.configuredBy(
            NotesArchive.SOURCE.resolve("xa"),
            archive(ServerKind.LIBERTY, "notes"),
            "notes.war",
            "/notes/api/notes");
    server =
        bed.launch(
            ServerSetup.postgres(
                    database.name(), application.war(), database.viaPort(databaseProxy.port()))
                .running(application),
            ServerKind.LIBERTY);
    awaitServing("/notes");
    server.deploy(archive(ServerKind.LIBERTY, "justonce"));
    awaitServing("/justonce");
  }

  private Call postToXaApplication(String path, String text) {
    return new Api(server, null)
        .post("/notes/api" + path, text)
        .replacing("Content-Type", "text/plain");
  }

  @ParameterizedTest
  @CsvSource({
    "/post, PREPARE TRANSACTION",
    "/post, COMMIT PREPARED",
    "/post/inbox, COMMIT PREPARED"
  })
  void withXaARetryAfterACrashDuringTheCommitTakesEffectOnce(String path, String statement) {
    String text = UUID.randomUUID().toString();
    databaseProxy.holdAfter(statement.getBytes(UTF_8), 1);
    CompletableFuture<Answer> first = postToXaApplication(path, text).key(text).sendAsync();
    await().until(databaseProxy::isHeld);

    server.kill();
    await().until(first::isCompletedExceptionally);
    databaseProxy.release();
    server.launch();
    awaitServing("/notes");
    awaitServing("/justonce");

    await().until(() -> postToXaApplication(path, text).key(text).send().status() == 204);
    await().untilAsserted(() -> assertThat(queuedMessageCount(text)).isEqualTo("1"));
    assertThat(noteCount(text)).isOne();
    assertThat(database.rows().count("SELECT COUNT(*) FROM pg_prepared_xacts")).isZero();
  }

  @Test
  void withXaAMessageThatIsSentWithARejectionIsSentOnce() {
    String text = UUID.randomUUID().toString();
    Call call = postToXaApplication("/post/alarm", text).key(text);

    call.send().assertStatus(403);

    assertThat(call.send().assertStatus(403).isReplay()).isTrue();
    await().untilAsserted(() -> assertThat(queuedMessageCount(text)).isEqualTo("1"));
  }

  @Test
  void objectMessagesAreDeduplicatedByTheApplicationsOwnId() {
    String text = UUID.randomUUID().toString();
    for (String path : List.of("/post", "/post", "/post/take", "/post/take")) {
      assertThat(postToXaApplication(path, text).send().status()).isEqualTo(204);
    }

    assertThat(noteCount("took " + text)).isOne();
    assertThat(database.rows().count("SELECT COUNT(*) FROM message_failure")).isZero();
    assertThat(server.log())
        .containsPattern("to taker failed: .*The message (has no id|is not a text)");
  }
}
