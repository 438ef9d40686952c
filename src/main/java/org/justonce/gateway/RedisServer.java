package org.justonce.gateway;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The status and persistence configuration that one Redis server reports.
 *
 * @param info the fields of INFO
 * @param fsync the {@code appendfsync} setting; empty if CONFIG is not permitted
 */
record RedisServer(Map<String, String> info, String fsync) {

  static RedisServer inspect(Connection connection) {
    Map<String, String> info = new HashMap<>();
    BuilderFactory.STRING
        .build(connection.executeCommand(Protocol.Command.INFO))
        .lines()
        .map(line -> line.split(":", 2))
        .filter(field -> field.length == 2)
        .forEach(field -> info.put(field[0], field[1]));
    try {
      CommandArguments query =
          new CommandArguments(Protocol.Command.CONFIG).add("GET").add("appendfsync");
      Map<String, String> config =
          BuilderFactory.STRING_MAP.build(connection.executeCommand(query));
      return new RedisServer(info, config.getOrDefault("appendfsync", ""));
    } catch (JedisDataException e) {
      return new RedisServer(info, "");
    }
  }

  boolean isReplica() {
    return "slave".equals(info.get("role"));
  }

  /** Whether writes need WAITAOF to be on disk, and the server supports it (Redis 7.2 or later). */
  boolean needsWaitForDisk() {
    return hasAof()
        && (fsync.isEmpty() || fsync.equals("everysec"))
        && !info.getOrDefault("redis_version", "0.").matches("([0-6]|7\\.[01])\\..*");
  }

  private boolean hasAof() {
    return "1".equals(info.get("aof_enabled"));
  }

  /** Returns the reason, if any, why the server cannot accept new keys or could lose keys. */
  Optional<StoreFault> fault(int minReplicas) {
    return reasonUnusable(minReplicas).map(StoreFault::failure).or(this::dataLossRisk);
  }

  private Optional<String> reasonUnusable(int minReplicas) {
    long maxMemory = Long.parseLong(info.getOrDefault("maxmemory", "0"));
    if (isReplica()) {
      return Optional.of("Redis is a read-only replica");
    }
    if (maxMemory > 0 && !"noeviction".equals(info.get("maxmemory_policy"))) {
      return Optional.of("Redis could forget keys: set its maxmemory-policy to noeviction");
    }
    if (maxMemory > 0 && Long.parseLong(info.getOrDefault("used_memory", "0")) > maxMemory) {
      return Optional.of("Redis is full");
    }
    return Integer.parseInt(info.getOrDefault("connected_slaves", String.valueOf(minReplicas)))
            < minReplicas
        ? Optional.of("Redis has fewer replicas than justonce.gateway.redis.replicas")
        : Optional.empty();
  }

  private Optional<StoreFault> dataLossRisk() {
    return hasAof() && (fsync.isEmpty() || fsync.equals("always") || needsWaitForDisk())
        ? Optional.empty()
        : Optional.of(
            new StoreFault(
                "Redis can forget keys in a crash, and their requests run again: set appendonly yes and appendfsync always."
                    + " If its provider keeps the data in another way, set justonce.gateway.redis.check-persistence to false",
                false));
  }
}
