package org.justonce.it.rig;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** A Redis server or sentinel on loopback, run with the installed {@code redis-server}. */
public final class RedisProcess implements AutoCloseable {

  /** The password contains characters that a URL has to escape. */
  public static final String PASSWORD = "of/the+tests@";

  private static final String URL_USER_INFO = ":of%2Fthe+tests%40@";
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final int port = Ports.free();
  private final Path folder = ServerFolder.ofTests().resolve("redis-" + UUID.randomUUID());
  private final List<String> command = new ArrayList<>(List.of("redis-server", "redis.conf"));
  private Optional<SkewedClock> clock = Optional.empty();
  private Process process;

  private RedisProcess(String... lines) {
    try {
      Files.createDirectories(folder);
      Files.writeString(
          folder.resolve("redis.conf"),
          "bind 127.0.0.1\nport %d\nrequirepass %s\n%s\n"
              .formatted(port, PASSWORD, String.join("\n", lines)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RedisProcess server(String... lines) {
    return new RedisProcess(
        "appendonly yes\nappendfsync always\nsave \"\"\nrepl-diskless-sync-delay 0",
        "masterauth " + PASSWORD,
        String.join("\n", lines));
  }

  /** Starts a server that syncs each change to disk, with these extra configuration lines. */
  public static RedisProcess start(String... lines) {
    return server(lines).restart();
  }

  public static RedisProcess startWithSettableClock() {
    RedisProcess redis = server();
    redis.clock = Optional.of(SkewedClock.of("redis-" + redis.port));
    return redis.restart();
  }

  /** Starts a replica of this server, and waits until it has caught up. */
  public RedisProcess startReplica() {
    RedisProcess replica = start("replicaof 127.0.0.1 " + port);
    replica.awaitInfo(redis -> redis.info("replication"), "master_link_status:up");
    return replica;
  }

  /** Starts a sentinel for this server (master name "keys"), and waits until it sees a replica. */
  public RedisProcess startSentinel() {
    return startSentinel(1, Duration.ofSeconds(3));
  }

  /** Starts one of several sentinels, of which a quorum must find the primary silent so long. */
  public RedisProcess startSentinel(int quorum, Duration downAfter) {
    RedisProcess sentinel =
        new RedisProcess(
            "sentinel monitor keys 127.0.0.1 " + port + " " + quorum,
            "sentinel auth-pass keys " + PASSWORD,
            "sentinel down-after-milliseconds keys " + downAfter.toMillis(),
            "sentinel failover-timeout keys 10000");
    sentinel.command.add("--sentinel");
    sentinel
        .restart()
        .awaitInfo(redis -> redis.sentinelReplicas("keys").toString(), "master-link-status=ok");
    return sentinel;
  }

  /** Starts a cluster, and returns its primaries followed by one replica of the first primary. */
  public static List<RedisProcess> startCluster(int primaries) {
    int slots = 16_384;
    List<RedisProcess> nodes = new ArrayList<>();
    int firstBusPort = Ports.free();
    for (int i = 0; i <= primaries; i++) {
      int busPort = i == 0 ? firstBusPort : Ports.free();
      RedisProcess node =
          start("cluster-enabled yes", "cluster-port " + busPort, "cluster-node-timeout 5000");
      nodes.add(node);
      try (Jedis redis = node.connect()) {
        if (i < primaries) {
          redis.clusterAddSlotsRange(i * slots / primaries, (i + 1) * slots / primaries - 1);
          redis.clusterSetConfigEpoch(i + 1);
        }
        redis.sendCommand(
            Protocol.Command.CLUSTER,
            "MEET",
            "127.0.0.1",
            String.valueOf(nodes.get(0).port),
            String.valueOf(firstBusPort));
      }
    }
    nodes.forEach(node -> node.awaitInfo(Jedis::clusterInfo, "cluster_state:ok"));
    RedisProcess replica = nodes.get(primaries);
    replica.execute(redis -> redis.clusterReplicate(nodes.get(0).execute(Jedis::clusterMyId)));
    replica.awaitInfo(redis -> redis.info("replication"), "master_link_status:up");
    nodes.forEach(node -> node.awaitInfo(Jedis::clusterNodes, "slave"));
    return nodes;
  }

  /** Starts the process with its existing data, and waits until it responds. */
  public RedisProcess restart() {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
    clock.ifPresent(skewedClock -> builder.environment().putAll(skewedClock.environment()));
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException("redis-server has to be installed", e);
    }
    awaitInfo(Jedis::ping, "PONG");
    return this;
  }

  private void awaitInfo(Function<Jedis, String> query, String expected) {
    await(expected + " of " + folder)
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> execute(query).contains(expected));
  }

  /** Runs a command over a new connection. */
  public <T> T execute(Function<Jedis, T> query) {
    try (Jedis redis = connect()) {
      return query.apply(redis);
    }
  }

  private Jedis connect() {
    return new Jedis(
        new HostAndPort("127.0.0.1", port),
        DefaultJedisClientConfig.builder()
            .resp2()
            .password(PASSWORD)
            .timeoutMillis((int) TIMEOUT.toMillis())
            .build());
  }

  public int port() {
    return port;
  }

  /** The server's URL, including the password. */
  public String url(String scheme) {
    return scheme + "://" + URL_USER_INFO + "127.0.0.1:" + port;
  }

  /** Sets the offset of the server's wall clock from the machine's. */
  public void skew(Duration offset) {
    clock.orElseThrow().skew(offset);
  }

  /** Freezes the process without closing its connections. */
  public void pause() {
    Signal.STOP.send(process.toHandle());
  }

  public void resume() {
    Signal.CONT.send(process.toHandle());
  }

  /** Ends the process with SIGKILL. */
  public void kill() {
    ProcessEnd.kill(process);
  }

  @Override
  public void close() {
    kill();
  }
}
