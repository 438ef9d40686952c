package org.justonce.gateway;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;
import redis.clients.jedis.StaticCommandFlagsRegistry;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.executors.ClusterCommandExecutor;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.providers.ConnectionProvider;
import redis.clients.jedis.providers.PooledConnectionProvider;
import redis.clients.jedis.providers.SentineledConnectionProvider;
import redis.clients.jedis.util.IOUtils;
import redis.clients.jedis.util.Pool;

/**
 * A Redis client that runs Lua scripts on the primary that owns their keys. It connects lazily, so
 * that a node can start while Redis is down.
 */
final class Redis implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Must be shorter than the socket timeout, {@link #TIMEOUT}. */
  private static final Duration REPLICA_WAIT = Duration.ofSeconds(1);

  private static final int MAX_FSYNC_WAITS = 4;
  private static final int POOL_SIZE = 64;

  private final RedisSettings settings;
  private final Map<HostAndPort, RedisServer> servers = new ConcurrentHashMap<>();
  private final Lock connectLock = new ReentrantLock();
  private volatile ConnectionProvider connections;

  Redis(RedisSettings settings) {
    this.settings = settings;
  }

  /** Whether Redis is a cluster, in which some keys can be available while others are not. */
  boolean isCluster() {
    return settings.topology() == RedisSettings.Topology.CLUSTER;
  }

  /**
   * Runs a script. The script must be idempotent, as it is retried on a dead pooled connection.
   *
   * @param keys the script's keys, which must be in one hash slot
   * @param needsDurability whether a result stands for a write that must reach the replicas and the
   *     disk
   * @throws StoreDownException if Redis fails or rejects the script, or too few replicas confirm
   */
  Object run(
      byte[] script, List<byte[]> keys, List<byte[]> arguments, Predicate<Object> needsDurability) {
    CommandArguments command =
        new CommandArguments(Protocol.Command.EVAL).add(script).add(keys.size());
    keys.forEach(command::key);
    arguments.forEach(command::add);
    CommandObject<Object> eval = new CommandObject<>(command, BuilderFactory.RAW_OBJECT);
    try {
      ConnectionProvider provider = connections();
      return provider instanceof ClusterConnectionProvider cluster
          ? new ClusterExecutor(cluster, needsDurability).run(eval)
          : runOnPrimary(provider, eval, needsDurability);
    } catch (JedisException e) {
      throw new StoreDownException(e);
    }
  }

  private Object runOnPrimary(
      ConnectionProvider provider,
      CommandObject<Object> script,
      Predicate<Object> needsDurability) {
    for (int attempt = 1; ; attempt++) {
      try (Connection connection = provider.getConnection()) {
        return runDurably(connection, script, needsDurability);
      } catch (JedisConnectionException | JedisDataException e) {
        if (e instanceof JedisDataException && !e.getMessage().contains("READONLY")) {
          throw e;
        }
        // The other idle connections are also dead, or also point to the former primary.
        provider.getConnectionMap().values().forEach(pool -> ((Pool<?>) pool).clear());
        if (attempt > 1 || e.getCause() instanceof SocketTimeoutException) {
          throw e;
        }
      }
    }
  }

  /** Retries on TRYAGAIN during a slot migration. Jedis itself handles MOVED, ASK and failovers. */
  private final class ClusterExecutor extends ClusterCommandExecutor {

    private static final int ATTEMPTS = 5;
    private static final long BACKOFF_MS = 50;

    private final Predicate<Object> needsDurability;

    ClusterExecutor(ClusterConnectionProvider cluster, Predicate<Object> needsDurability) {
      super(cluster, ATTEMPTS, TIMEOUT, StaticCommandFlagsRegistry.registry());
      this.needsDurability = needsDurability;
    }

    Object run(CommandObject<Object> script) {
      for (long waitedMs = 0; ; waitedMs += BACKOFF_MS) {
        try {
          return executeCommand(script);
        } catch (JedisDataException e) {
          if (!e.getMessage().startsWith("TRYAGAIN") || waitedMs >= TIMEOUT.toMillis()) {
            throw e;
          }
          sleep(BACKOFF_MS);
        }
      }
    }

    @Override
    protected <T> T execute(Connection connection, CommandObject<T> script) {
      return runDurably(connection, script, needsDurability);
    }
  }

