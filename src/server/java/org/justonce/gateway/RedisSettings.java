package org.justonce.gateway;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;

/**
 * The connection settings for Redis.
 *
 * @param nodes the server, the sentinels, or some nodes of the cluster
 * @param primary the primary's name at the sentinels; null without Sentinel
 * @param user null for Redis' default user
 * @param password null for none
 * @param sentinelPassword null for none
 * @param replicas the least number of replicas that must confirm a write
 * @param checksPersistence false if the operator states that Redis' provider keeps the data
 */
record RedisSettings(
    Topology topology,
    boolean tls,
    Set<HostAndPort> nodes,
    String primary,
    int database,
    String user,
    String password,
    String sentinelPassword,
    int replicas,
    boolean checksPersistence) {

  enum Topology {
    SINGLE,
    SENTINEL,
    CLUSTER
  }

  /** The valid URL formats, as error messages list them. */
  static final String URL_FORMATS =
      "redis://host:port/0, redis-sentinel://host:port,host:port/name/0 or"
          + " redis-cluster://host:port,host:port";

  static final int MAX_PORT = 65535;

  private static final int REDIS_PORT = 6379;
  private static final int SENTINEL_PORT = 26379;
  private static final Pattern URL =
      Pattern.compile(
          "redis(?<tls>s)?(?:-(?<kind>sentinel|cluster))?://"
              + "(?:(?<user>[^:@/]*):(?<password>[^@/]+)@)?(?<nodes>[^@/]+)(?<path>/.*)?");
  private static final Pattern NODE =
      Pattern.compile("(?:([\\w.-]+)|\\[([0-9A-Fa-f:.]+)])(?::([0-9]{1,5}))?");

  /**
   * Parses a URL in one of the {@link #URL_FORMATS}, or throws IllegalArgumentException.
   *
   * @param replicas empty for the default: 1 with sentinels or a cluster, else 0
   */
  static RedisSettings of(
      String text,
      Optional<String> sentinelPassword,
      Optional<Integer> replicas,
      boolean checksPersistence) {
    Matcher url = requireMatch(URL, text);
    Topology topology =
        url.group("kind") == null
            ? Topology.SINGLE
            : Topology.valueOf(url.group("kind").toUpperCase(Locale.ROOT));
    String primary = topology == Topology.SENTINEL ? "/([\\w.-]+)" : "()";
    String database = topology == Topology.CLUSTER ? "(?:/(0))?" : "(?:/([0-9]{1,4}))?";
    Matcher path =
        requireMatch(
            Pattern.compile(primary + database + "/?"),
            Objects.requireNonNullElse(url.group("path"), ""));
    Set<HostAndPort> nodes =
        Arrays.stream(url.group("nodes").split(",", topology == Topology.SINGLE ? 1 : -1))
            .map(node -> node(node, topology == Topology.SENTINEL ? SENTINEL_PORT : REDIS_PORT))
            .collect(Collectors.toUnmodifiableSet());
    return new RedisSettings(
        topology,
        url.group("tls") != null,
        nodes,
        decoded(path.group(1)),
        path.group(2) == null ? 0 : Integer.parseInt(path.group(2)),
        decoded(url.group("user")),
        decoded(url.group("password")),
        sentinelPassword.orElse(null),
        replicas.orElse(topology == Topology.SINGLE ? 0 : 1),
        checksPersistence);
  }

  private static HostAndPort node(String text, int defaultPort) {
    Matcher node = requireMatch(NODE, text);
    int port = node.group(3) == null ? defaultPort : Integer.parseInt(node.group(3));
    if (port > MAX_PORT) {
      throw new IllegalArgumentException("no port");
    }
    return new HostAndPort(node.group(1) == null ? node.group(2) : node.group(1), port);
  }

  private static Matcher requireMatch(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("no URL of Redis");
    }
    return matcher;
  }

  private static String decoded(String text) {
    return text == null || text.isEmpty()
        ? null
        : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Omits the passwords. */
  @Override
  public String toString() {
    return "Redis at " + nodes;
  }
}
