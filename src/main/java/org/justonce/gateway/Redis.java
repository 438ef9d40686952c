package org.justonce.gateway;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.providers.ConnectionProvider;
import redis.clients.jedis.providers.PooledConnectionProvider;
import redis.clients.jedis.providers.SentineledConnectionProvider;
import redis.clients.jedis.util.IOUtils;
import redis.clients.jedis.util.Pool;

/**
 * Runs scripts on the primary that has their keys. Connects when it is first needed, so that a node
 * starts while Redis is down.
 */
final class Redis implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Shorter than the timeout of a connection. */
  private static final Duration REPLICA_WAIT = Duration.ofSeconds(1);

  private static final int CONNECTIONS = 64;

  private final RedisSettings settings;
  private final Lock connecting = new ReentrantLock();
  private volatile ConnectionProvider connections;

  Redis(RedisSettings settings) {
    this.settings = settings;
  }

  /** Whether some keys may be served while others are not. */
  boolean isCluster() {
    return settings.kind() == RedisSettings.Kind.CLUSTER;
  }

  /**
   * Runs a script, which may then run twice: a connection of the pool that turns out to be dead is
   * no failure.
   *
   * @param keys all of one slot
   * @param isChange whether a result tells of a change that the replicas must have
   * @throws StoreDownException when Redis fails or refuses, or too few replicas confirm
   */
  Object run(byte[] script, List<byte[]> keys, List<byte[]> arguments, Predicate<Object> isChange) {
    CommandArguments command =
        new CommandArguments(Protocol.Command.EVAL).add(script).add(keys.size());
    keys.forEach(command::key);
    arguments.forEach(command::add);
    try {
      ConnectionProvider provider = connections();
      try {
        return run(provider, command, isChange);
      } catch (JedisConnectionException | JedisMovedDataException e) {
        forgetServers(provider);
        if (e.getCause() instanceof SocketTimeoutException) {
          throw e;
        }
        return run(provider, command, isChange);
      }
    } catch (JedisException e) {
      throw new StoreDownException(e);
    }
  }

  /** WAIT speaks of the writes of its own connection. */
  private Object run(
      ConnectionProvider provider, CommandArguments command, Predicate<Object> isChange) {
    try (Connection connection = provider.getConnection(command)) {
      Object result = connection.executeCommand(command);
      if (settings.replicas() > 0 && isChange.test(result)) {
        CommandArguments wait =
            new CommandArguments(Protocol.Command.WAIT)
                .add(settings.replicas())
                .add(REPLICA_WAIT.toMillis());
        long confirmed = (Long) connection.executeCommand(wait);
        if (confirmed < settings.replicas()) {
          throw new StoreDownException(
              confirmed + " of " + settings.replicas() + " replicas of Redis confirmed a change");
        }
      }
      return result;
    }
  }

  /** The other idle connections are as dead, and a cluster may have another primary. */
  private static void forgetServers(ConnectionProvider provider) {
    for (Object connections : provider.getConnectionMap().values()) {
      ((Pool<?>) connections).clear();
    }
    if (provider instanceof ClusterConnectionProvider cluster) {
      cluster.renewSlotCache();
    }
  }

  private ConnectionProvider connections() {
    if (connections != null) {
      return connections;
    }
    try {
      if (!connecting.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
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
      connecting.unlock();
    }
  }

  private ConnectionProvider connect() {
    JedisClientConfig client =
        client()
            .user(settings.user())
            .password(settings.password())
            .database(settings.database())
            .build();
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(CONNECTIONS);
    pool.setMaxIdle(CONNECTIONS);
    pool.setMaxWait(TIMEOUT);
    pool.setJmxEnabled(false);
    return switch (settings.kind()) {
      case SINGLE -> new PooledConnectionProvider(settings.nodes().iterator().next(), client, pool);
      case SENTINEL ->
          new SentineledConnectionProvider(
              settings.primary(),
              client,
              pool,
              settings.nodes(),
              client().password(settings.sentinelPassword()).build());
      case CLUSTER -> new ClusterConnectionProvider(settings.nodes(), client, pool);
    };
  }

  private DefaultJedisClientConfig.Builder client() {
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
