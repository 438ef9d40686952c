package org.justonce.it.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.it.archive.campaign.KillPoint;
import org.justonce.it.rig.SkewedClock;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TcpProxy;

/**
 * What befalls the parts of a campaign. The seed decides what comes after what and how long it
 * lasts; each server, and database, broker and connections, suffer at the same time, each in a row
 * of its own.
 */
final class CampaignSchedule {

  private static final int SHORTEST_MS = 500;
  private static final int LONGEST_MS = 6000;
  private static final int HANG_UPS = 40;
  private static final Duration SKEW = Duration.ofSeconds(100);

  /** Longer than a lease and an outbox claim last, and shorter than clients wait. */
  private static final Duration BEYOND_LEASES = Duration.ofSeconds(6);

  private static final Duration SLOW = Duration.ofMillis(40);

  private final long seed;
  private final List<CampaignNode> nodes;
  private final List<TcpProxy> ways;
  private final CampaignProbe probe;
  private final ReadWriteLock allServers = new ReentrantReadWriteLock();
  private final Map<String, AtomicInteger> counts = new ConcurrentSkipListMap<>();

  /** Something that happens to a part, and is over when it returns. */
  interface Blow {
    void strike(Random random);
  }

  /** A blow as tables call it. */
  record Named(String name, Blow blow) {}

  /**
   * @param ways that can break beside those to and from the servers
   */
  CampaignSchedule(long seed, List<CampaignNode> nodes, List<TcpProxy> ways, CampaignProbe probe) {
    this.seed = seed;
    this.nodes = nodes;
    this.ways = ways;
    this.probe = probe;
  }

  /** A client for a fault that needs requests of its own. */
  CampaignProbe probe() {
    return probe;
  }

  /** How often each thing has happened, one in a line. */
  String table() {
    StringBuilder text = new StringBuilder();
    counts.forEach((name, count) -> text.append("%-55s %6d%n".formatted(name, count.get())));
    return text.toString();
  }

  /** Strikes the servers in any way, each in a row of its own, together as often as told. */
  void strikeServers(int blows) {
    strikeServers(name -> true, blows);
  }

  /** Strikes the servers in one way, each in a row of its own, together as often as told. */
  void strikeServers(String kind, int blows) {
    strikeServers(kind::equals, blows);
  }

  /** Kills the servers between the steps of refunds, together as often as told. */
  void killServersInRefunds(int blows) {
    strikeServers(name -> name.startsWith("kill server refund_"), blows);
  }

  /**
   * Upgrades a server.
   *
   * @param number of the node, from 0 on
   * @param version of the schema that the build needs
   */
  void upgradeServer(int number, Path war, String version) {
    Random random = new Random(seed + number);
    CampaignNode node = nodes.get(number);
    pass(random);
    log(node.name() + ": upgrade to " + version);
    node.server().upgrade(war);
    if (!node.server().readiness().contains(version)) {
      throw new IllegalStateException(node.server().readiness());
    }
    count("upgrade server");
    pass(random);
  }

