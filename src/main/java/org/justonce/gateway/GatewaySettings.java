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
import org.justonce.setting.Setting;

/**
 * What the operator has set for the gateway.
 *
 * @param redis empty when the records are in the database
 * @param maxStreams of all routes together
 */
record GatewaySettings(List<Route> routes, Optional<RedisSettings> redis, int maxStreams) {

  private static final String PREFIX = "justonce.gateway.";
  private static final String ROUTES = "JUSTONCE_GATEWAY_ROUTES_";

  /** The shortest name that fits: {@code SHOP_AUTH_URL} belongs to {@code shop}. */
  private static final Pattern OF_A_ROUTE =
      Pattern.compile(
          ROUTES
              + "([A-Z0-9_]{1,32}?)_(?:AUTH_URL|URL|AUTH_HEADER|SECRET|TIMEOUT|DELIVERY"
              + "|KEY_REQUIRED|MAX_CONCURRENT|HARMLESS_STATUSES|FINGERPRINT_HEADERS"
              + "|OPEN_PATHS|REPLAY_COOKIES|MAX_REQUEST_BYTES)");

  /**
   * Reads them.
   *
   * @param names of all settings that there are, as properties or as environment variables
   * @throws IllegalArgumentException that names each wrong setting, and shows no value
   */
  static GatewaySettings read(Iterable<String> names, Function<String, Optional<String>> values) {
    Reading reading = new Reading(values, new TreeSet<>());
    List<Route> routes = reading.routeNames(names).stream().map(reading::route).toList();
    Optional<RedisSettings> redis = reading.redis();
    int maxStreams = reading.number("max-streams", 1).orElse(usual(Setting.GATEWAY_MAX_STREAMS));
    if (!reading.faults().isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", reading.faults()));
    }
    return new GatewaySettings(routes, redis, maxStreams);
  }

  private static int usual(Setting setting) {
    return Integer.parseInt(setting.defaultValue());
  }

  /** Notes what is wrong, and goes on with null. */
  private record Reading(Function<String, Optional<String>> values, Set<String> faults) {

    /** A misspelt setting is refused: without it, a route could send requests twice. */
    Set<String> routeNames(Iterable<String> settings) {
      Set<String> names = new TreeSet<>();
      for (String setting : settings) {
        String variable = setting.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
        Matcher known = OF_A_ROUTE.matcher(variable);
        if (variable.startsWith(ROUTES) && setting.endsWith("-auth.url")) {
          faults.add(setting + ": the name of a route must not end in -auth");
        } else if (known.matches()) {
          names.add(known.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
        } else if (variable.startsWith(ROUTES)) {
          faults.add(variable + " is no setting of a route");
        }
      }
      return names;
    }

    Route route(String name) {
      String of = "routes." + name + ".";
      String address = "an http or https URL without user, query and fragment";
      requireSet(of + "url");
      return new Route(
          name,
          get(of + "url", address, text -> url(text.replaceAll("/+$", ""))).orElse(null),
          get(of + "auth-url", address, Reading::url),
          get(of + "auth-header", "a header's name", matching(HeaderFields.NAME.pattern()))
              .orElse(Forwarding.CLIENT),
          get(of + "secret", "visible ASCII characters", matching("[!-~]+")),
          get(of + "timeout", Setting.ROUTE_TIMEOUT.rule().demand(), Reading::timeout)
              .orElse(Duration.parse(Setting.ROUTE_TIMEOUT.defaultValue())),
          get(of + "delivery", "at-least-once or at-most-once", matching("at-(least|most)-once")),
          isSecond(of + "key-required", "false", "true"),
          number(of + "max-concurrent", 1).orElse(usual(Setting.ROUTE_MAX_CONCURRENT)),
          list(of + "harmless-statuses", "none, or statuses from 400 to 599", "none|[45][0-9]{2}")
              .or(
                  () ->
                      Optional.of(
                          List.of(Setting.ROUTE_HARMLESS_STATUSES.defaultValue().split(",", -1))))
              .map(
                  all ->
                      all.stream()
                          .filter(one -> !one.equals("none"))
                          .map(Integer::valueOf)
                          .collect(Collectors.toUnmodifiableSet()))
              .orElseThrow(),
          list(of + "fingerprint-headers", "names of headers", HeaderFields.NAME.pattern())
              .orElse(List.of()),
          list(
                  of + "open-paths",
                  "paths such as POST /login or /public/*",
                  "([A-Z]+ )?/[!-~&&[^*?#]]*((?<=/)\\*)?")
              .orElse(List.of()),
          isSecond(of + "replay-cookies", "false", "true"),
          number(of + "max-request-bytes", 1)
              .or(
                  () ->
                      values
                          .apply("justonce.http.max-request-bytes")
                          .map(String::strip)
                          .map(Integer::valueOf))
              .orElse(usual(Setting.ROUTE_MAX_REQUEST_BYTES)));
    }

    private Optional<List<String>> list(String name, String demand, String pattern) {
      return get(
          name,
          demand + ", separated by commas",
          text -> {
            List<String> items = List.of(text.split("\\s*,\\s*", -1));
            return items.stream().allMatch(item -> item.matches(pattern)) ? items : null;
          });
    }

    Optional<RedisSettings> redis() {
      boolean hasUrl = text("redis.url").isPresent();
      if (!isSecond("store", "database", "redis")) {
        if (hasUrl && text("store").isEmpty()) {
          faults.add(PREFIX + "store must be set to redis or database, since redis.url is set");
        }
        return Optional.empty();
      }
      requireSet("redis.url");
      int replicas = number("redis.replicas", 0).orElse(usual(Setting.REDIS_REPLICAS));
      Optional<String> sentinelPassword = text("redis.sentinel-password");
      return get(
          "redis.url",
          RedisSettings.FORM,
          url -> RedisSettings.of(url, sentinelPassword, replicas));
    }

    private Optional<String> text(String name) {
      return values.apply(PREFIX + name).map(String::strip).filter(text -> !text.isEmpty());
    }

    private void requireSet(String name) {
      if (text(name).isEmpty()) {
        faults.add(PREFIX + name + " must be set");
      }
    }

    /** The parser throws, or gives null, for what it does not take. */
    private <T> Optional<T> get(String name, String demand, Function<String, T> parser) {
      Optional<String> text = text(name);
      Optional<T> value;
      try {
        value = text.map(parser);
      } catch (RuntimeException e) {
        value = Optional.empty();
      }
      if (text.isPresent() && value.isEmpty()) {
        faults.add(PREFIX + name + " must be " + demand);
      }
      return value;
    }

    private boolean isSecond(String name, String first, String second) {
      return get(name, first + " or " + second, matching(first + "|" + second))
          .filter(second::equals)
          .isPresent();
    }

    private Optional<Integer> number(String name, int least) {
      return get(
          name,
          "a whole number, " + least + " or more",
          text -> Integer.parseInt(text) >= least ? Integer.valueOf(text) : null);
    }

    private static Function<String, String> matching(String pattern) {
      return text -> text.matches(pattern) ? text : null;
    }

    private static Duration timeout(String text) {
      return Setting.ROUTE_TIMEOUT.rule().test().test(text) ? Duration.parse(text) : null;
    }

    /** Names of containers may have an underscore, for which {@link URI} knows no host. */
    private static URI url(String text) {
      return text.matches("https?://([\\w.-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?(/[!-~&&[^?#]]*)?")
              && URI.create(text.replace('_', '-')).getPort() <= RedisSettings.HIGHEST_PORT
          ? URI.create(text)
          : null;
    }
  }
}
