package org.justonce.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.setting.Rule;
import org.justonce.setting.Setting;

/**
 * The validated {@code justonce.gateway.*} settings.
 *
 * @param redis empty when the idempotency records are in the database
 * @param maxStreams the node's limit on concurrent large uploads, downloads and event streams
 */
record GatewaySettings(List<Route> routes, Optional<RedisSettings> redis, int maxStreams) {

  private static final String PREFIX = "justonce.gateway.";
  private static final String ROUTE_VARIABLE_PREFIX = "JUSTONCE_GATEWAY_ROUTES_";

  /** Captures the shortest route name that fits: {@code SHOP_AUTH_URL} belongs to {@code shop}. */
  private static final Pattern ROUTE_VARIABLE =
      Pattern.compile(
          ROUTE_VARIABLE_PREFIX
              + "([A-Z0-9_]{1,32}?)_(?:AUTH_URL|URL|AUTH_HEADER|SECRET|TIMEOUT|DELIVERY"
              + "|KEY_REQUIRED|MAX_CONCURRENT|HARMLESS_STATUSES|FINGERPRINT_HEADERS"
              + "|OPEN_PATHS|REPLAY_COOKIES|MAX_REQUEST_BYTES)");

  /**
   * Reads and validates the settings.
   *
   * @param names the names of all configured properties and environment variables
   * @throws IllegalArgumentException if settings are invalid; the message lists their names but no
   *     values
   */
  static GatewaySettings read(Iterable<String> names, Function<String, Optional<String>> values) {
    SettingsParser parser = new SettingsParser(values, new TreeSet<>());
    List<Route> routes = parser.routeNames(names).stream().map(parser::route).toList();
    Optional<RedisSettings> redis = parser.redis();
    int maxStreams = Integer.parseInt(parser.valueOrDefault(Setting.GATEWAY_MAX_STREAMS, ""));
    if (!parser.errors().isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", parser.errors()));
    }
    return new GatewaySettings(routes, redis, maxStreams);
  }

  /** Parses settings and collects all errors, instead of stopping at the first. */
  private record SettingsParser(Function<String, Optional<String>> values, Set<String> errors) {

