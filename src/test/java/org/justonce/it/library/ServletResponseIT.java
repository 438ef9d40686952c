package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.example.servlet.BankApplication;
import org.example.servlet.DirectResource;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PayaraMicroHome;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.TestedApplication;
import org.justonce.it.rig.WildFlyHome;

/**
 * Tests operations that respond through {@code HttpServletResponse}, on each server: the replay
 * equals the first response, and no success is sent for a transaction that does not commit.
 */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@ExtendWith(TestBedExtension.class)
class ServletResponseIT {

  private static final String PATH = "/bank/api/teller/direct";

  private static final List<String> COMMITTING_STEPS =
      List.of(
          "inspect,entity",
          "redirect",
          "redirect,entity",
          "conflict",
          "conflict,entity",
          "forbidden",
          "created",
          "created,entity",
          "created,flush",
          "created,location,flush,entity",
          "location,links,dated",
          "location,links,dated,entity",
          "created,csv,bytes,close",
          "created,csv,length,bytes,flush",
          "created,csv,characters,flush",
          "csv,bytes,accepted",
          "bytes,flush,entity");

  private static final List<String> FAILING_STEPS =
      List.of(
          "redirect,throw",
          "redirect,uncommittable",
          "created,flush,throw",
          "created,flush,entity,uncommittable",
          "created,csv,length,bytes,throw",
          "created,csv,length,bytes,uncommittable");

  private AppServer server;
  private Rows rows;

  @ParameterizedTest
  @EnumSource
  void aKeyChangesNothingButTheRepetition(ServerKind kind, TestBed bed) throws IOException {
    try (AppServer started = start(kind, bed)) {
      server = started;
      SoftAssertions.assertSoftly(
          softly -> {
            COMMITTING_STEPS.forEach(steps -> softly.check(() -> assertReplayed(steps)));
            FAILING_STEPS.forEach(steps -> softly.check(() -> assertFails(steps)));
            softly.check(this::assertThatAnErrorPageSurvivesARollback);
            softly.check(this::assertThatAHugeResponseTakesEffectOnce);
          });
    }
  }

  private void assertReplayed(String steps) {
    Answer withoutKey = call(steps, "no key").send();
    Answer first = sendWithKey(steps);
    Answer retry = sendWithKey(steps);

    assertThat(first.status()).as(steps).isEqualTo(withoutKey.status());
    assertThat(first.headers("Link")).as(steps).isEqualTo(withoutKey.headers("Link"));
    assertThat(target(first)).as(steps).isEqualTo(target(withoutKey));
    if (first.status() != 302) {
      assertThat(first.body()).as(steps).isEqualTo(withoutKey.body());
    }
    assertThat(describe(retry)).as(steps).isEqualTo(describe(first));
    assertThat(List.of(first.isReplay(), retry.isReplay())).as(steps).containsExactly(false, true);
    assertThat(bookings(steps)).as(steps).isOne();
  }

  private void assertFails(String steps) {
    for (Answer response : List.of(sendWithKey(steps), sendWithKey(steps))) {
      assertThat(response.summary()).as(steps).matches("500( internal-error)?|503 outcome-unknown");
    }
    assertThat(bookings(steps)).as(steps).isZero();
  }

  private void assertThatAnErrorPageSurvivesARollback() {
    String steps = "conflict,throw";

    assertThat(sendWithKey(steps).assertStatus(409).text()).contains("Booked already");
    assertThat(bookings(steps)).isZero();
  }

  private void assertThatAHugeResponseTakesEffectOnce() {
    String steps = "csv,huge,flush";

    assertThat(sendWithKey(steps).assertStatus(200).body()).hasSize(DirectResource.HUGE_BYTES);
    assertThat(sendWithKey(steps).summary()).isEqualTo("503 effect-unknown");
    assertThat(bookings(steps)).isOne();
  }

  private static List<String> target(Answer response) {
    return response.headers("Location").stream()
        .map(location -> response.response().uri().resolve(location).normalize().toString())
        .toList();
  }

  private static String describe(Answer response) {
    return response.status()
        + Stream.of("Location", "Link", "Last-Modified", "Content-Type")
            .map(name -> name + ": " + response.headers(name))
            .toList()
            .toString()
        + HexFormat.of().formatHex(response.body());
  }

  private Answer sendWithKey(String steps) {
    return call(steps, steps).key(steps.replace(',', '.')).send();
  }

  private Call call(String steps, String customer) {
    return new Call(
            server.http(),
            server.uri(PATH + "?action=" + steps),
            "POST",
            HttpRequest.BodyPublishers.ofString(customer))
        .header("Content-Type", "text/plain");
  }

  private int bookings(String customer) {
    return rows.run("SELECT id FROM booking WHERE customer = ?", customer).size();
  }

  private AppServer start(ServerKind kind, TestBed bed) throws IOException {
    String name = kind.name().toLowerCase(Locale.ROOT);
    PostgresDatabase database = bed.postgres().create("servlet_" + name);
    rows = database.rows();
    rows.run(
        "SET ROLE "
            + PostgresDatabase.USER
            + ";"
            + NotesArchive.ddl("keys")
            + NotesArchive.ddl("messages")
            + "CREATE TABLE booking (id VARCHAR(36) PRIMARY KEY, customer VARCHAR(64), text VARCHAR(64))");
    Path war =
        StockArchive.export(
            NotesArchive.withLibrary()
                .addClasses(BankApplication.class, DirectResource.class)
                .addAsResource(
                    new StringAsset(StockArchive.readResource("persistence.xml")),
                    "META-INF/persistence.xml"),
            "bank.war");
    Path folder =
        kind == ServerKind.PAYARA
            ? Path.of("src/test/resources/servlet")
            : StockArchive.SOURCE.resolve(name);
    ServerSetup setup =
        ServerSetup.postgres("servlet-" + name, war, database)
            .running(TestedApplication.configuredBy(folder, war, "bank.war", PATH));
    AppServer started =
        bed.keep(
            AppServer.launch(
                setup,
                switch (kind) {
                  case LIBERTY -> kind.createHome(setup);
                  case WILDFLY -> WildFlyHome.withMessaging(setup);
                  case PAYARA -> new PayaraMicroHome(setup);
                }));
    if (kind == ServerKind.LIBERTY) {
      started.deploy(war);
    }
    await()
        .atMost(AppServer.START)
        .failFast(started::requireAlive)
        .until(() -> started.status(PATH) == 200);
    return started;
  }
}
