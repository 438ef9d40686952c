package org.justonce.it.chaos;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.SkewedClock;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Starts the systems of a chaos test ("campaign"), runs it, and checks each effect ran once. */
final class CampaignRun {

  private static final int DELIVERY_ATTEMPTS = 15;
  private static final long DISK_BYTES = 400 * SmallDisk.MEGABYTE;
  private static final long LOG_DISK_BYTES = 100 * SmallDisk.MEGABYTE;

  private static final List<String> POSTGRES_IN_DOUBT_QUERIES =
      List.of(
          "SELECT 'prepared ' || gid FROM pg_prepared_xacts",
          "SELECT 'waits for a lock: ' || pid FROM pg_locks WHERE NOT granted",
          """
          SELECT 'idle in its transaction: ' || pid FROM pg_stat_activity
          WHERE state LIKE 'idle in transaction%' AND state_change < now() - interval '10 seconds'""");

  private static final List<String> DERBY_IN_DOUBT_QUERIES =
      List.of(
          "SELECT 'prepared ' || xid FROM SYSCS_DIAG.TRANSACTION_TABLE WHERE status = 'PREPARED'",
          "SELECT 'waits for a lock: ' || xid FROM SYSCS_DIAG.LOCK_TABLE WHERE state = 'WAIT'");

  private final TestBed bed;
  private final String name;
  private final long seed;
  private final int clientCount;
  private final boolean severeFaults;
  private final Optional<Protection> disabledProtection;
  private final boolean supportsRefunds;
  private final Path archive;

  /**
   * Prepares a test of the current build.
   *
   * @param name a unique name for the servers and the database
   * @param seed decides which faults are injected, and when
   * @param severeFaults whether to add skewed clocks, which need a C compiler, and pauses that
   *     exceed all timeouts
   * @param disabledProtection the safeguard against duplicates to remove from the product
   */
  CampaignRun(
      TestBed bed,
      String name,
      long seed,
      int clientCount,
      boolean severeFaults,
      Optional<Protection> disabledProtection) {
    this.bed = bed;
    this.name = name;
    this.seed = seed;
    this.clientCount = clientCount;
    this.severeFaults = severeFaults;
    this.disabledProtection = disabledProtection;
    this.supportsRefunds = true;
    this.archive =
        TestArchive.writeForCampaign(
            "justonce-for-" + name + ".war",
            disabledProtection.map(Protection::classes).orElse(List.of()));
  }

  /** Prepares a test of the last release's WAR, without refunds or severe faults. */
  CampaignRun(TestBed bed, String name, long seed, int clientCount, Path archive) {
    this.bed = bed;
    this.name = name;
    this.seed = seed;
    this.clientCount = clientCount;
    this.severeFaults = false;
    this.disabledProtection = Optional.empty();
    this.supportsRefunds = false;
    this.archive = archive;
  }

  /** Injects faults into the servers, or into the backends: database, broker and provider. */
  interface FaultPlan {
    void inject(CampaignSchedule schedule, List<CampaignSchedule.Named> faults);
  }

  /**
   * Runs on two servers with PostgreSQL and a stand-alone broker. Each process gets a small disk of
   * its own if the machine can mount one.
   */
  CampaignAudit onTwoServers(FaultPlan serverFaults, FaultPlan backendFaults) throws Exception {
    try (PostgresProcess postgres =
            bed.keep(
                PostgresProcess.start(
                    bed.postgres(), name, SmallDisk.mountIfPossible(DISK_BYTES)));
        BrokerProcess broker =
            bed.keep(
                BrokerProcess.start(DELIVERY_ATTEMPTS, SmallDisk.mountIfPossible(DISK_BYTES)))) {
      return onTwoServers(
          postgres.createDatabase("campaign"),
          List.of(postgres.port()),
          CampaignFaults.ofDatabase(() -> postgres, severeFaults),
          broker,
          serverFaults,
          backendFaults);
    }
  }

  /** As {@link #onTwoServers}, on a PostgreSQL with standbys that take over. */
  CampaignAudit onTwoServersWithStandby(
      PatroniCluster databases, FaultPlan serverFaults, FaultPlan backendFaults) throws Exception {
    try (BrokerProcess broker = bed.keep(BrokerProcess.start(DELIVERY_ATTEMPTS))) {
      return onTwoServers(
          databases.createDatabase("campaign"),
          databases.ports(),
          CampaignFaults.ofCluster(databases),
          broker,
          serverFaults,
          backendFaults);
    }
  }