  /** Waits on the script's connection, as WAIT and WAITAOF cover only that connection's writes. */
  private <T> T runDurably(
      Connection connection, CommandObject<T> script, Predicate<Object> needsDurability) {
    T result = connection.executeCommand(script);
    if (!needsDurability.test(result)) {
      return result;
    }
    int replicas = settings.replicas();
    if (replicas > 0) {
      CommandArguments wait =
          new CommandArguments(Protocol.Command.WAIT).add(replicas).add(REPLICA_WAIT.toMillis());
      long acknowledgements = (Long) connection.executeCommand(wait);
      if (acknowledgements < replicas) {
        throw new StoreDownException(
            acknowledgements + " of " + replicas + " replicas of Redis confirmed a change");
      }
    }
    if (servers
        .computeIfAbsent(connection.getHostAndPort(), any -> RedisServer.inspect(connection))
        .needsWaitForDisk()) {
      awaitDisk(connection);
    }
    return result;
  }

  private static void awaitDisk(Connection connection) {
    CommandArguments wait =
        new CommandArguments(Protocol.Command.WAITAOF).add(1).add(0).add(REPLICA_WAIT.toMillis());
    for (int i = 0; i < MAX_FSYNC_WAITS; i++) {
      if (BuilderFactory.LONG_LIST.build(connection.executeCommand(wait)).get(0) == 1) {
        return;
      }
    }
    throw new StoreDownException(
        "Redis did not write a change to its disk in time: set appendfsync always");
  }

  /** Checks each primary and returns the worst fault: a failure outranks a risk of data loss. */
  Optional<StoreFault> fault() {
    List<StoreFault> faults = new ArrayList<>();
    try {
      if (connections() instanceof ClusterConnectionProvider cluster) {
        cluster.renewSlotCache();
      }
      for (Object pool : connections().getPrimaryNodesConnectionMap().values()) {
        inspect((Pool<?>) pool).fault(settings.replicas()).ifPresent(faults::add);
      }
      return faults.stream().max(Comparator.comparing(StoreFault::isFailure));
    } catch (JedisException | StoreDownException e) {
      return Optional.of(StoreFault.failure(settings + " fails: " + e.getMessage()));
    }
  }

  private RedisServer inspect(Pool<?> pool) {
    boolean isPrimary = false;
    try (Connection connection = (Connection) pool.getResource()) {
      RedisServer server = RedisServer.inspect(connection);
      servers.put(connection.getHostAndPort(), server);
      isPrimary = !server.isReplica();
      return server;
    } finally {
      if (!isPrimary) {
        pool.clear();
      }
    }
  }

  private ConnectionProvider connections() {
    if (connections != null) {
      return connections;
    }
    try {
      if (!connectLock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new StoreDownException("Still connecting to " + settings);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreDownException(e);
    }
    try {
      if (connections == null) {
        connections = connect();
      }
      return connections;
    } finally {
      connectLock.unlock();
    }
  }

  private ConnectionProvider connect() {
    JedisClientConfig client =
        clientConfig()
            .user(settings.user())
            .password(settings.password())
            .database(settings.database())
            .build();
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(POOL_SIZE);
    pool.setMaxIdle(POOL_SIZE);
    pool.setMaxWait(TIMEOUT);
    pool.setJmxEnabled(false);
    return switch (settings.topology()) {
      case SINGLE -> new PooledConnectionProvider(settings.nodes().iterator().next(), client, pool);
      case SENTINEL ->
          new SentineledConnectionProvider(
              settings.primary(),
              client,
              pool,
              settings.nodes(),
              clientConfig().password(settings.sentinelPassword()).build());
      case CLUSTER -> new ClusterConnectionProvider(settings.nodes(), client, pool);
    };
  }

  private DefaultJedisClientConfig.Builder clientConfig() {
    DefaultJedisClientConfig.Builder client =
        DefaultJedisClientConfig.builder().resp2().timeoutMillis((int) TIMEOUT.toMillis());
    return settings.tls()
        ? client.sslOptions(SslOptions.builder().sslVerifyMode(SslVerifyMode.FULL).build())
        : client;
  }

  @Override
  public void close() {
    if (connections != null) {
      IOUtils.closeQuietly(connections);
    }
  }
}