    /** Unknown settings are errors, because a typo could make a route send requests twice. */
    Set<String> routeNames(Iterable<String> settings) {
      Set<String> names = new TreeSet<>();
      for (String setting : settings) {
        String variable = setting.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
        Matcher match = ROUTE_VARIABLE.matcher(variable);
        if (variable.startsWith(ROUTE_VARIABLE_PREFIX) && setting.endsWith("-auth.url")) {
          errors.add(setting + ": the name of a route must not end in -auth");
        } else if (match.matches()) {
          names.add(match.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
        } else if (variable.startsWith(ROUTE_VARIABLE_PREFIX)) {
          errors.add(variable + " is no setting of a route");
        }
      }
      return names;
    }

    Route route(String name) {
      String prefix = "routes." + name + ".";
      String urlRequirement = Setting.ROUTE_URL.rule().requirement();
      requireSet(prefix + "url");
      return new Route(
          name,
          parse(prefix + "url", urlRequirement, text -> url(text.replaceAll("/+$", "")))
              .orElse(null),
          parse(prefix + "auth-url", urlRequirement, SettingsParser::url),
          valueOrDefault(Setting.ROUTE_AUTH_HEADER, name),
          validValue(Setting.ROUTE_SECRET, name),
          Duration.parse(valueOrDefault(Setting.ROUTE_TIMEOUT, name)),
          valueOrDefault(Setting.ROUTE_DELIVERY, name).equals("at-most-once"),
          Boolean.parseBoolean(valueOrDefault(Setting.ROUTE_KEY_REQUIRED, name)),
          Integer.parseInt(valueOrDefault(Setting.ROUTE_MAX_CONCURRENT, name)),
          Stream.of(valueOrDefault(Setting.ROUTE_HARMLESS_STATUSES, name).split(" *, *", -1))
              .filter(status -> !status.equals("none"))
              .map(Integer::valueOf)
              .collect(Collectors.toUnmodifiableSet()),
          list(
                  prefix + "fingerprint-headers",
                  "names of headers",
                  HeaderFields.VALID_NAME.pattern())
              .orElse(List.of()),
          list(
                  prefix + "open-paths",
                  "paths such as POST /login or /public/*",
                  "([A-Z]+ )?/[!-~&&[^*?#]]*((?<=/)\\*)?")
              .orElse(List.of()),
          Boolean.parseBoolean(valueOrDefault(Setting.ROUTE_REPLAY_COOKIES, name)),
          Integer.parseInt(
              validValue(Setting.ROUTE_MAX_REQUEST_BYTES, name)
                  .or(() -> values.apply("justonce.http.max-request-bytes").map(String::strip))
                  .orElse(Setting.ROUTE_MAX_REQUEST_BYTES.defaultValue())));
    }

    private Optional<List<String>> list(String name, String requirement, String pattern) {
      return parse(
          name,
          requirement + ", separated by commas",
          text -> {
            List<String> items = List.of(text.split("\\s*,\\s*", -1));
            return items.stream().allMatch(item -> item.matches(pattern)) ? items : null;
          });
    }

    Optional<RedisSettings> redis() {
      boolean hasUrl = rawValue("redis.url").isPresent();
      if (!valueOrDefault(Setting.GATEWAY_STORE, "").equals("redis")) {
        if (hasUrl && rawValue("store").isEmpty()) {
          errors.add(PREFIX + "store must be set to redis or database, since redis.url is set");
        }
        return Optional.empty();
      }
      requireSet("redis.url");
      Optional<Integer> replicas = validValue(Setting.REDIS_REPLICAS, "").map(Integer::valueOf);
      boolean checksPersistence =
          Boolean.parseBoolean(valueOrDefault(Setting.REDIS_CHECK_PERSISTENCE, ""));
      Optional<String> sentinelPassword = rawValue("redis.sentinel-password");
      return parse(
          "redis.url",
          RedisSettings.URL_FORMATS,
          url -> RedisSettings.of(url, sentinelPassword, replicas, checksPersistence));
    }

    private Optional<String> rawValue(String name) {
      return values.apply(PREFIX + name).map(String::strip).filter(text -> !text.isEmpty());
    }

    private void requireSet(String name) {
      if (rawValue(name).isEmpty()) {
        errors.add(PREFIX + name + " must be set");
      }
    }

    /** Parses a setting, and records an error if the parser throws or returns null. */
    private <T> Optional<T> parse(String name, String requirement, Function<String, T> parser) {
      Optional<String> text = rawValue(name);
      Optional<T> value;
      try {
        value = text.map(parser);
      } catch (RuntimeException e) {
        value = Optional.empty();
      }
      if (text.isPresent() && value.isEmpty()) {
        errors.add(PREFIX + name + " must be " + requirement);
      }
      return value;
    }

    /** Returns empty if the setting is unset or invalid. Pass "" as a global setting's route. */
    private Optional<String> validValue(Setting setting, String route) {
      Rule rule = setting.rule();
      return parse(
          setting.key(route).substring(PREFIX.length()),
          rule.requirement(),
          text -> rule.test().test(text) ? text : null);
    }

    String valueOrDefault(Setting setting, String route) {
      return validValue(setting, route).orElse(setting.defaultValue());
    }

    /** Returns null if invalid. Allows underscores in the host, as container names have them. */
    private static URI url(String text) {
      return text.matches("https?://([\\w.-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?(/[!-~&&[^?#]]*)?")
              && URI.create(text.replace('_', '-')).getPort() <= RedisSettings.MAX_PORT
          ? URI.create(text)
          : null;
    }
  }
}
