package org.justonce.gateway;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.justonce.gateway.RedisDurability.Write;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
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
  private static final int POOL_SIZE = 64;

  private final RedisSettings settings;
  private final JedisClientConfig client;
  private final RedisDurability durability;
  private final Lock connectLock = new ReentrantLock();
  private volatile ConnectionProvider connections;

  Redis(RedisSettings settings) {
    this.settings = settings;
    this.client =
        clientConfig()
            .user(settings.user())
            .password(settings.password())
            .database(settings.database())
            .build();
    this.durability = new RedisDurability(settings, client);
  }

  /** Whether Redis is a cluster, in which some keys can be available while others are not. */
  boolean isCluster() {
    return settings.topology() == RedisSettings.Topology.CLUSTER;
  }

  /**
   * Runs a script. The script must be idempotent, as it is retried on a dead pooled connection.
   *
   * @param keys the script's keys, which must be in one hash slot
   * @param writeOf tells from a result what the script has written
   * @throws StoreDownException if Redis fails or rejects the script
   * @throws UnconfirmedWriteException if Redis could forget what the script has written
   */
  Object run(
      byte[] script, List<byte[]> keys, List<byte[]> arguments, Function<Object, Write> writeOf) {
    CommandArguments command =
        new CommandArguments(Protocol.Command.EVAL).add(script).add(keys.size());
    keys.forEach(command::key);
    arguments.forEach(command::add);
    CommandObject<Object> eval = new CommandObject<>(command, BuilderFactory.RAW_OBJECT);
    try {
      ConnectionProvider provider = connections();
      return provider instanceof ClusterConnectionProvider cluster
          ? new ClusterExecutor(cluster, writeOf).run(eval)
          : runOnPrimary(provider, eval, writeOf);
    } catch (JedisException e) {
      throw new StoreDownException(e);
    }
  }

  private Object runOnPrimary(
      ConnectionProvider provider, CommandObject<Object> script, Function<Object, Write> writeOf) {
    for (int attempt = 1; ; attempt++) {
      try (Connection connection = provider.getConnection()) {
        return runDurably(connection, script, writeOf);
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

    private final Function<Object, Write> writeOf;

    ClusterExecutor(ClusterConnectionProvider cluster, Function<Object, Write> writeOf) {
      super(cluster, ATTEMPTS, TIMEOUT, StaticCommandFlagsRegistry.registry());
      this.writeOf = writeOf;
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
      return runDurably(connection, script, writeOf);
    }
  }

  private <T> T runDurably(
      Connection connection, CommandObject<T> script, Function<Object, Write> writeOf) {
    T result = connection.executeCommand(script);
    durability.confirm(connection, writeOf.apply(result));
    return result;
  }

  /** Checks every primary, and returns the reason, if any, why one of them gets no new keys. */
  Optional<String> fault() {
    try {
      if (connections() instanceof ClusterConnectionProvider cluster) {
        cluster.renewSlotCache();
      }
      // The primaries come in no fixed order, and an unchanged fault must not be logged again.
      return connections().getPrimaryNodesConnectionMap().values().stream()
          .flatMap(pool -> fault((Pool<?>) pool).stream())
          .min(Comparator.naturalOrder());
    } catch (JedisException | StoreDownException e) {
      return Optional.of(settings + " fails: " + e.getMessage());
    }
  }

  private Optional<String> fault(Pool<?> pool) {
    boolean isPrimary = false;
    try (Connection connection = (Connection) pool.getResource()) {
      RedisServer server = RedisServer.inspect(connection);
      isPrimary = !server.isReplica();
      return durability.fault(connection.getHostAndPort(), server);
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
    DefaultJedisClientConfig.Builder config =
        DefaultJedisClientConfig.builder().resp2().timeoutMillis((int) TIMEOUT.toMillis());
    return settings.tls()
        ? config.sslOptions(SslOptions.builder().sslVerifyMode(SslVerifyMode.FULL).build())
        : config;
  }

  @Override
  public void close() {
    if (connections != null) {
      IOUtils.closeQuietly(connections);
    }
  }
}
