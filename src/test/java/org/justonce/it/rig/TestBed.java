package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.justonce.fixture.Ports;

/**
 * What the test classes of a run share: one PostgreSQL, and servers that are started when they are
 * first needed and stay until the end. Tests keep apart by keys, references and orders of their
 * own.
 */
public final class TestBed implements AutoCloseable {

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final Thread lastResort = new Thread(this::closeAll);
  private final Lazy<Path> archive = new Lazy<>(TestBed::writeArchive);
  private final Lazy<Postgres> postgres = new Lazy<>(() -> keep(Postgres.start()));
  private final Lazy<PostgresDatabase> sharedDatabase =
      new Lazy<>(() -> postgres.get().create("shared"));
  private final int providerPort = Ports.free();
  private final int demoProviderPort = Ports.free();
  private final Lazy<ProviderServer> provider =
      new Lazy<>(() -> keep(new ProviderServer(providerPort)));
  private final Lazy<Site> first = new Lazy<>(() -> node(setup("shared-1")));
  private final Lazy<Site> second = new Lazy<>(() -> node(setup("shared-2").givingUpSoon()));
  private final Lazy<Site> derby =
      new Lazy<>(
          () -> Site.onDerby(start(shared(ServerSetup.derby("shared-derby", testArchive())))));
  private final Lazy<GatewayFixture> gateway = new Lazy<>(() -> GatewayFixture.start(this));

  TestBed() {
    Runtime.getRuntime().addShutdownHook(lastResort);
  }

  /** A value that is made once, by whoever needs it first. */
  private static final class Lazy<T> {
    private final Supplier<T> maker;
    private CompletableFuture<T> value;

    Lazy(Supplier<T> maker) {
      this.maker = maker;
    }

    synchronized CompletableFuture<T> begin() {
      if (value == null) {
        value = CompletableFuture.supplyAsync(maker, task -> new Thread(task).start());
      }
      return value;
    }

    synchronized boolean isBegun() {
      return value != null;
    }

    T get() {
      return begin().join();
    }
  }

  private static Path writeArchive() {
    try {
      Path folder = Files.createDirectories(ServerFolder.ofTests());
      return TestArchive.write(folder.resolve("justonce-with-test-classes.war"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ServerSetup setup(String name) {
    return shared(ServerSetup.postgres(name, testArchive(), sharedDatabase.get()))
        .withDemoProvider(demoProviderPort);
  }

  /**
   * With providers; and however slow the machine is, a crowd is admitted in the end, and the key of
   * a call whose node was killed is held until somebody releases it.
   */
  private ServerSetup shared(ServerSetup setup) {
    return setup
        .withProviders(providerUrl())
        .with("justonce.order.history-purge-interval", "PT1S")
        .with("justonce.idempotency.admission-wait", "PT30S")
        .with("justonce.idempotency.lease", "PT1H");
  }

  /** Where that provider is. */
  public String providerUrl() {
    return ProviderServer.url(providerPort);
  }

  /** Where the nodes on PostgreSQL expect the provider that the demo starts. */
  public int demoProviderPort() {
    return demoProviderPort;
  }

  private Site node(ServerSetup setup) {
    return new Site(start(setup), sharedDatabase.get().rows());
  }

  /** The product with the test classes. */
  public Path testArchive() {
    return archive.get();
  }

  public Postgres postgres() {
    return postgres.get();
  }

  public PostgresDatabase sharedDatabase() {
    return sharedDatabase.get();
  }

  /** The payment provider that the shared servers ask. */
  public ProviderServer provider() {
    return provider.get();
  }

  /** The shared server on PostgreSQL. */
  public Site onPostgres() {
    return first.get();
  }

  /** Another node on the database of {@link #onPostgres}; its broker gives messages up soon. */
  public Site secondNode() {
    first.begin();
    return second.get();
  }

  /** Those two, as far as they have been asked for. */
  List<Site> startedNodes() {
    return Stream.of(first, second).filter(Lazy::isBegun).map(Lazy::get).toList();
  }

  /** The shared server with everything embedded. */
  public Site onDerby() {
    return derby.get();
  }

  /** The shared server with routes and tombstones. */
  public GatewayFixture gateway() {
    return gateway.get();
  }

  /** Starts a server that lives until the end of the run, or until the test closes it. */
  public AppServer start(ServerSetup setup) {
    AppServer server = launch(setup);
    server.awaitReady();
    return server;
  }

  /** As {@link #start}, but does not wait for it. */
  public AppServer launch(ServerSetup setup) {
    return launch(setup, ServerKind.ofThisRun());
  }

  /** As {@link #launch(ServerSetup)}, on this kind of server. */
  public AppServer launch(ServerSetup setup, ServerKind kind) {
    return keep(
        AppServer.launch(kind == ServerKind.LIBERTY ? setup : withPartsOutside(setup), kind));
  }

  /** Only Open Liberty embeds database and broker. */
  private ServerSetup withPartsOutside(ServerSetup setup) {
    ServerSetup outside =
        setup.databaseKind().equals("derby")
            ? setup.on(postgres().create(setup.name().replace('-', '_')))
            : setup;
    if (!setup.brokerKind().equals("embedded")) {
      return outside;
    }
    BrokerProcess broker = keep(BrokerProcess.startAsEmbedded(setup));
    return outside.withBroker("remote").with("justonce.broker.port", String.valueOf(broker.port()));
  }

  /** Closes the resource at the end of the run, also when a test fails to. */
  public synchronized <T extends AutoCloseable> T keep(T resource) {
    opened.push(resource);
    return resource;
  }

  /** A file that does not exist yet; requests wait for it. */
  public Gate gate() {
    return new Gate(ServerFolder.ofTests().resolve("gate-" + UUID.randomUUID()));
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(lastResort);
    closeAll();
  }

  private synchronized void closeAll() {
    while (!opened.isEmpty()) {
      try {
        opened.pop().close();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
