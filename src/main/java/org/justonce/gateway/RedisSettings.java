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
 * Where Redis is.
 *
 * @param nodes the server, the sentinels, or some nodes of the cluster
 * @param primary the name under which sentinels know it; null for the others
 * @param user null for Redis' default user
 * @param password null for none
 * @param sentinelPassword null for none
 * @param replicas that must have a change before it counts
 */
record RedisSettings(
    Kind kind,
    boolean tls,
    Set<HostAndPort> nodes,
    String primary,
    int database,
    String user,
    String password,
    String sentinelPassword,
    int replicas) {

  /** How it is set up. */
  enum Kind {
    SINGLE,
    SENTINEL,
    CLUSTER
  }

  /** Continues "must be". */
  static final String FORM =
      "redis://host:port/0, redis-sentinel://host:port,host:port/name/0 or"
          + " redis-cluster://host:port,host:port";

  static final int HIGHEST_PORT = 65535;

  private static final int REDIS_PORT = 6379;
  private static final int SENTINEL_PORT = 26379;
  private static final Pattern URL =
      Pattern.compile(
          "redis(?<tls>s)?(?:-(?<kind>sentinel|cluster))?://"
              + "(?:(?<user>[^:@/]*):(?<password>[^@/]+)@)?(?<nodes>[^@/]+)(?<path>/.*)?");
  private static final Pattern NODE =
      Pattern.compile("(?:([\\w.-]+)|\\[([0-9A-Fa-f:.]+)])(?::([0-9]{1,5}))?");

  /**
   * Reads a URL.
   *
   * @throws IllegalArgumentException when it has none of the forms
   */
  static RedisSettings of(String text, Optional<String> sentinelPassword, int replicas) {
    Matcher url = whole(URL, text);
    Kind kind =
        url.group("kind") == null
            ? Kind.SINGLE
            : Kind.valueOf(url.group("kind").toUpperCase(Locale.ROOT));
    String primary = kind == Kind.SENTINEL ? "/([\\w.-]+)" : "()";
    String database = kind == Kind.CLUSTER ? "(?:/(0))?" : "(?:/([0-9]{1,4}))?";
    Matcher path =
        whole(
            Pattern.compile(primary + database + "/?"),
            Objects.requireNonNullElse(url.group("path"), ""));
    Set<HostAndPort> nodes =
        Arrays.stream(url.group("nodes").split(",", kind == Kind.SINGLE ? 1 : -1))
            .map(node -> node(node, kind == Kind.SENTINEL ? SENTINEL_PORT : REDIS_PORT))
            .collect(Collectors.toUnmodifiableSet());
    return new RedisSettings(
        kind,
        url.group("tls") != null,
        nodes,
        decoded(path.group(1)),
        path.group(2) == null ? 0 : Integer.parseInt(path.group(2)),
        decoded(url.group("user")),
        decoded(url.group("password")),
        sentinelPassword.orElse(null),
        replicas);
  }

  private static HostAndPort node(String text, int usualPort) {
    Matcher node = whole(NODE, text);
    int port = node.group(3) == null ? usualPort : Integer.parseInt(node.group(3));
    if (port > HIGHEST_PORT) {
      throw new IllegalArgumentException("no port");
    }
    return new HostAndPort(node.group(1) == null ? node.group(2) : node.group(1), port);
  }

  private static Matcher whole(Pattern pattern, String text) {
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

  /** Without the passwords. */
  @Override
  public String toString() {
    return "Redis at " + nodes;
  }
}