  private void strikeServers(Predicate<String> which, int blows) {
    List<CompletableFuture<Void>> rows = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      int number = i;
      List<Named> kinds = kinds(i).stream().filter(kind -> which.test(kind.name())).toList();
      Random random = new Random(seed * 31 + i);
      int share = blows / nodes.size() + (i < blows % nodes.size() ? 1 : 0);
      rows.add(
          CompletableFuture.runAsync(
              () -> deal(random, nodes.get(number).name(), kinds, share),
              work -> new Thread(work).start()));
    }
    rows.forEach(CompletableFuture::join);
  }

  /** What can befall a server; the first one's row also has what befalls all. */
  private List<Named> kinds(int number) {
    CampaignNode node = nodes.get(number);
    List<Named> kinds = new ArrayList<>();
    for (KillPoint point : KillPoint.values()) {
      if (point.isEnd()) {
        kinds.add(
            alone(
                "kill server " + point.name().toLowerCase(Locale.ROOT),
                random -> killAt(node, point)));
      }
    }
    kinds.add(alone("kill server", random -> kill(node)));
    kinds.add(alone("pause server", random -> pause(node, pause(random))));
    kinds.add(alone("pause server beyond its leases", random -> pauseBeyondLeases(node)));
    node.server()
        .setup()
        .disk()
        .ifPresent(disk -> kinds.add(alone("fill log disk", random -> fill(disk, random))));
    node.clock().ifPresent(clock -> kinds.add(alone("skew clock", random -> skew(clock, random))));
    if (number == 0) {
      kinds.add(new Named("kill all servers", random -> killAll()));
    }
    return kinds;
  }

  /** Not while all servers are struck. */
  private Named alone(String name, Blow blow) {
    return new Named(
        name,
        random -> {
          allServers.readLock().lock();
          try {
            blow.strike(random);
          } finally {
            allServers.readLock().unlock();
          }
        });
  }

  private void killAt(CampaignNode node, KillPoint point) {
    if (!node.killAt(point)) {
      count("  of these not at the point in time, so from outside");
    }
    node.server().restart();
  }

  private static void kill(CampaignNode node) {
    node.server().kill();
    node.server().restart();
  }

  private void killAll() {
    allServers.writeLock().lock();
    try {
      nodes.forEach(node -> node.server().kill());
      nodes.forEach(node -> node.server().launch());
      nodes.forEach(node -> node.server().awaitReady());
    } finally {
      allServers.writeLock().unlock();
    }
  }

  private static void pause(CampaignNode node, Duration duration) {
    node.server().pause();
    LockSupport.parkNanos(duration.toNanos());
    node.server().resume();
  }

  private void pauseBeyondLeases(CampaignNode node) {
    if (!node.pauseInLeasedOperation(BEYOND_LEASES)) {
      count("  of these not in a leased operation");
    }
  }

  private static void skew(SkewedClock clock, Random random) {
    clock.skew(random.nextBoolean() ? SKEW : SKEW.negated());
    pass(random);
    clock.skew(Duration.ZERO);
  }

  private static void fill(SmallDisk disk, Random random) {
    disk.fill(0);
    pass(random);
    disk.free();
  }

  /** Strikes what the servers lean on, and all connections, as often as told. */
  void strikeParts(List<Named> parts, int blows) {
    List<Named> kinds = new ArrayList<>(parts);
    kinds.add(new Named("cut connections", random -> way(random, TcpProxy::cut, TcpProxy::mend)));
    kinds.add(new Named("reset connections", random -> way(random, TcpProxy::reset, way -> {})));
    kinds.add(
        new Named("hold connections", random -> way(random, TcpProxy::hold, TcpProxy::release)));
    kinds.add(
        new Named(
            "delay connections",
            random -> way(random, way -> way.delay(SLOW), way -> way.delay(Duration.ZERO))));
    kinds.add(new Named("hang up on clients", random -> hangUp(random, TcpProxy::hangUpOnClients)));
    kinds.add(new Named("hang up on server", random -> hangUp(random, TcpProxy::hangUpOnTarget)));
    kinds.add(new Named("fill pool", this::fillPool));
    deal(new Random(seed + 1), "parts", kinds, blows);
  }

  private interface Touch {
    void touch(TcpProxy way);
  }

  private void way(Random random, Touch breakIt, Touch mend) {
    List<TcpProxy> all =
        Stream.concat(ways.stream(), nodes.stream().flatMap(node -> node.allWays().stream()))
            .toList();
    int number = random.nextInt(all.size());
    log("on way " + number);
    TcpProxy way = all.get(number);
    breakIt.touch(way);
    pass(random);
    mend.touch(way);
  }

  /** As the proxy before a server, again and again: it meets connections in use and idle ones. */
  private void hangUp(Random random, Touch onThem) {
    CampaignNode node = nodes.get(random.nextInt(nodes.size()));
    for (int i = 0; i < HANG_UPS; i++) {
      onThem.touch(node.front());
      LockSupport.parkNanos(random.nextInt(LONGEST_MS / HANG_UPS) * 1_000_000L);
    }
  }

  private void fillPool(Random random) {
    CampaignNode node = nodes.get(random.nextInt(nodes.size()));
    log("of " + node.name());
    if (!node.fillPool(pause(random))) {
      count("  of these on a server that did not start in time");
    }
  }

  /** As cards: each kind comes before one comes twice. */
  private void deal(Random random, String row, List<Named> kinds, int blows) {
    Deque<Named> cards = new ArrayDeque<>();
    for (int i = 0; i < blows && !Thread.currentThread().isInterrupted(); i++) {
      if (cards.isEmpty()) {
        List<Named> shuffled = new ArrayList<>(kinds);
        Collections.shuffle(shuffled, random);
        cards.addAll(shuffled);
      }
      pass(random);
      Named card = cards.pop();
      log(row + ": " + card.name());
      long begin = System.nanoTime();
      card.blow().strike(random);
      log(row + ": over after " + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
      count(card.name());
    }
  }

  private void log(String what) {
    System.out.printf("campaign, seed %d, %tT: %s%n", seed, LocalTime.now(), what);
  }

  private void count(String name) {
    counts.computeIfAbsent(name, any -> new AtomicInteger()).incrementAndGet();
  }

  /** Lets half a second to six pass. */
  static void pass(Random random) {
    LockSupport.parkNanos(pause(random).toNanos());
  }

  /** Half a second to six. */
  static Duration pause(Random random) {
    return Duration.ofMillis(SHORTEST_MS + random.nextInt(LONGEST_MS - SHORTEST_MS));
  }
}
