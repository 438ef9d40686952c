package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.example.bookshop.Ledger;
import org.example.bookshop.ShipmentListener;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.justonce.fixture.Rows;
import org.justonce.fixture.UncheckedIo;

/** The example application of the library's manual, on an Open Liberty. */
public record Bookshop(AppServer server, Rows rows) implements AutoCloseable {

  public static final Path SOURCE = Path.of("src/test/resources/bookshop");

  private static final String PASSWORD = "password-of-the-tests";
  private static final String OPERATIONS = "/bookshop/api/ops";

  /**
   * Creates the tables, and returns the setup of a server for them.
   *
   * @param messaging the subfolder of the example's resources that has the broker's configuration
   * @param more classes beside those of the shop, such as {@link ShipmentListener}
   */
  public static ServerSetup setup(PostgresDatabase database, String messaging, Class<?>... more) {
    StringBuilder ddl = new StringBuilder("SET ROLE " + PostgresDatabase.USER + ";");
    for (Path file :
        List.of(
            Path.of("sql/library/postgresql-keys.sql"),
            Path.of("sql/library/postgresql-messages.sql"),
            SOURCE.resolve("ledger.sql"))) {
      ddl.append(UncheckedIo.get(() -> Files.readString(file)));
    }
    database.rows().run(ddl.toString());
    Path war = archive(database.name(), more);
    List<Path> configuration =
        List.of(SOURCE.resolve("liberty/server.xml"), SOURCE.resolve(messaging + "/messaging.xml"));
    return ServerSetup.postgres(database.name(), war, database)
        .running(new TestedApplication(war, "bookshop.war", configuration, OPERATIONS))
        .with("bookshop.password", PASSWORD);
  }

  private static Path archive(String name, Class<?>... more) {
    Path war =
        UncheckedIo.get(() -> Files.createDirectories(ServerFolder.ofTests()))
            .resolve(name + ".war");
    ShrinkWrap.create(WebArchive.class)
        .addPackages(false, Filters.exclude(".*(Listener|Test).*"), Ledger.class.getPackage())
        .addClasses(more)
        .addAsResource(SOURCE.resolve("persistence.xml").toFile(), "META-INF/persistence.xml")
        .addAsResource(
            SOURCE.resolve("microprofile-config.properties").toFile(),
            "META-INF/microprofile-config.properties")
        .addAsLibraries(BuildOutput.libraryFile("justonce-layers.jar").toFile())
        .addAsLibraries(
            TicketsArchive.jarOf(Caffeine.class),
            TicketsArchive.jarOf(Generators.class),
            TicketsArchive.jarOf(MetricRegistry.class))
        .as(ZipExporter.class)
        .exportTo(war.toFile(), true);
    return war;
  }

  /** Starts the server, and does not wait. */
  public static Bookshop launch(ServerSetup setup, PostgresDatabase database) {
    return new Bookshop(AppServer.launch(setup, ServerKind.LIBERTY), database.rows());
  }

  public Bookshop awaitServing() {
    await("the bookshop")
        .atMost(AppServer.START)
        .failFast(server::requireAlive)
        .until(() -> server.status("/bookshop/invoices") == 405);
    return this;
  }

  public Call order(String customer, String book) {
    return post("/bookshop/api/customers/" + customer + "/orders", "text/plain", book)
        .key(customer + "-" + book);
  }

  public Call post(String path, String type, String body) {
    return new Call(
            server.http(), server.uri(path), "POST", HttpRequest.BodyPublishers.ofString(body))
        .header("Content-Type", type);
  }

  /** A GET below the operators' resource, without a login. */
  public Call read(String path) {
    return new Call(
        server.http(), server.uri(OPERATIONS + path), "GET", HttpRequest.BodyPublishers.noBody());
  }

  /** A POST below the operators' resource, without a login. */
  public Call change(String path) {
    return post(OPERATIONS + path, "application/json", "{\"reason\":\"ticket 7\"}");
  }

  public static Answer sendAs(String user, Call call) {
    byte[] login = (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    return call.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
        .send();
  }

  /** The customer's lines of the ledger that begin with the word, in their order. */
  public List<String> lines(String customer, String word) {
    return rows.run(
        "SELECT text FROM entry WHERE customer = ? AND text LIKE ? ORDER BY id",
        customer,
        word + "%");
  }

  @Override
  public void close() {
    server.close();
  }
}