  private CampaignAudit onTwoServers(
      PostgresDatabase database,
      List<Integer> databasePorts,
      List<CampaignSchedule.Named> databaseFaults,
      BrokerProcess broker,
      FaultPlan serverFaults,
      FaultPlan backendFaults)
      throws Exception {
    ProviderServer provider = bed.keep(new ProviderServer(Ports.free()));
    List<CampaignNode> nodes = new ArrayList<>();
    for (String node : List.of(name + "-1", name + "-2")) {
      List<TcpProxy> proxies = new ArrayList<>();
      databasePorts.forEach(port -> proxies.add(bed.keep(TcpProxy.to(port))));
      PostgresDatabase proxiedDatabase =
          database.viaPort(proxies.stream().map(TcpProxy::port).toList());
      TcpProxy toBroker = bed.keep(TcpProxy.to(broker.port()));
      proxies.add(toBroker);
      ServerSetup setup =
          ServerSetup.postgres(node, archive, proxiedDatabase)
              .withBroker("remote")
              .without("justonce.broker.acceptor")
              .with("justonce.broker.port", String.valueOf(toBroker.port()));
      nodes.add(CampaignNode.launch(bed, withCommonSettings(setup, provider), proxies));
    }
    nodes.forEach(node -> node.server().awaitReady());
    List<CampaignSchedule.Named> faults = new ArrayList<>(databaseFaults);
    faults.addAll(CampaignFaults.ofBroker(broker, severeFaults));
    faults.addAll(CampaignFaults.ofProvider(provider));
    CampaignEnvironment environment =
        new CampaignEnvironment(
            nodes,
            faults,
            List.of(bed.keep(TcpProxy.to(broker.port()))),
            broker.url(),
            database.rows(),
            EventSubscription.open(broker.url(), name),
            provider,
            POSTGRES_IN_DOUBT_QUERIES);
    return new CampaignSteps(environment, seed, clientCount, disabledProtection, supportsRefunds)
        .run(serverFaults, backendFaults);
  }

  /** Runs on two servers with PostgreSQL and a replicated pair of brokers. */
  CampaignAudit onTwoServersWithPair(
      BrokerPair pair, FaultPlan serverFaults, FaultPlan backendFaults) throws Exception {
    try (PostgresProcess postgres =
        bed.keep(PostgresProcess.start(bed.postgres(), name, Optional.empty()))) {
      PostgresDatabase database = postgres.createDatabase("campaign");
      ProviderServer provider = bed.keep(new ProviderServer(Ports.free()));
      List<CampaignNode> nodes = new ArrayList<>();
      for (String node : List.of(name + "-1", name + "-2")) {
        ServerSetup setup = pair.applyTo(ServerSetup.postgres(node, archive, database));
        nodes.add(CampaignNode.launch(bed, withCommonSettings(setup, provider), List.of()));
      }
      nodes.forEach(node -> node.server().awaitReady());
      List<CampaignSchedule.Named> faults = new ArrayList<>(CampaignFaults.ofBrokerPair(pair));
      faults.addAll(CampaignFaults.ofDatabase(() -> postgres, severeFaults));
      faults.addAll(CampaignFaults.ofProvider(provider));
      CampaignEnvironment environment =
          new CampaignEnvironment(
              nodes,
              faults,
              List.of(),
              pair.url(),
              database.rows(),
              EventSubscription.open(pair.url(), name),
              provider,
              POSTGRES_IN_DOUBT_QUERIES);
      return new CampaignSteps(environment, seed, clientCount, disabledProtection, supportsRefunds)
          .run(serverFaults, backendFaults);
    }
  }

  /** Runs on one server with the embedded database and broker. */
  CampaignAudit onOneServer(FaultPlan serverFaults, FaultPlan backendFaults) throws Exception {
    ProviderServer provider = bed.keep(new ProviderServer(Ports.free()));
    ServerSetup setup =
        withCommonSettings(ServerSetup.derby(name + "-derby", archive), provider)
            .with("justonce.broker.max-delivery-attempts", String.valueOf(DELIVERY_ATTEMPTS));
    CampaignNode node = CampaignNode.launch(bed, setup, List.of());
    node.server().awaitReady();
    CampaignEnvironment environment =
        new CampaignEnvironment(
            List.of(node),
            CampaignFaults.ofProvider(provider),
            List.of(),
            setup.brokerUrl(),
            Site.onDerby(node.server()).rows(),
            EventSubscription.openEmbedded(setup.brokerUrl(), name),
            provider,
            DERBY_IN_DOUBT_QUERIES);
    return new CampaignSteps(environment, seed, clientCount, disabledProtection, supportsRefunds)
        .run(serverFaults, backendFaults);
  }

  private ServerSetup withCommonSettings(ServerSetup setup, ProviderServer provider) {
    ServerSetup common =
        setup
            .withProviders(provider.url())
            .with("justonce.idempotency.lease", "PT3S")
            .with("justonce.endpoints.timeout", CampaignReceiver.TIMEOUT.toString())
            .with("justonce.endpoints.longest-pause", CampaignReceiver.TIMEOUT.toString())
            .with("justonce.outbox.claim", "PT3S")
            .with("justonce.order.reservation", "PT1M");
    for (var setting : disabledProtection.map(Protection::settings).orElse(Map.of()).entrySet()) {
      common = common.with(setting.getKey(), setting.getValue());
    }
    Optional<SmallDisk> disk = SmallDisk.mountIfPossible(LOG_DISK_BYTES);
    if (disk.isPresent()) {
      common = common.loggingOn(bed.keep(disk.get()));
    }
    return severeFaults ? common.withClock(SkewedClock.of(setup.name())) : common;
  }
}
