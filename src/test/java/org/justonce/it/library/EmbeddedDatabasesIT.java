package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import javax.sql.DataSource;
import org.example.servlet.BankApplication;
import org.example.servlet.DirectResource;
import org.h2.jdbcx.JdbcDataSource;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.TestDatabase;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.TestedApplication;

/** Tests the library on Open Liberty with H2 and Derby in files. */
@OwnServers
@OnLibertyOnly("it starts its own kind of server")
@Tag("proof")
@ExtendWith(TestBedExtension.class)
class EmbeddedDatabasesIT {

  private static final String OPERATION = "/api/teller/direct";

  @Test
  void onlyADurableDatabaseStartsAndItTellsWritesFromReads(TestBed bed)
      throws IOException, URISyntaxException {
    try (AppServer server = launch(bed)) {
      for (String database : List.of("h2", "derby")) {
        server.deploy(war(database));
        await()
            .atMost(AppServer.START)
            .failFast(server::requireAlive)
            .until(() -> server.status("/" + database + OPERATION) == 200);

        assertThat(isReplayed(server, database, "forbidden")).as(database).isTrue();
        assertThat(isReplayed(server, database, "idle,forbidden")).as(database).isFalse();
      }

      server.deploy(war("forgetful"));
      await().atMost(AppServer.START).until(() -> server.log().contains("Add ;WRITE_DELAY=0"));
      assertThat(server.status("/forgetful" + OPERATION)).isNotEqualTo(200);
    }
  }

  private static boolean isReplayed(AppServer server, String database, String steps) {
    Call call =
        new Call(
                server.http(),
                server.uri("/" + database + OPERATION + "?action=" + steps),
                "POST",
                HttpRequest.BodyPublishers.ofString("ann"))
            .header("Content-Type", "text/plain")
            .key(steps.replace(',', '.'));
    call.send().assertStatus(403);
    return call.send().assertStatus(403).isReplay();
  }

  private static AppServer launch(TestBed bed) throws IOException, URISyntaxException {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(ServerFolder.ofTests()), "embedded")
            .toAbsolutePath();
    createTables("h2", "jdbc:h2:" + folder.resolve("forgetful"));
    createTables("h2", "jdbc:h2:" + folder.resolve("h2"));
    System.setProperty("derby.stream.error.file", folder.resolve("derby.log").toString());
    String derby = "jdbc:derby:" + folder.resolve("derby");
    createTables("derby", derby + ";create=true");
    assertThatThrownBy(() -> DriverManager.getConnection(derby + ";shutdown=true"))
        .hasMessageContaining("shutdown");

    Path h2Jar =
        Path.of(JdbcDataSource.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path war = war("h2");
    ServerSetup setup =
        ServerSetup.postgres("embedded", war, bed.postgres().create("embedded"))
            .running(
                TestedApplication.configuredBy(
                    Path.of("src/test/resources/embedded"), war, "h2.war", "/h2" + OPERATION))
            .with("databases", folder.toString())
            .with("h2.jar", h2Jar.toString());
    return bed.keep(AppServer.launch(setup, ServerKind.LIBERTY.createHome(setup)));
  }

  private static void createTables(String kind, String url) {
    DataSource database =
        Proxies.of(DataSource.class, (_, _, _) -> DriverManager.getConnection(url));
    TestDatabase.createLibraryTables(database, kind);
    new JdbcRows(database)
        .run("CREATE TABLE booking (id VARCHAR(36), customer VARCHAR(64), text VARCHAR(64))");
  }

  private static Path war(String database) throws IOException {
    String unit = StockArchive.readResource("persistence.xml");
    return StockArchive.export(
        NotesArchive.withLibrary()
            .addClasses(BankApplication.class, DirectResource.class)
            .addAsResource(
                new StringAsset(unit.replace("jdbc/stock", "jdbc/" + database)),
                "META-INF/persistence.xml"),
        database + ".war");
  }
}
