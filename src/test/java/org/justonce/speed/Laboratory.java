package org.justonce.speed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.speed.archive.InboxForSome;
import org.justonce.speed.plain.PlainApplication;
import org.justonce.text.Sha256;

/** A durable PostgreSQL, and servers of the shipped archive in JVMs of 512 MiB heap on it. */
final class Laboratory implements AutoCloseable {

  private static final String HEAP = "-Xmx512m";

  /** Longer than any measurement: orders that expire would be work and events beside it. */
  private static final String RESERVATION = "P1D";

  private final Postgres postgres;
  private final Deque<AppServer> servers = new ArrayDeque<>();
  private final List<BrokerProcess> brokers = new ArrayList<>();

  Laboratory() {
    this.postgres = Postgres.start();
  }

  PostgresDatabase createDatabase(String name) {
    return postgres.create(name);
  }

  /** Starts a server on the database. */
  Site start(PostgresDatabase database) {
    return start(database, TestArchive.product());
  }

  /** The same with more settings. */
  Site start(PostgresDatabase database, Map<String, String> settings) {
    ServerSetup setup =
        ServerSetup.postgres("speed-" + database.name(), TestArchive.product(), database);
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      setup = setup.with(setting.getKey(), setting.getValue());
    }
    return new Site(start(setup), database.rows());
  }

  /** Starts Artemis in a JVM of its own, and a server that reaches it by TCP. */
  Site startWithStandAloneBroker(PostgresDatabase database, Path archive) {
    return new Site(start(withStandAloneBroker(database, archive)), database.rows());
  }

  /**
   * The same with the memory that the jar gives it. This build also gets the jar's compiler
   * directives, so that a comparison with another build shows what they cost.
   */
  Site startAsShipped(PostgresDatabase database, Path archive, UnaryOperator<ServerSetup> tuning) {
    ServerSetup setup =
        tuning.apply(withStandAloneBroker(database, archive).with("malloc.arena.max", "2"));
    List<String> options = new ArrayList<>(List.of("-Xmx1g"));
    if (archive.equals(TestArchive.product())) {
      Path directives = Path.of("liberty/compiler-directives.json").toAbsolutePath();
      options.add("-XX:+UnlockDiagnosticVMOptions");
      options.add("-XX:CompilerDirectivesFile=" + directives);
    }
    return new Site(start(setup, options), database.rows());
  }

  private ServerSetup withStandAloneBroker(PostgresDatabase database, Path archive) {
    BrokerProcess broker = BrokerProcess.startDistribution(List.of(HEAP));
    brokers.add(broker);
    return ServerSetup.postgres("speed-" + database.name(), archive, database)
        .withBroker("remote")
        .without("justonce.broker.acceptor")
        .with("justonce.broker.port", String.valueOf(broker.port()));
  }

  /** Starts a server whose inbox lets some messages pass. */
  Site startWithOpenInbox(PostgresDatabase database) {
    return start(database, archiveWithOpenInbox());
  }

  /** Starts a server with the plain application on a database that the product has set up. */
  Site startPlain(PostgresDatabase database) {
    Path archive =
        TestArchive.writeAlone("plain.war", PlainApplication.class.getPackage(), Sha256.class);
    return new Site(start(ServerSetup.postgres("speed-plain", archive, database)), database.rows());
  }

  /**
   * Starts an earlier build as release 883ca3f was shipped: with the JVM's own collector and pages.
   */
  Site startEarlier(PostgresDatabase database, Path archive) {
    return new Site(
        start(
            ServerSetup.postgres("speed-" + database.name(), archive, database),
            List.of("-XX:-UseParallelGC", "-XX:-UseTransparentHugePages")),
        database.rows());
  }

  /** Starts a server with another archive. */
  Site start(PostgresDatabase database, Path archive) {
    return new Site(
        start(ServerSetup.postgres("speed-" + database.name(), archive, database)),
        database.rows());
  }

  /** Starts a server whose inbox lets some messages pass, with everything embedded. */
  Site startOnDerbyWithOpenInbox() {
    return Site.onDerby(start(ServerSetup.derby("speed-derby", archiveWithOpenInbox())));
  }

  private AppServer start(ServerSetup setup) {
    return start(setup, List.of());
  }

  private AppServer start(ServerSetup setup, List<String> moreOptions) {
    List<String> options = new ArrayList<>(moreOptions);
    options.add(0, HEAP);
    AppServer server =
        AppServer.start(
            setup
                .withJvmOptions(options)
                .with("justonce.order.reservation", RESERVATION)
                .without("justonce.order.expiry-interval"));
    servers.push(server);
    return server;
  }

  private static Path archiveWithOpenInbox() {
    return TestArchive.writeWith("speed.war", InboxForSome.class.getPackage());
  }

  /**
   * What the measurement stands on.
   *
   * @throws IllegalStateException when the database is not durable
   */
  static String describe(Rows rows) throws IOException {
    String fsync = show(rows, "fsync");
    String commit = show(rows, "synchronous_commit");
    if (!fsync.equals("on") || !commit.equals("on")) {
      throw new IllegalStateException("fsync " + fsync + ", synchronous_commit " + commit);
    }
    return String.format(
        Locale.ROOT,
        "PostgreSQL %s, fsync %s, synchronous_commit %s, data on %s; %d processors; default server heap %s%n",
        show(rows, "server_version"),
        fsync,
        commit,
        Files.getFileStore(Path.of(show(rows, "data_directory"))).type(),
        Runtime.getRuntime().availableProcessors(),
        HEAP);
  }

  private static String show(Rows rows, String setting) {
    return rows.run("SHOW " + setting).get(0);
  }

  @Override
  public void close() throws IOException {
    servers.forEach(AppServer::close);
    brokers.forEach(BrokerProcess::close);
    postgres.close();
  }
}
