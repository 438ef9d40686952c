package org.justonce.it.library;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.example.bank.Teller;
import org.example.notes.WriterFilter;
import org.example.servlet.DirectResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestedApplication;
import org.justonce.it.rig.WildFlyHome;

/** Deploys the example application {@code bank} with the current or a released library jar. */
final class BankServer {

  private static final Path SOURCE = Path.of("src/test/resources/bank");

  private BankServer() {}

  /** Starts a server on the tables of library versions 1.0.0 and 1.1.0, and waits for it. */
  static BankClient start(TestBed bed, ServerKind kind, WebArchive archive) throws IOException {
    PostgresDatabase database = bed.postgres().create(recordingName(kind).replace('-', '_'));
    String tables = Files.readString(SOURCE.resolve("released-tables.sql")) + BankClient.TABLES_DDL;
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";" + tables);
    boolean onLiberty = kind == ServerKind.LIBERTY;
    Path folder = onLiberty ? SOURCE.resolve("liberty") : StockArchive.SOURCE.resolve("wildfly");
    Path war = StockArchive.export(archive, "bank.war");
    ServerSetup setup =
        ServerSetup.postgres(recordingName(kind), war, database)
            .running(TestedApplication.configuredBy(folder, war, "bank.war", "/bank/api/teller"));
    AppServer server =
        bed.keep(
            AppServer.launch(
                setup, onLiberty ? kind.createHome(setup) : WildFlyHome.withMessaging(setup)));
    if (onLiberty) {
      server.deploy(war);
    }
    BankClient bank = new BankClient(server, database.rows());
    awaitServing(bank, archive);
    return bank;
  }

  static void redeploy(BankClient bank, WebArchive archive) throws IOException {
    bank.server().deploy(StockArchive.export(archive, "bank.war"));
    awaitServing(bank, archive);
  }

  private static void awaitServing(BankClient bank, WebArchive archive) {
    await()
        .atMost(AppServer.START)
        .failFast(bank.server()::requireAlive)
        .until(() -> bank.isServedBy(archive.getName()));
  }

  /** The name under which the results on this server are recorded. */
  static String recordingName(ServerKind kind) {
    return "bank-on-" + kind.name().toLowerCase(Locale.ROOT);
  }

  /** The name for the results of cases that are younger than the release's first recording. */
  static String additionsName(ServerKind kind) {
    return recordingName(kind) + "-additions";
  }

  static WebArchive archive(File library, String settings) throws IOException {
    WebArchive war = ShrinkWrap.create(WebArchive.class);
    return war.addAsLibrary(library)
        .addAsLibraries(LibraryPom.of("justonce-layers").dependencies().toArray(File[]::new))
        .addPackage(Teller.class.getPackage())
        .addClasses(WriterFilter.Writer.class, DirectResource.class)
        .setWebXML(SOURCE.resolve("web.xml").toFile())
        .addAsWebResource(SOURCE.resolve("open.xhtml").toFile())
        .addAsResource(
            new StringAsset(StockArchive.readResource("persistence.xml")),
            "META-INF/persistence.xml")
        .addAsResource(
            new StringAsset(
                "bank.archive=" + war.getName() + "\njustonce.outbox.topic=events\n" + settings),
            "META-INF/microprofile-config.properties");
  }
}
