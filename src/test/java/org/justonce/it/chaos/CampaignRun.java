package org.justonce.it.chaos;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.it.rig.BrokerPair;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.Ports;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.SkewedClock;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Clients that never give up, on two servers with a PostgreSQL and a stand-alone broker, or on one
 * with everything inside, while whatever can break is broken; and an audit in the end.
 */
final class CampaignRun {

  private static final int ATTEMPTS = 15;
  private static final long DISK = 400 * SmallDisk.MEGABYTE;
  private static final long LOG_DISK = 100 * SmallDisk.MEGABYTE;

  private static final List<String> IN_DOUBT_ON_POSTGRES =
      List.of(
          "SELECT 'prepared ' || gid FROM pg_prepared_xacts",
          "SELECT 'waits for a lock: ' || pid FROM pg_locks WHERE NOT granted",
          """
          SELECT 'idle in its transaction: ' || pid FROM pg_stat_activity
          WHERE state LIKE 'idle in transaction%' AND state_change < now() - interval '10 seconds'""");

  private static final List<String> IN_DOUBT_ON_DERBY =
      List.of(
          "SELECT 'prepared ' || xid FROM SYSCS_DIAG.TRANSACTION_TABLE WHERE status = 'PREPARED'",
          "SELECT 'waits for a lock: ' || xid FROM SYSCS_DIAG.LOCK_TABLE WHERE state = 'WAIT'");

  private final TestBed bed;
  private final String name;
  private final long seed;
  private final int clients;
  private final boolean merciless;
  private final Optional<Protection> without;
  private final boolean givesMoneyBack;
  private final Path archive;

  /**
   * @param name of its servers and its database, unlike that of any other
   * @param seed what befalls what and when follows from it
   * @param merciless whether clocks go wrong too, which needs a C compiler, and some pauses last
   *     longer than anybody waits
   * @param without what is taken out of the product
   */
  CampaignRun(
      TestBed bed,
      String name,
      long seed,
      int clients,
      boolean merciless,
      Optional<Protection> without) {
    this.bed = bed;
    this.name = name;
    this.seed = seed;
    this.clients = clients;
    this.merciless = merciless;
    this.without = without;
    this.givesMoneyBack = true;
    this.archive =
        TestArchive.writeForCampaign(
            "justonce-for-" + name + ".war", without.map(Protection::classes).orElse(List.of()));
  }

  /** Of the last release, which gives no money back; its clocks are right. */
  CampaignRun(TestBed bed, String name, long seed, int clients, Path archive) {
    this.bed = bed;
    this.name = name;
    this.seed = seed;
    this.clients = clients;
    this.merciless = false;
    this.without = Optional.empty();
    this.givesMoneyBack = false;
    this.archive = archive;
  }

  /** What befalls servers, and beside it database, broker and connections. */
  interface Blows {
    void strike(CampaignSchedule schedule, List<CampaignSchedule.Named> parts);
  }

  /**
   * Two servers on a PostgreSQL and a stand-alone broker. Each of them has a small disk of its own,
   * where those can be mounted.
   */
  CampaignAudit onTwoServers(Blows serverBlows, Blows partBlows) throws Exception {
    try (PostgresProcess postgres =
            bed.keep(PostgresProcess.start(bed.postgres(), name, SmallDisk.mountIfPossible(DISK)));
        BrokerProcess broker =
            bed.keep(BrokerProcess.start(ATTEMPTS, SmallDisk.mountIfPossible(DISK)))) {
      return onTwoServers(
          postgres.create("campaign"),
          List.of(postgres.port()),
          CampaignParts.ofDatabase(() -> postgres, merciless),
          broker,
          serverBlows,
          partBlows);
    }
  }

  /** As {@link #onTwoServers}, on a PostgreSQL with standbys that take over. */
  CampaignAudit onTwoServersWithStandby(
      PatroniCluster databases, Blows serverBlows, Blows partBlows) throws Exception {
    try (BrokerProcess broker = bed.keep(BrokerProcess.start(ATTEMPTS))) {
      return onTwoServers(
          databases.create("campaign"),
          databases.ports(),
          CampaignParts.ofCluster(databases),
          broker,
          serverBlows,
          partBlows);
    }
  }

