package org.justonce.gateway;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What one Redis server reports about itself, and whether it could forget a key.
 *
 * @param info the fields of INFO
 * @param fsync the settings with {@code appendfsync} in their name; empty if CONFIG is not
 *     permitted
 */
record RedisServer(Map<String, String> info, Map<String, String> fsync) {

  private static final Pattern ONLINE_REPLICA =
      Pattern.compile("ip=([^,]+),port=([0-9]{1,5}),state=online.*");
  private static final Pattern WITHOUT_WAITAOF = Pattern.compile("([0-6]|7\\.[01])\\..*");

  private static final String NOT_PERSISTENT =
      " could forget keys in a crash: in its redis.conf, set appendonly yes and appendfsync always."
          + " If its provider keeps the data in another way, set"
          + " justonce.gateway.redis.check-persistence to false";

  /** Asks the server in one round trip. */
  static RedisServer inspect(Connection connection) {
    connection.sendCommand(Protocol.Command.INFO);
    connection.sendCommand(Protocol.Command.CONFIG, "GET", "*appendfsync*");
    List<Object> replies = connection.getMany(2);
    if (replies.getFirst() instanceof JedisDataException rejection) {
      throw rejection;
    }
    Map<String, String> info = new HashMap<>();
    BuilderFactory.STRING
        .build(replies.getFirst())
        .lines()
        .map(line -> line.split(":", 2))
        .filter(field -> field.length == 2)
        .forEach(field -> info.put(field[0], field[1]));
    return new RedisServer(
        info,
        replies.getLast() instanceof JedisDataException
            ? Map.of()
            : BuilderFactory.STRING_MAP.build(replies.getLast()));
  }

  boolean isReplica() {
    return "slave".equals(info.get("role"));
  }

  /** The replicas that have caught up, and can confirm a write. */
  Set<HostAndPort> onlineReplicas() {
    return info.values().stream()
        .map(ONLINE_REPLICA::matcher)
        .filter(Matcher::matches)
        .map(replica -> new HostAndPort(replica.group(1), Integer.parseInt(replica.group(2))))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A value that changes whenever a replica connects, as it does after its restart. */
  String replicationVersion() {
    return Stream.of("run_id", "sync_full", "sync_partial_ok").map(info::get).toList()
        + onlineReplicas().stream().map(HostAndPort::toString).sorted().toList().toString();
  }

  /**
   * Whether a write needs WAITAOF to be on disk, and the server supports it (Redis 7.2 or later).
   * With {@code appendfsync no}, WAITAOF does not confirm a write, so it needs no CONFIG.
   */
  boolean needsWaitForDisk() {
    return hasAof()
        && !syncsEachWrite()
        && !"no".equals(fsync.get("appendfsync"))
        && !WITHOUT_WAITAOF.matcher(info.getOrDefault("redis_version", "0.")).matches();
  }

  private boolean hasAof() {
    return "1".equals(info.get("aof_enabled"));
  }

  private boolean syncsEachWrite() {
    return hasAof()
        && "always".equals(fsync.get("appendfsync"))
        && !"yes".equals(fsync.get("no-appendfsync-on-rewrite"));
  }

  /** Returns the reason, if any, why the server must not get a new key. */
  Optional<String> faultAsPrimary(RedisSettings settings) {
    if (isReplica()) {
      return Optional.of("Redis is a read-only replica");
    }
    if (maxMemory() > 0 && !evicts() && number("used_memory", 0) > maxMemory()) {
      return Optional.of("Redis is full");
    }
    if (number("connected_slaves", settings.replicas()) < settings.replicas()) {
      return Optional.of(
          "Redis could forget keys in a failover: it has fewer replicas than"
              + " justonce.gateway.redis.replicas, which is "
              + settings.replicas());
    }
    return dataLossRisk("Redis", settings);
  }

  /**
   * Returns the reason, if any, why the server could forget a key that it has confirmed.
   *
   * @param name the subject of the reason
   */
  Optional<String> dataLossRisk(String name, RedisSettings settings) {
    if (evicts()) {
      return Optional.of(name + " could forget keys: set its maxmemory-policy to noeviction");
    }
    if (!settings.checksPersistence() || syncsEachWrite() || needsWaitForDisk()) {
      return Optional.empty();
    }
    if (hasAof() && fsync.isEmpty()) {
      return Optional.of(
          name
              + " does not show its appendfsync: permit CONFIG GET, or use Redis 7.2 or later. If"
              + " its provider keeps the data, set justonce.gateway.redis.check-persistence to false");
    }
    return Optional.of(
        hasAof() && "always".equals(fsync.get("appendfsync"))
            ? name + " could forget keys in a crash: set no-appendfsync-on-rewrite no"
            : name + NOT_PERSISTENT);
  }

  private boolean evicts() {
    return maxMemory() > 0 && !"noeviction".equals(info.get("maxmemory_policy"));
  }

  private long maxMemory() {
    return number("maxmemory", 0);
  }

  private long number(String field, long ifAbsent) {
    return info.containsKey(field) ? Long.parseLong(info.get(field)) : ifAbsent;
  }
}
