package org.justonce.gateway;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.platform.Log;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Confirms that Redis will keep a write through a crash and a failover.
 *
 * <p>The primary is inspected after each write, on the connection of that write. So a restart, a
 * failover or a changed setting is noticed with the first key. Its replicas are inspected when one
 * connects, and with each health check.
 */
final class RedisDurability {

  private static final Log LOG = Log.of(RedisDurability.class);

  /** Must be shorter than the socket timeout. */
  private static final Duration WAIT = Duration.ofSeconds(1);

  private static final int MAX_FSYNC_WAITS = 4;

  /** What a script has written. */
  enum Write {
    /** Nothing that must last. */
    NONE,
    /** A key whose request is about to be forwarded. */
    CLAIM,
    /** A response. The request has run, so a server that takes no new keys still gets it. */
    RESPONSE
  }

  private record ReplicaCheck(String replicationVersion, Optional<String> fault) {}

  private final RedisSettings settings;
  private final JedisClientConfig client;
  private final Map<HostAndPort, ReplicaCheck> checksByPrimary = new ConcurrentHashMap<>();

  RedisDurability(RedisSettings settings, JedisClientConfig client) {
    this.settings = settings;
    this.client = client;
  }

  /**
   * Waits until the replicas and the disk have the write.
   *
   * @param connection that of the write, as WAIT and WAITAOF cover only their connection's writes
   * @throws UnconfirmedWriteException if Redis could forget the write
   */
  void confirm(Connection connection, Write write) {
    if (write == Write.NONE) {
      return;
    }
    try {
      RedisServer primary = RedisServer.inspect(connection);
      if (write == Write.CLAIM) {
        requireNoFault(connection.getHostAndPort(), primary);
      }
      awaitReplicas(connection, replicasToConfirm(primary));
      if (primary.needsWaitForDisk()) {
        awaitDisk(connection);
      }
    } catch (JedisDataException e) {
      throw new UnconfirmedWriteException(e);
    }
  }

  /** Returns the reason, if any, why this primary must not get a new key. Asks its replicas too. */
  Optional<String> fault(HostAndPort address, RedisServer primary) {
    return primary.faultAsPrimary(settings).or(() -> checkReplicas(address, primary));
  }

  private void requireNoFault(HostAndPort address, RedisServer primary) {
    ReplicaCheck last = checksByPrimary.get(address);
    Optional<String> fault =
        last != null && last.replicationVersion().equals(primary.replicationVersion())
            ? primary.faultAsPrimary(settings).or(last::fault)
            : fault(address, primary);
    if (fault.isPresent()) {
      throw new UnconfirmedWriteException(fault.get());
    }
  }

  /**
   * Any replica may confirm a key and be promoted, so each must keep its keys. The replicas of a
   * single server are not asked: their addresses may belong to a provider's private network.
   */
  private Optional<String> checkReplicas(HostAndPort address, RedisServer primary) {
    if (settings.topology() == RedisSettings.Topology.SINGLE) {
      return Optional.empty();
    }
    Optional<String> fault =
        primary.onlineReplicas().stream()
            .sorted(Comparator.comparing(HostAndPort::toString))
            .flatMap(replica -> dataLossRisk(replica).stream())
            .findFirst();
    checksByPrimary.put(address, new ReplicaCheck(primary.replicationVersion(), fault));
    return fault;
  }

  /**
   * A replica that does not respond is no fault, so that one failed host does not stop all keys.
   */
  private Optional<String> dataLossRisk(HostAndPort replica) {
    try (Connection connection = new Connection(replica, client)) {
      return RedisServer.inspect(connection).dataLossRisk("Redis' replica " + replica, settings);
    } catch (JedisException e) {
      LOG.trace("Cannot inspect Redis' replica " + replica, e);
      return Optional.empty();
    }
  }

  /** Whatever has a replica can fail over, also a single server behind a moving address. */
  private int replicasToConfirm(RedisServer primary) {
    boolean canFailOver = settings.checksPersistence() && !primary.onlineReplicas().isEmpty();
    return Math.max(settings.replicas(), canFailOver ? 1 : 0);
  }

  private static void awaitReplicas(Connection connection, int replicas) {
    if (replicas == 0) {
      return;
    }
    CommandArguments wait =
        new CommandArguments(Protocol.Command.WAIT).add(replicas).add(WAIT.toMillis());
    long confirmations = (Long) connection.executeCommand(wait);
    if (confirmations < replicas) {
      throw new UnconfirmedWriteException(
          confirmations + " of " + replicas + " replicas of Redis confirmed a change");
    }
  }

  private static void awaitDisk(Connection connection) {
    CommandArguments wait =
        new CommandArguments(Protocol.Command.WAITAOF).add(1).add(0).add(WAIT.toMillis());
    for (int i = 0; i < MAX_FSYNC_WAITS; i++) {
      if (BuilderFactory.LONG_LIST.build(connection.executeCommand(wait)).getFirst() == 1) {
        return;
      }
    }
    throw new UnconfirmedWriteException(
        "Redis did not write a change to its disk in time: set appendfsync always");
  }
}