  private CampaignAudit onTwoServers(
      PostgresDatabase database,
      List<Integer> databasePorts,
      List<CampaignSchedule.Named> databaseParts,
      BrokerProcess broker,
      Blows serverBlows,
      Blows partBlows)
      throws Exception {
    ProviderServer provider = bed.keep(new ProviderServer(Ports.free()));
    List<CampaignNode> nodes = new ArrayList<>();
    for (String node : List.of(name + "-1", name + "-2")) {
      List<TcpProxy> ways = new ArrayList<>();
      databasePorts.forEach(port -> ways.add(bed.keep(TcpProxy.to(port))));
      PostgresDatabase reached = database.through(ways.stream().map(TcpProxy::port).toList());
      TcpProxy toBroker = bed.keep(TcpProxy.to(broker.port()));
      ways.add(toBroker);
      ServerSetup setup =
          ServerSetup.postgres(node, archive, reached)
              .withBroker("remote")
              .without("justonce.broker.acceptor")
              .with("justonce.broker.port", String.valueOf(toBroker.port()));
      nodes.add(CampaignNode.launch(bed, common(setup, provider), ways));
    }
    nodes.forEach(node -> node.server().awaitReady());
    List<CampaignSchedule.Named> parts = new ArrayList<>(databaseParts);
    parts.addAll(CampaignParts.ofBroker(broker, merciless));
    parts.addAll(CampaignParts.ofProvider(provider));
    CampaignGrounds grounds =
        new CampaignGrounds(
            nodes,
            parts,
            List.of(bed.keep(TcpProxy.to(broker.port()))),
            broker.url(),
            database.rows(),
            EventSubscription.open(broker.url(), name),
            provider,
            IN_DOUBT_ON_POSTGRES);
    return new CampaignCourse(grounds, seed, clients, without, givesMoneyBack)
        .run(serverBlows, partBlows);
  }

  /** Two servers on a PostgreSQL and a replicated pair of brokers. */
  CampaignAudit onTwoServersWithPair(BrokerPair pair, Blows serverBlows, Blows partBlows)
      throws Exception {
    try (PostgresProcess postgres =
        bed.keep(PostgresProcess.start(bed.postgres(), name, Optional.empty()))) {
      PostgresDatabase database = postgres.create("campaign");
      ProviderServer provider = bed.keep(new ProviderServer(Ports.free()));
      List<CampaignNode> nodes = new ArrayList<>();
      for (String node : List.of(name + "-1", name + "-2")) {
        ServerSetup setup = pair.brokerOf(ServerSetup.postgres(node, archive, database));
        nodes.add(CampaignNode.launch(bed, common(setup, provider), List.of()));
      }
      nodes.forEach(node -> node.server().awaitReady());
      List<CampaignSchedule.Named> parts = new ArrayList<>(CampaignParts.ofPair(pair));
      parts.addAll(CampaignParts.ofDatabase(() -> postgres, merciless));
      parts.addAll(CampaignParts.ofProvider(provider));
      CampaignGrounds grounds =
          new CampaignGrounds(
              nodes,
              parts,
              List.of(),
              pair.url(),
              database.rows(),
              EventSubscription.open(pair.url(), name),
              provider,
              IN_DOUBT_ON_POSTGRES);
      return new CampaignCourse(grounds, seed, clients, without, givesMoneyBack)
          .run(serverBlows, partBlows);
    }
  }

  /** One server with everything inside. */
  CampaignAudit onOneServer(Blows serverBlows, Blows partBlows) throws Exception {
    ProviderServer provider = bed.keep(new ProviderServer(Ports.free()));
    ServerSetup setup =
        common(ServerSetup.derby(name + "-derby", archive), provider)
            .with("justonce.broker.max-delivery-attempts", String.valueOf(ATTEMPTS));
    CampaignNode node = CampaignNode.launch(bed, setup, List.of());
    node.server().awaitReady();
    CampaignGrounds grounds =
        new CampaignGrounds(
            List.of(node),
            CampaignParts.ofProvider(provider),
            List.of(),
            setup.brokerUrl(),
            Site.onDerby(node.server()).rows(),
            EventSubscription.openEmbedded(setup.brokerUrl(), name),
            provider,
            IN_DOUBT_ON_DERBY);
    return new CampaignCourse(grounds, seed, clients, without, givesMoneyBack)
        .run(serverBlows, partBlows);
  }

  private ServerSetup common(ServerSetup setup, ProviderServer provider) {
    ServerSetup common =
        setup
            .withProviders(provider.url())
            .with("justonce.idempotency.lease", "PT3S")
            .with("justonce.endpoints.timeout", CampaignReceiver.PATIENCE.toString())
            .with("justonce.endpoints.longest-pause", CampaignReceiver.PATIENCE.toString())
            .with("justonce.outbox.claim", "PT3S")
            .with("justonce.order.reservation", "PT1M");
    for (var setting : without.map(Protection::settings).orElse(Map.of()).entrySet()) {
      common = common.with(setting.getKey(), setting.getValue());
    }
    Optional<SmallDisk> disk = SmallDisk.mountIfPossible(LOG_DISK);
    if (disk.isPresent()) {
      common = common.loggingOn(bed.keep(disk.get()));
    }
    return merciless ? common.withClock(SkewedClock.of(setup.name())) : common;
  }
}
